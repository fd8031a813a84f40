"""The repository's servers as processes. Callers must stop them."""

import os
import random
import shutil
import signal
import socket
import subprocess
import tempfile
import threading
import time
from contextlib import suppress
from pathlib import Path
from types import TracebackType
from typing import Self

import httpx

ROOT = Path(__file__).resolve().parents[4]
START_TIMEOUT = 60.0


def node() -> str:
    """Returns the repository's own Node.js."""
    own = ROOT / "node_modules/node/bin/node"
    return str(own) if own.exists() else shutil.which("node") or "node"


def _free_port() -> int:
    """Returns an unused port below the ephemeral ones and those of `free-port.ts`, so that nobody else gets it during a restart."""
    while True:
        port = random.randrange(10_000, 20_000)
        with suppress(OSError), socket.create_server(("127.0.0.1", port)):
            return port


class ServerProcess:
    """A server on a free port, which it keeps when it is restarted."""

    def __init__(self, data_dir: Path | None = None) -> None:
        self._temporary = None if data_dir else tempfile.mkdtemp(prefix="diminuendo-python-")
        self.data_dir = data_dir or Path(str(self._temporary))
        self.port = _free_port()
        self._process: subprocess.Popen[str] | None = None
        self._output: list[str] = []

    @property
    def address(self) -> str:
        return f"127.0.0.1:{self.port}"

    @property
    def url(self) -> str:
        return f"http://{self.address}"

    def command(self) -> list[str]:
        raise NotImplementedError

    def environment(self) -> dict[str, str]:
        return {}

    def start(self) -> None:
        """Starts the process and waits until it listens."""
        self._output = []
        process = subprocess.Popen(
            self.command(),
            env={**os.environ, "LOG_LEVEL": "error", **self.environment()},
            # A server ends when its standard input does, so a test run that is killed leaves none behind.
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
        )
        self._process = process
        listening = threading.Event()

        def read() -> None:
            assert process.stdout is not None
            for line in process.stdout:
                self._output.append(line)
                if "listens on http" in line:
                    listening.set()
            listening.set()

        threading.Thread(target=read, daemon=True).start()
        if not listening.wait(START_TIMEOUT) or process.poll() is not None:
            self.kill()
            raise RuntimeError(f"The server did not listen:\n{''.join(self._output)}")

    def stop(self) -> None:
        """Shuts the process down gracefully."""
        self._end(signal.SIGTERM)

    def kill(self) -> None:
        """Kills the process."""
        self._end(signal.SIGKILL)

    def send(self, number: signal.Signals) -> None:
        if self._process is not None:
            self._process.send_signal(number)

    def __enter__(self) -> Self:
        self.start()
        return self

    def __exit__(self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None) -> None:
        self.stop()
        if self._temporary is not None:
            shutil.rmtree(self._temporary, ignore_errors=True)

    def _end(self, number: signal.Signals) -> None:
        process, self._process = self._process, None
        if process is not None:
            process.send_signal(number)
            process.wait(30)
            for pipe in (process.stdin, process.stdout):
                if pipe is not None:
                    pipe.close()


class GatewayProcess(ServerProcess):
    def command(self) -> list[str]:
        return [node(), str(ROOT / "server/test/fixtures/serve-with-parent.js")]

    def environment(self) -> dict[str, str]:
        return {"PORT": str(self.port), "DATA_DIR": str(self.data_dir)}

    def start(self) -> None:
        """Also waits for the gateway's embedded Concordance process."""
        super().start()
        deadline = time.monotonic() + START_TIMEOUT
        while not self._is_ready():
            if time.monotonic() > deadline:
                self.kill()
                raise RuntimeError("The gateway did not become ready.")
            time.sleep(0.05)

    def _is_ready(self) -> bool:
        # There is no TLS, and loading the certificates would take longer than the request.
        checks = httpx.get(f"{self.url}/ready", timeout=START_TIMEOUT, verify=False).json()["checks"]
        return all(check["status"] == "ok" for check in checks)


class ConcordanceProcess(ServerProcess):
    def __init__(self, data_dir: Path | None = None, arguments: tuple[str, ...] = ("--bootstrap",)) -> None:
        super().__init__(data_dir)
        self._arguments = arguments

    def command(self) -> list[str]:
        program = str(ROOT / "concordance/serve.js")
        return [
            node(),
            program,
            "--until-stdin-ends",
            "--listen",
            self.address,
            "--data-dir",
            str(self.data_dir),
            "--log-level",
            "warn",
            *self._arguments,
        ]


class RoomsProcess(ServerProcess):
    """A server of `@diminuendo/rooms` with the room `chat`."""

    def command(self) -> list[str]:
        return [node(), str(Path(__file__).with_name("rooms-server.mjs"))]

    def environment(self) -> dict[str, str]:
        return {"PORT": str(self.port)}
