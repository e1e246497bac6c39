"""Runs a PowerShell engine for powershell.cpp, which runs under wine: one process for each connection.

usage: powershell_server.py ENGINE      prints its port on loopback, and ends with its standard input
"""

import contextlib
import os
import socket
import struct
import subprocess
import sys
import threading
from typing import IO


def receive(connection: socket.socket, size: int) -> bytes:
    data = b""
    while len(data) < size:
        part = connection.recv(size - len(data))
        if not part:
            raise ConnectionError("the asker is gone")
        data += part
    return data


def words(connection: socket.socket) -> list[str]:
    found: list[str] = []
    while (size := struct.unpack("!I", receive(connection, 4))[0]) > 0:
        found.append(receive(connection, size).decode())
    return found


def pass_input_on(connection: socket.socket, to: IO[bytes]) -> None:
    # The client or the engine may have ended already. Closing the input then ends the engine, too.
    with contextlib.suppress(OSError):
        while part := connection.recv(65536):
            to.write(part)
            to.flush()
    with contextlib.suppress(OSError):
        to.close()


def pass_output_on(stream: int, source: IO[bytes], connection: socket.socket, lock: threading.Lock) -> None:
    while part := os.read(source.fileno(), 65536):
        with lock:
            connection.sendall(struct.pack("!II", stream, len(part)) + part)


def serve(engine: str, connection: socket.socket) -> None:
    with (
        connection,
        subprocess.Popen(
            [engine, *words(connection)], stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.PIPE
        ) as process,
    ):
        assert process.stdin and process.stdout and process.stderr
        lock = threading.Lock()
        threading.Thread(target=pass_input_on, args=(connection, process.stdin), daemon=True).start()
        outputs = [
            threading.Thread(target=pass_output_on, args=(stream, source, connection, lock), daemon=True)
            for stream, source in ((1, process.stdout), (2, process.stderr))
        ]
        for output in outputs:
            output.start()
        for output in outputs:
            output.join()
        connection.sendall(struct.pack("!II", 0, process.wait() & 0xFF))


def main() -> None:
    with socket.create_server(("127.0.0.1", 0)) as server:
        print(server.getsockname()[1], flush=True)
        threading.Thread(target=lambda: (sys.stdin.read(), os._exit(0)), daemon=True).start()
        while True:
            connection, _ = server.accept()
            threading.Thread(target=serve, args=(sys.argv[1], connection), daemon=True).start()


if __name__ == "__main__":
    main()
