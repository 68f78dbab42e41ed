#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A viewer who asks without a pause takes neither amtool's lists nor the check of the chain from others."""
import http.client
import json
import ssl
import threading
from concurrent.futures import ThreadPoolExecutor

from harness.lib import VIEWER, Cluster, check, step
from harness.pages import Pager

OTHERS = ["u%d" % i for i in range(8)]


def connect(user):
    context = ssl.create_default_context(cafile=c.ca)
    context.load_cert_chain(*pairs[user])
    return http.client.HTTPSConnection(c.nodes[0].address, context=context, timeout=120)


def ask(connection, path, body=None, **headers):
    connection.request("POST" if body else "GET", path, body, {"Content-Type": "application/json", **headers})
    answer = connection.getresponse()
    answer.read()
    return answer.status


def others_are_served(path, body=None, her_status=429):
    """The others ask once the flood has had that answer 30 times."""
    flooding, done, answers = threading.Event(), threading.Event(), []

    def flood():
        connection = connect("mallory")
        while not done.is_set():
            answers.append(ask(connection, path, body))
            if answers.count(her_status) >= 30:
                flooding.set()

    with ThreadPoolExecutor(3) as pool:
        try:
            for _ in range(3):
                pool.submit(flood)
            check(flooding.wait(120), "she got %s" % set(answers))
            codes = [ask(connect(user), path, body) for user in OTHERS]
        finally:
            done.set()
    check(set(codes) == {200}, "the others got %s" % codes)


with Cluster(1) as c:
    c.start()
    pager = Pager(c)
    pager.person("ada")
    pager.service(1, ("ada", 3600))
    pairs = {user: c.user(user) for user in ["mallory", *OTHERS]}
    for user in pairs:
        c.grant_role(user, VIEWER)
    for i in range(0, 3000, 100):
        alerts = json.dumps([{"labels": {"alertname": str(i + k)}} for k in range(100)])
        check(ask(connect("u0"), "/api/v2/alerts", alerts, Authorization="Bearer %032d" % 1) == 200, "no alerts")
    step("lists")
    others_are_served("/api/v2/alerts?filter=a%3Db", her_status=200)  # lists wait for their turn
    step("checks of the chain")
    others_are_served("/watchfire.v1.LogService/VerifyLog", "{}")
print("ok")
