"""The client conformance suite, with a scripted gateway that drops, delays, repeats and reorders messages."""

import json
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path

import pytest

from .testing.processes import ROOT, node

DRIVER = Path(__file__).resolve().parents[1] / "conformance/driver.py"
TESTING = Path(__file__).resolve().parent / "testing"
SCENARIOS = sorted(path.stem for path in (ROOT / "conformance/clients/scenarios").glob("*.json"))
FAILURES = [f"transport-{name}" for name in json.loads((ROOT / "conformance/clients/transport/failures.json").read_text())]


@pytest.fixture(scope="module")
def driver() -> Iterator[str]:
    """The command that starts the driver."""
    with tempfile.TemporaryDirectory() as folder:
        address = f"{folder}/socket"
        command = [sys.executable, str(TESTING / "fork_server.py"), address, str(DRIVER)]
        with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as server:
            assert server.stdout is not None and server.stdout.readline() == b"listening\n"
            yield f"{sys.executable} -S {TESTING / 'fork_client.py'} {address}"


@pytest.fixture(scope="module")
def verdicts(driver: str) -> dict[str, dict[str, object]]:
    """The results of all scenarios. They run together, as starting the suite takes long."""
    options = ["--report", "json", "--jobs", "3", "--timeout-ms", "120000"]
    command = [node(), "conformance/clients/main.ts", "--client", driver, *options]
    played = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, timeout=480)
    assert played.returncode in (0, 1), played.stderr
    return {verdict["name"]: verdict for verdict in json.loads(played.stdout)["scenarios"]}


def test_there_are_scenarios() -> None:
    assert len(SCENARIOS) > 40


@pytest.mark.parametrize("scenario", SCENARIOS + FAILURES)
def test_the_user_sees_what_they_must(scenario: str, verdicts: dict[str, dict[str, object]]) -> None:
    assert verdicts[scenario].get("failure") is None
    assert verdicts[scenario]["ok"] is True
