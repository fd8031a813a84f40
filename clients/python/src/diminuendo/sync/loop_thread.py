"""The event loop on which the synchronous clients of a process run their asynchronous counterparts."""

import asyncio
import os
import selectors
import threading
from collections.abc import Callable, Coroutine
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import suppress
from typing import Any

WAKE_INTERVAL = 0.2
"""Time after which a waiting thread checks for Ctrl-C, in seconds. On Windows, Ctrl-C does not end the wait for a lock."""


class _DaemonExecutor(ThreadPoolExecutor):
    """Runs each function, such as a DNS lookup, in a daemon thread. The standard executor delays the exit of the process until its
    functions return, and rejects new ones as soon as the main thread has ended.
    """

    def submit[**P, T](self, function: Callable[P, T], /, *args: P.args, **kwargs: P.kwargs) -> Future[T]:
        future: Future[T] = Future()

        def work() -> None:
            if future.set_running_or_notify_cancel():
                try:
                    future.set_result(function(*args, **kwargs))
                except BaseException as error:
                    future.set_exception(error)

        threading.Thread(target=work, name="diminuendo-worker", daemon=True).start()
        return future


class LoopThread:
    """An event loop in a daemon thread, which starts with the first call."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._loop: asyncio.AbstractEventLoop | None = None
        self._thread: threading.Thread | None = None

    @property
    def is_started(self) -> bool:
        return self._loop is not None

    def submit[T](self, work: Coroutine[Any, Any, T]) -> Future[T]:
        """Starts a coroutine with the caller's context variables."""
        return asyncio.run_coroutine_threadsafe(work, self._loop or self._start())

    def run[T](self, work: Coroutine[Any, Any, T]) -> T:
        """Returns the result of a coroutine. Cancels it if the wait is interrupted, for example by Ctrl-C."""
        if threading.current_thread() is self._thread:
            work.close()
            raise RuntimeError("A synchronous client cannot be called from its own event loop, for example in a hook of httpx.")
        future = self.submit(work)
        try:
            while not future.done():
                with suppress(TimeoutError):
                    future.exception(WAKE_INTERVAL)
            return future.result()
        finally:
            future.cancel()
            # The traceback of an error refers to this frame, and the future to the error.
            del future

    def _start(self) -> asyncio.AbstractEventLoop:
        with self._lock:
            if self._loop is None:
                loop = _new_loop()
                self._thread = threading.Thread(target=_serve, args=(loop,), name="diminuendo", daemon=True)
                self._thread.start()
                self._loop = loop
            return self._loop


def _new_loop() -> asyncio.AbstractEventLoop:
    # A forked process would share an epoll instance with its parent, and could remove the parent's sockets from it.
    loop = asyncio.SelectorEventLoop(selectors.PollSelector()) if hasattr(selectors, "PollSelector") else asyncio.new_event_loop()
    loop.set_default_executor(_DaemonExecutor())
    return loop


def _serve(loop: asyncio.AbstractEventLoop) -> None:
    while True:
        # A task that raises one of these, for example from a token function, stops the loop. Its caller still receives the error.
        with suppress(SystemExit, KeyboardInterrupt):
            loop.run_forever()


_by_process: dict[int, LoopThread] = {}
"""By process ID, because servers such as uWSGI fork without running Python's hooks."""

if hasattr(os, "register_at_fork"):
    # A process may get the ID of an ancestor that has ended.
    os.register_at_fork(after_in_child=_by_process.clear)


def loop_thread() -> LoopThread:
    """Returns the loop of this process. A forked process gets a new one, as it inherits no threads."""
    process = os.getpid()
    return _by_process.get(process) or _by_process.setdefault(process, LoopThread())
