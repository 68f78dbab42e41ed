# SPDX-License-Identifier: Apache-2.0
"""A listener for outsiders on each node of a cluster, and a customer who reads the status site there."""
import http.client
import os
import ssl
import types

from . import certs, procs

NAME = "status.example.net"


class Outside:
    """Make it before the cluster starts. pager has further keys of that section."""

    def __init__(self, cluster, pager=""):
        authority = certs.Authority(os.path.join(cluster.folder, "public"))
        cert, key = authority.issue("site", hosts=[NAME])
        self.ca, self.tls = authority.ca, ssl.create_default_context(cafile=authority.ca)
        pager_key = os.path.join(cluster.folder, "pager.key")
        with open(os.open(pager_key, os.O_WRONLY | os.O_CREAT, 0o600), "w") as out:
            out.write(os.urandom(32).hex())
        for node, port in zip(cluster.nodes, procs.free_ports(len(cluster.nodes))):
            node.public = "localhost:%d" % port
            with open(node.config, "a") as out:
                out.write('public: {name: localhost, cert: %s, key: %s, listen: "127.0.0.1:%d"}\n' % (cert, key, port))
                out.write("pager: {key_file: %s, %s}\n" % (pager_key, pager))

    def ask(self, node, path, form=None, host=NAME, **headers):
        """Has status, text and headers. With a form it is a POST."""
        connection = http.client.HTTPSConnection(node.public, context=self.tls, timeout=60)
        try:
            connection.request("GET" if form is None else "POST", path, form,
                               {"Host": host, **{name.replace("_", "-"): value for name, value in headers.items()}})
            answer = connection.getresponse()
            return types.SimpleNamespace(status=answer.status, text=answer.read().decode(), headers=answer.headers)
        finally:
            connection.close()
