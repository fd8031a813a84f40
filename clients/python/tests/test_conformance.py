"""The client conformance suite, with a scripted gateway that drops, delays, repeats and reorders messages."""

import json
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from .testing.processes import ROOT, node

DRIVER = Path(__file__).resolve().parents[1] / "conformance/driver.py"
TESTING = Path(__file__).resolve().parent / "testing"
SCENARIOS = sorted(path.stem for path in (ROOT / "conformance/clients/scenarios").glob("*.json"))
TABLE = json.loads((ROOT / "conformance/clients/transport/failures.json").read_text())
FAILURES = [f"transport-{name}" for name in TABLE]
SYNC_FAILURES = [
    f"transport-{name}"
    for name, row in TABLE.items()
    if "abortAfterMs" not in row and any({"read", "create", "update", "stream", "resume"} & set(one["actions"]) for one in row["expect"])
]
"""The rows with REST calls. A synchronous call is aborted by Ctrl-C, which `test_sync_processes.py` tests."""

Verdicts = dict[str, dict[str, object]]


@contextmanager
def driver(*options: str) -> Iterator[str]:
    """The command that starts the driver."""
    with tempfile.TemporaryDirectory() as folder:
        address = f"{folder}/socket"
        command = [sys.executable, str(TESTING / "fork_server.py"), address, str(DRIVER), *options]
        with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as server:
            assert server.stdout is not None and server.stdout.readline() == b"listening\n"
            yield f"{sys.executable} -S {TESTING / 'fork_client.py'} {address}"


def play(client: str, *selection: str) -> Verdicts:
    """Runs scenarios together, as starting the suite takes long."""
    options = ["--report", "json", "--jobs", "3", "--timeout-ms", "120000", *(f"--only={name}" for name in selection)]
    command = [node(), "conformance/clients/main.ts", "--client", client, *options]
    played = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, timeout=480)
    assert played.returncode in (0, 1), played.stderr
    return {verdict["name"]: verdict for verdict in json.loads(played.stdout)["scenarios"]}


@pytest.fixture(scope="module")
def verdicts() -> Verdicts:
    with driver() as client:
        return play(client)


@pytest.fixture(scope="module")
def sync_verdicts() -> Verdicts:
    with driver("--sync") as client:
        return play(client, *SYNC_FAILURES)


def test_there_are_scenarios() -> None:
    assert len(SCENARIOS) > 40


@pytest.mark.parametrize("scenario", SCENARIOS + FAILURES)
def test_the_user_sees_what_they_must(scenario: str, verdicts: Verdicts) -> None:
    assert verdicts[scenario].get("failure") is None
    assert verdicts[scenario]["ok"] is True


@pytest.mark.parametrize("failure", SYNC_FAILURES)
def test_the_synchronous_client_overcomes_or_reports_a_failure(failure: str, sync_verdicts: Verdicts) -> None:
    assert sync_verdicts[failure].get("failure") is None
    assert sync_verdicts[failure]["ok"] is True
