#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Without a quorum, an Opsgenie client gets an alert's own id, and can close that alert with it but no later one."""
import http.client
import json
import ssl

from harness.lib import check, step, wait_for
from harness.pager_cluster import Pager


def once(method, path, body=None):
    connection = http.client.HTTPSConnection(last.admin, context=ssl.create_default_context(cafile=c.ca), timeout=60)
    connection.request(method, "/v2/alerts" + path, body and json.dumps(body), {"Authorization": "GenieKey " + key})
    answer = connection.getresponse()
    return answer.status, json.load(answer)


def send(method, path, body=None):
    def accepted():
        status, answer = once(method, path, body)
        check(status in (200, 202, 503), f"{path}: {status} {answer}")
        return status != 503 and answer
    return wait_for(path, accepted, 90)


def create(message):
    request = send("POST", "", dict(alias="shop", message=message, priority="P1"))["requestId"]
    return send("GET", "/requests/" + request)["data"]["alertId"]


with Pager("  last_gasp_seconds: 6\n") as c:
    c.start()
    c.call("PolicyService/CreatePolicy", policy=dict(name="p", steps=[dict(users=["root"], wait="3600s")]))
    c.call("ServiceService/CreateService", service=dict(name="web", policy="p"))
    key = c.call("ServiceService/CreateRoutingKey", service="web")["secret"]
    last = c.others(c.leader())[0]
    first = create("First")
    for node in c.others(last):
        node.process.kill()

    step("the id closes its alert, and the alias then opens another")
    send("POST", f"/{first}/close")
    second = create("Second")
    check(first and second and second != first, f"the ids are {first} and {second}")

    step("the old id leaves the new alert open")
    once("POST", f"/{first}/close")
    check(create("Second") == second, "the old id has closed the new alert")
    send("POST", f"/{second}/close")
    check(create("Third") != second, "the provisional id has not closed its alert")
