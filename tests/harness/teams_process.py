# SPDX-License-Identifier: Apache-2.0
"""The Teams mock as a process, for browser tests: python3 -m harness.teams_process FOLDER

It prints one line of JSON with its url, the file of its ca, and the tenant, client and secret of the bot. It then
answers each line of JSON on its standard input with one line, until the input ends:

    {"user": "Ada", "email": "ada@example.org"}                 adds a member to the team Acme
    {"install": "http://127.0.0.1:8411/chat/teams/teams"}       adds the app to that team; "ca" is a file, for HTTPS
    {"messages": "#pages"}                                      returns the texts in a channel
"""
import json
import ssl
import sys
import urllib.parse
import urllib.request

from harness import certs
from harness.teams import Teams
from harness.teams_identity import CLIENT, CLIENT_SECRET, TENANT


def install(teams, endpoint, ca):
    assert urllib.parse.urlsplit(endpoint).hostname in ("127.0.0.1", "localhost"), "the endpoint is not on loopback"
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}),
                                         urllib.request.HTTPSHandler(context=ssl.create_default_context(cafile=ca)))

    def post(body, headers, via):
        with opener.open(urllib.request.Request(endpoint, body, headers), timeout=60) as response:
            return response.status, response.read().decode()

    teams.post_activity = post
    return teams.install(teams.add_user("Owner"), teams.team).status


def main(folder):
    authority, tls = certs.Authority(folder), ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(*authority.issue("teams"))
    teams = Teams(tls)
    print(json.dumps(dict(url=teams.url, ca=authority.ca, tenant=TENANT, client=CLIENT, secret=CLIENT_SECRET)),
          flush=True)
    for request in map(json.loads, sys.stdin):
        if "user" in request:
            result = teams.add_user(request["user"], request.get("email"))
        elif "install" in request:
            result = install(teams, request["install"], request.get("ca"))
        else:
            result = [message.content for message in teams.messages(request["messages"])]
        print(json.dumps(dict(result=result, problems=teams.problems)), flush=True)


if __name__ == "__main__":
    main(sys.argv[1])
