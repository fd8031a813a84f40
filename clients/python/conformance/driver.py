"""Drives the SDK for the client conformance suite: reads commands from stdin and writes observations to stdout, one JSON object per
line. With `--sync`, the table of transport failures uses the synchronous REST client.
"""

import asyncio
import json
import sys
from collections.abc import AsyncIterator, Callable, Mapping
from typing import Any, get_args

from application import Application
from clock import Clock
from sync_application import SyncApplication

from diminuendo import Backoff, Cursor, Ended, GatewayClient, GatewayError, JoinedSession, RestClient, StateChange, Turn
from diminuendo._generated.gateway.calls import DurableEventType
from diminuendo.sync.loop_thread import loop_thread

MAX_LINE_BYTES = 1 << 26


class User:
    """Executes commands with a client and records what it observes."""

    def __init__(self, write: Callable[[Mapping[str, Any]], None]) -> None:
        self._write = write
        self._client: GatewayClient | None = None
        self._rest: RestClient | None = None
        self._sessions: dict[str, JoinedSession] = {}
        self._applications: dict[str, Application] = {}
        self._clock = Clock()
        self._turns: dict[str, Turn] = {}
        self._loops: set[asyncio.Task[None]] = set()

    async def obey(self, command: Mapping[str, Any]) -> Any:
        """Executes a command. Returns its result."""
        match command["do"]:
            case "open":
                return self._open(command)
            case "connect":
                return await self._connected.connect()
            case "call":
                return await self._connected.request(command["type"], command["fields"])
            case "on":
                name = command["as"]
                self._connected.on(command["type"], lambda item: self._receive(name, "listener", item))
                return None
            case "join":
                return await self._join(command)
            case "read":
                return self._follow(command["as"], self._sessions[command["session"]].events(), command.get("items"))
            case "follow_journal":
                return self._follow_journal(command)
            case "follow_session":
                return self._follow_session(command)
            case "run_turn":
                return await self._run_turn(command)
            case "turn_end":
                return await self._turns[command["turn"]].ended()
            case "cursor":
                cursor = self._sessions[command["session"]].cursor
                return {"afterSeq": cursor.after_seq, "epoch": cursor.epoch}
            case "leave":
                return await self._sessions[command["session"]].leave()
            case "application":
                return self._add_application(command)
            case "stop_clock":
                return self._clock.stop()
            case "advance_clock":
                self._clock.advance(command["ms"] / 1000)
                # The loop of the synchronous clients reads the clock when it wakes up.
                return await asyncio.to_thread(loop_thread().run, asyncio.sleep(0))
            case "use":
                return await self._applications[command["application"]].use(command)
            case "state":
                return self._connected.state
            case "settle":
                return await settle()
            case "close":
                return await self.close()
            case unknown:
                raise ValueError(f"There is no command {unknown}.")

    async def close(self) -> None:
        self._clock.resume()
        for application in self._applications.values():
            await application.close()
        if self._client is not None:
            await self._client.close()
        if self._rest is not None:
            await self._rest.close()

    @property
    def _connected(self) -> GatewayClient:
        if self._client is None:
            raise ValueError("There is no client yet.")
        return self._client

    def _open(self, command: Mapping[str, Any]) -> None:
        options = command["options"]
        tokens: list[str] | None = command.get("tokens")
        seconds = {
            name: options[wire] / 1000
            for name, wire in [
                ("request_timeout", "requestTimeoutMs"),
                ("handshake_timeout", "handshakeTimeoutMs"),
                ("probe_after", "probeAfterMs"),
                ("silence_grace", "silenceGraceMs"),
            ]
            if wire in options
        }
        counts = {"max_queued_calls": options["maxQueuedCalls"]} if "maxQueuedCalls" in options else {}
        client = GatewayClient(
            command["url"],
            token=command.get("token") if tokens is None else (lambda: tokens.pop(0) if len(tokens) > 1 else tokens[0]),
            reconnect=Backoff(options["minDelayMs"] / 1000, options["maxDelayMs"] / 1000),
            **seconds,
            **counts,
        )
        client.on("state", self._changed)
        self._client = client
        token = command.get("token") if tokens is None else tokens[0]
        self._rest = RestClient(command["url"], token=token, retry=Backoff(options["minDelayMs"] / 1000, options["maxDelayMs"] / 1000))

    def _add_application(self, command: Mapping[str, Any]) -> None:
        name = command["as"]
        create = SyncApplication if "--sync" in sys.argv else Application
        self._applications[name] = create(command, lambda type: self._receive(name, "listener", {"type": type}))

    def _follow_journal(self, command: Mapping[str, Any]) -> None:
        if self._rest is None:
            raise ValueError("There is no client yet.")
        entries = self._rest.follow_journal(after=command.get("after"), type=command.get("type"))
        self._follow(command["as"], entries, command.get("items"))

    def _follow_session(self, command: Mapping[str, Any]) -> None:
        if self._rest is None:
            raise ValueError("There is no client yet.")
        events = self._rest.sessions.events_stream(session_id=command["sessionId"], after_seq=command.get("afterSeq"))
        self._follow(command["as"], (event.data async for event in events))

    def _changed(self, change: StateChange) -> None:
        retry_in_ms = None if change.retry_in is None else change.retry_in * 1000
        self._write({"state": change.state, "error": describe_error(change.error), "retryInMs": retry_in_ms})

    async def _join(self, command: Mapping[str, Any]) -> Any:
        name = command["as"]
        cursor = Cursor(command["afterSeq"], command.get("epoch", "")) if "afterSeq" in command else None
        session = await self._connected.join(command["sessionId"], cursor)
        self._sessions[name] = session
        if not command.get("reads", True):
            return session.snapshot
        for type in [*get_args(DurableEventType), *command.get("also", ()), "reset", "ended"]:
            session.on(type, lambda item: self._receive(name, "listener", item_of(item)))
        for type in ("session_synced", "session_deleted"):
            session.on(type, lambda item: self._receive(f"{name}.notices", "listener", item))
        self._follow(name, session.events())
        return session.snapshot

    async def _run_turn(self, command: Mapping[str, Any]) -> Any:
        given = command.get("options", {})
        turn = await self._sessions[command["session"]].run_turn(
            command["text"],
            client_turn_id=given.get("clientTurnId"),
            when_busy=given.get("whenBusy"),
            attachments=given.get("attachments"),
        )
        self._turns[command["as"]] = turn
        self._follow(command["as"], aiter(turn))
        known = {name: value for name, value in turn.ack.items() if name in ("duplicate", "queued")}
        return {"turnId": turn.id, "clientTurnId": turn.client_turn_id, **known}

    def _follow(self, name: str, items: AsyncIterator[Any], count: int | None = None) -> None:
        """Reads a loop, and leaves it after a number of items."""
        task = asyncio.create_task(self._loop(name, items, count))
        self._loops.add(task)
        task.add_done_callback(self._loops.discard)

    async def _loop(self, name: str, items: AsyncIterator[Any], count: int | None) -> None:
        failure: Exception | None = None
        taken = 0
        try:
            async for item in items:
                self._receive(name, "loop", item_of(item))
                taken += 1
                if taken == count:
                    return
        except Exception as error:
            failure = error
        self._receive(name, "loop", item_of(Ended(failure)))

    def _receive(self, heard: str, via: str, item: Any) -> None:
        self._write({"heard": heard, "via": via, "item": item})


def item_of(item: Any) -> Any:
    if isinstance(item, Ended):
        return {"type": "ended", "error": describe_error(item.error)}
    return {"type": "reset", "epoch": item["snapshot"]["epoch"]} if item["type"] == "reset" else item


def describe_error(error: BaseException | None) -> dict[str, Any] | None:
    """Describes an error as the SDK's user sees it."""
    if error is None:
        return None
    description: dict[str, Any] = {"class": type(error).__name__, "message": str(error), "cause": describe_error(error.__cause__)}
    if isinstance(error, GatewayError):
        description.update(code=error.code, message=error.message, retryable=error.retryable, details=list(error.details))
        if error.message_type is not None:
            description["messageType"] = error.message_type
        if error.retry_after is not None:
            description["retryAfterMs"] = error.retry_after * 1000
    return description


async def settle() -> None:
    """Waits until all received messages are processed."""
    for _ in range(3):
        await asyncio.sleep(0.001)


async def main() -> None:
    def write(report: Mapping[str, Any]) -> None:
        sys.stdout.write(f"{json.dumps(report)}\n")
        sys.stdout.flush()

    async def carry_out(command: Mapping[str, Any]) -> None:
        try:
            result = await user.obey(command)
        except Exception as error:
            write({"id": command["id"], "error": describe_error(error)})
        else:
            write({"id": command["id"], "result": result})

    lines = asyncio.StreamReader(limit=MAX_LINE_BYTES)
    await asyncio.get_running_loop().connect_read_pipe(lambda: asyncio.StreamReaderProtocol(lines), sys.stdin)
    user = User(write)
    running: set[asyncio.Task[None]] = set()
    write({"ready": {"sdk": "python", "via": ["loop", "listener"], "actions": "all"}})
    while line := await lines.readline():
        task = asyncio.create_task(carry_out(json.loads(line)))
        running.add(task)
        task.add_done_callback(running.discard)
    await user.close()


asyncio.run(main())
