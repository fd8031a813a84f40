"""Lends its standard streams to the script of `fork_server.py`, and fails if that raises an error. Usage: fork_client.py SOCKET"""

import socket
import sys

with socket.socket(socket.AF_UNIX) as server:
    server.connect(sys.argv[1])
    socket.send_fds(server, [b"."], [0, 1, 2])
    sys.exit(0 if server.recv(2) == b"ok" else 1)
