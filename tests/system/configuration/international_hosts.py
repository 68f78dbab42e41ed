#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""International host names reach their receivers in ASCII. No name here needs a name server."""
import http.server
import pathlib
import shlex
import socket
import threading

from harness.lib import Cli, Cluster, check, step, wait_for

NAME, ASCII = "bücher.localhost", "xn--bcher-kva.localhost"
WIDE = "１２７。０。０。１"  # converts to 127.0.0.1
seen = set()


class Server(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.rfile.read(int(self.headers["content-length"] or 0))
        seen.add((self.headers["host"].split(":")[0], self.path))
        self.send_response(200)
        self.end_headers()

    do_POST = do_GET


def wf(line, shows="", ok=True):
    code, out, err = cli(*shlex.split(line))
    check((code == 0) == ok and shows in out + err, f"{line}: {out}{err}")
    return out


def first_bytes(scheme):
    with socket.create_server(("127.0.0.1", 0)) as listener:
        listener.settimeout(60)
        wf(f"probe add {scheme}://{NAME}:{listener.getsockname()[1]} --name {scheme} --address {WIDE}"
           + " --send hi" * (scheme == "tcp"))
        with listener.accept()[0] as connection:
            return connection.recv(4096)


server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Server)
threading.Thread(target=server.serve_forever, daemon=True).start()
port = server.server_port

with Cluster(1) as c:
    with open(c.nodes[0].config, "a", encoding="utf-8") as f:
        f.write(f'pager: {{public_url: "https://{WIDE}:{port}"}}\n'
                'checks: {public: "off"}\n')
    c.start()
    cli = Cli(c)
    step("the CLI's address, and the server's configuration")
    cli.argv[2] = cli.argv[2].replace(".", "。")
    wf("whoami --json", f"https://127.0.0.1:{port}")

    step("probes")
    wf(f"probe add http://{NAME}:{port}/probe --address 127.0.0.1")
    wait_for("the probe", lambda: (ASCII, "/probe") in seen, 60)
    for scheme in "https", "tls", "grpcs":
        check(ASCII.encode() in first_bytes(scheme), scheme + " lacks the server name")
    check(first_bytes("tcp") == b"hi" and first_bytes("grpc").startswith(b"PRI"), "no request")
    with socket.socket(type=socket.SOCK_DGRAM) as dns:
        dns.bind(("127.0.0.1", 0))
        dns.settimeout(60)
        wf(f"probe add dns://{NAME} --name dns --address 127.0.0.1:{dns.getsockname()[1]}")
        check(b"xn--bcher-kva" in dns.recv(512), "the query has another name")
    wf("probe add http://-ü.localhost --name bad --address 127.0.0.1", "invalid international host name", ok=False)

    step("providers, mailboxes and email addresses")
    wf(f"provider create hook webhook --url http://{WIDE}:{port}/hook")
    wf("contact add webhook root")
    wait_for("the code", lambda: ("127.0.0.1", "/hook") in seen, 60)
    wf(f"provider create mail email --url smtp://{WIDE}:{port} --sender pager@{NAME} --json", "pager@" + ASCII)
    wf(f"contact add email 'Root <root@{NAME}>' --json", "root@" + ASCII)
    wf(f"user email root root@{NAME}")
    wf("service create web")
    wf(f"mailbox create m imaps://{WIDE}:{port} --account a --service web --json", "imaps://127.0.0.1")
    wf(f"webhook create w http://{WIDE}:{port}/events --json", "http://127.0.0.1")

    step("either spelling is the same to apply")
    path = pathlib.Path(c.home, "all.yaml")
    path.write_text(wf("export").replace(ASCII, NAME).replace("://127.0.0.1", "://" + WIDE), encoding="utf-8")
    wf(f"apply -y {path}", "Nothing to change")
print("ok")
