"""The synchronous client in processes that fork, are interrupted, or end without closing it."""

import signal
import subprocess
import sys

from .testing.processes import GatewayProcess

START = """
import os, sys, threading
from diminuendo import ConnectionLostError, RestError, SyncRestClient

rest = SyncRestClient(sys.argv[1])

def followed():
    session_id = rest.sessions.create(agent_type="echo").value["id"]
    events = rest.sessions.events_stream(session_id=session_id)
    next(event for event in events if event.event == "session_synced")
    return session_id, events

def echo(text, session=None):
    session_id, events = session or followed()
    rest.sessions.run_turn(session_id=session_id, text=text)
    return next(event for event in events if event.event == "turn_complete").data["finalText"]
"""


def command(program: str, url: str) -> list[str]:
    # Python warns of `fork` in any process with threads.
    return [sys.executable, "-u", "-W", "error", "-W", "ignore:This process:DeprecationWarning", "-c", START + program, url]


def printed_by(program: str, url: str) -> list[str]:
    done = subprocess.run(command(program, url), capture_output=True, text=True, timeout=60)
    assert (done.returncode, done.stderr) == (0, "")
    return done.stdout.splitlines()


def test_a_process_exits_with_an_open_stream_and_a_token_function_that_hangs(gateway: GatewayProcess) -> None:
    program = """
session = followed()
called = threading.Event()
stuck = SyncRestClient(sys.argv[1], token=lambda: called.set() or threading.Event().wait())
threading.Thread(target=stuck.sessions.list, daemon=True).start()
called.wait()
print(echo("Not closed"))
"""
    assert printed_by(program, gateway.url) == ["Not closed"]


def test_host_names_are_resolved_after_the_main_thread_has_ended(gateway: GatewayProcess) -> None:
    program = """
import atexit
atexit.register(lambda: print(len(rest.sessions.list(limit=1)["items"])))
threading.Thread(target=lambda: threading.main_thread().join() or print(echo("Late"))).start()
"""
    assert printed_by(program, f"http://localhost:{gateway.port}") == ["Late", "1"]


def test_a_forked_process_has_its_own_connections_and_leaves_those_of_its_parent(gateway: GatewayProcess) -> None:
    program = """
import gc
session = followed()
rest.sessions.list()
if os.fork() == 0:
    try:
        next(session[1])
    except ConnectionLostError as error:
        print(error)
    print(echo("Child"))
    rest.close()
    del rest, session
    gc.collect()
    sys.exit()
os.wait()
rest.sessions.run_turn(session_id=session[0], text="Parent")
for event in session[1]:
    assert event.event != "state_snapshot", "The stream was opened again."
    if event.event == "turn_complete":
        print(event.data["finalText"])
        break
"""
    assert printed_by(program, gateway.url) == [
        "This iterator was started before the process was forked. Start a new one.",
        "Child",
        "Parent",
    ]


def test_a_pool_of_processes_returns_results_and_errors(gateway: GatewayProcess) -> None:
    program = """
import multiprocessing

def get(session_id):
    return rest.sessions.read(session_id=session_id)

echo("Before")
with multiprocessing.get_context("fork").Pool(2) as pool:
    print(*pool.map(echo, "abcd"))
    try:
        pool.apply_async(get, ["00000000-0000-4000-8000-000000000000"]).get(20)
    except RestError as error:
        print(error.status, error.code, str(error).startswith(error.code))
"""
    assert printed_by(program, gateway.url) == ["a b c d", "404 SESSION_NOT_FOUND True"]


def test_ctrl_c_cancels_the_call_and_the_client_stays_usable(gateway: GatewayProcess) -> None:
    program = """
import asyncio, httpx
cancelled = threading.Event()

async def hang(request):
    if request.url.path.endswith("/projects"):
        try:
            print("waiting")
            await asyncio.Event().wait()
        finally:
            cancelled.set()

rest = SyncRestClient(sys.argv[1], http=lambda: httpx.AsyncClient(event_hooks={"request": [hang]}))
try:
    rest.projects.list()
except KeyboardInterrupt:
    print(cancelled.wait(10), echo("Again"))
with rest:
    _, events = followed()
    print("waiting")
    list(events)
"""
    with subprocess.Popen(
        command(f"import signal; signal.signal(signal.SIGINT, signal.default_int_handler){program}", gateway.url),
        stdout=subprocess.PIPE,
        stderr=subprocess.PIPE,
        text=True,
    ) as process:
        try:
            assert process.stdout is not None
            assert process.stdout.readline() == "waiting\n"
            process.send_signal(signal.SIGINT)
            assert [process.stdout.readline(), process.stdout.readline()] == ["True Again\n", "waiting\n"]
            process.send_signal(signal.SIGINT)
            _, errors = process.communicate(timeout=20)
            assert process.returncode == -signal.SIGINT
            assert errors.count("Traceback") == 1 and errors.endswith("KeyboardInterrupt\n")
        finally:
            process.kill()
