"""Runs a script in a new process for each `fork_client.py`. Imports the SDK only once, because that takes longer than most scripts.

Usage: fork_server.py SOCKET SCRIPT [OPTION]…. It prints a line when it listens, and ends with its standard input.
"""

import asyncio
import gc
import importlib
import os
import runpy
import select
import socket
import socketserver
import sys

from diminuendo import RestClient


class Server(socketserver.ForkingMixIn, socketserver.UnixStreamServer):
    pass


class Handler(socketserver.BaseRequestHandler):
    def handle(self) -> None:
        _, streams, _, _ = socket.recv_fds(self.request, 1, 3)
        for number, stream in enumerate(streams):
            os.dup2(stream, number)
        runpy.run_path(sys.argv[2], run_name="__main__")
        self.request.sendall(b"ok")


sys.path.insert(0, os.path.dirname(sys.argv[2]))
# The first client loads the certificates, and its first request these modules.
asyncio.run(RestClient("http://127.0.0.1").close())
for name in ("anyio._backends._asyncio", "anyio._core._sockets", "encodings.idna", "concurrent.futures.thread", "pkgutil"):
    importlib.import_module(name)
# A collection in a child would copy the memory of all modules.
gc.freeze()
with Server(sys.argv[1], Handler) as server:
    print("listening", flush=True)
    while sys.stdin not in select.select([server, sys.stdin], [], [])[0]:
        server.handle_request()
