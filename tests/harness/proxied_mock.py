# SPDX-License-Identifier: Apache-2.0
"""The base of the mocks of Slack and Microsoft Teams: a web server on loopback, and a proxy in front of it.

The proxy knows which node connects, and can drop that node's traffic. It connects only to loopback."""
import asyncio
import base64
import contextlib
import re
import threading
import time

from aiohttp import web


def wait(what, condition, seconds=60):
    end = time.monotonic() + seconds
    while not (result := condition()):
        assert time.monotonic() < end, "waited %d s for %s" % (seconds, what() if callable(what) else what)
        time.sleep(0.02)
    return result


class ProxiedMock:
    """cut_off has the names of nodes whose traffic the proxy drops. destinations has each HOST:PORT that a node has
    asked for. The proxy also connects to the loopback ports in other_ports."""

    def serve(self, routes, tls=None, next_proxy=None):
        """tls is a server's SSLContext; without it the mock speaks plain HTTP. The proxy hands connections that are not
        for the mock to the proxy at the loopback port next_proxy, or refuses them."""
        self.cut_off, self.destinations, self.other_ports = set(), set(), set()
        self._next_proxy, self._nodes, self._tunnels = next_proxy, {}, set()
        self._loop = asyncio.new_event_loop()
        threading.Thread(target=self._loop.run_forever, daemon=True).start()
        self._run(self._listen(routes, tls))
        self.url = "%s://127.0.0.1:%d" % ("https" if tls else "http", self.port)

    def environment(self, node):
        port = self._proxy.sockets[0].getsockname()[1]
        return ["env", "no_proxy=", "NO_PROXY=", "https_proxy=http://%s:x@127.0.0.1:%d" % (node, port)]

    def _node_of(self, request):
        return request.transport and self._nodes.get(request.transport.get_extra_info("peername")[1])

    def _run(self, coroutine):
        return asyncio.run_coroutine_threadsafe(coroutine, self._loop).result(60)

    async def _listen(self, routes, tls):
        app = web.Application()
        app.add_routes(routes)
        runner = web.AppRunner(app, access_log=None)
        await runner.setup()
        await web.TCPSite(runner, "127.0.0.1", 0, ssl_context=tls).start()
        self.port = runner.addresses[0][1]
        self._proxy = await asyncio.start_server(self._on_tunnel, "127.0.0.1", 0)

    async def _on_tunnel(self, reader, writer):
        self._tunnels.add(asyncio.current_task())
        with contextlib.suppress(OSError, asyncio.IncompleteReadError), contextlib.closing(writer):
            head = await reader.readuntil(b"\r\n\r\n")
            node = base64.b64decode(re.search(rb"Proxy-Authorization: Basic (\S+)", head)[1]).decode().split(":")[0]
            destination = head.split()[1].decode()
            self.destinations.add(destination)
            port = {"127.0.0.1:%d" % port: port for port in (self.port, *self.other_ports)}.get(destination)
            if not port and not self._next_proxy:
                return writer.write(b"HTTP/1.1 403 Forbidden\r\n\r\n")
            far_reader, far_writer = await asyncio.open_connection("127.0.0.1", port or self._next_proxy)
            self._nodes[far_writer.get_extra_info("sockname")[1]] = node
            if not port:
                far_writer.write(head)
            elif node not in self.cut_off:
                writer.write(b"HTTP/1.1 200 OK\r\n\r\n")
            await asyncio.gather(self._copy(node, reader, far_writer), self._copy(node, far_reader, writer))
        self._tunnels.discard(asyncio.current_task())

    async def _copy(self, node, reader, writer):
        with contextlib.suppress(OSError), contextlib.closing(writer):
            while data := await reader.read(65536):
                if node not in self.cut_off:
                    writer.write(data)
