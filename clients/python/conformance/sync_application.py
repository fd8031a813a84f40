"""The program of `application.py`, with the synchronous client for REST."""

import asyncio
import itertools
import threading
from collections.abc import Callable, Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import httpx
from application import Application, Buffering

from diminuendo import ServerSentEvent, SyncRestClient


class SyncApplication(Application):
    def __init__(self, command: Mapping[str, Any], on_stuck: Callable[[str], None]) -> None:
        loop = asyncio.get_running_loop()

        def from_any_thread(type: str) -> None:
            loop.call_soon_threadsafe(on_stuck, type)

        super().__init__(command, from_any_thread)
        calls = itertools.count()

        def token() -> str:
            if next(calls) < command["tokenHangs"]:
                from_any_thread("hangs")
                threading.Event().wait()
            return "a-token"

        self._sync = SyncRestClient(
            self._url,
            token=token if "tokenHangs" in command else None,
            request_timeout=self._shared["request_timeout"],
            probe_after=self._shared["probe_after"],
            retry=self._delays,
            http=(lambda: httpx.AsyncClient(transport=Buffering())) if command.get("buffers") else None,
            on_retry=self._report,
        )

    async def close(self) -> None:
        self._sync.close()
        await super().close()

    async def _act(self, action: str, session_id: str, text: str, streams: int) -> None:
        sessions = self._sync.sessions

        def follow() -> None:
            loops = [sessions.events_stream(session_id=session_id, after_seq=0) for _ in range(streams)]
            with ThreadPoolExecutor(streams) as pool:
                list(pool.map(lambda loop: synced(loop, 2 if action == "resume" else 1), loops))
            if streams > 1:
                sessions.read(session_id=session_id)

        calls: dict[str, Callable[[], object]] = {
            "read": lambda: sessions.read(session_id=session_id),
            "search": lambda: self._sync.search.find(q=text),
            "create": lambda: sessions.create(agent_type="echo", name=text),
            "update": lambda: sessions.update(session_id=session_id, name=text),
            "create_key": lambda: self._sync.api_keys.create(name=text, permissions=["session:read"]),
            "stream": follow,
            "resume": follow,
        }
        await (asyncio.to_thread(calls[action]) if action in calls else super()._act(action, session_id, text, streams))


def synced(loop: Iterator[ServerSentEvent], times: int) -> None:
    """Reads a stream until it was up to date a number of times, and leaves it open."""
    while times > 0:
        times -= next(loop).event == "session_synced"
