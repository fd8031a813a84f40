"""The wait for long-running work, such as a landing."""

import asyncio
import math
import time
from collections.abc import Awaitable, Callable

import httpx

from .._requester import Answer, Wait
from ..errors import RequestTimeoutError
from .errors import RestError, is_passing

MIN_PAUSE = 0.1
MAX_PAUSE = 1.0
"""The pause between two reads is a tenth of the wait so far, within these limits, in seconds."""


async def wait_for_work(
    read: Callable[[], Awaitable[Answer]], wait: Wait, patience: Callable[[], float], on_retry: Callable[[Exception, float], object]
) -> Answer:
    """Repeats a read until its result ends the wait. `patience` returns the time for which reads may fail, except by the rate limit."""
    started_at, failing_since = time.monotonic(), math.inf
    while True:
        sent_at = time.monotonic()
        delay = min(MAX_PAUSE, max(MIN_PAUSE, (sent_at - started_at) / 10))
        try:
            answer = await read()
        except (RequestTimeoutError, RestError) as error:
            rejection = error if isinstance(error, RestError) else None
            delay = max(MAX_PAUSE, (rejection.retry_after if rejection else None) or 0.0)
            is_limited = rejection is not None and rejection.status == httpx.codes.TOO_MANY_REQUESTS
            failing_since = math.inf if is_limited else min(failing_since, sent_at)
            if (rejection and not is_passing(rejection)) or time.monotonic() + delay >= failing_since + patience():
                raise
            on_retry(error, delay)
        else:
            if wait.ends_with(answer.body):
                return answer
            failing_since = math.inf
        await asyncio.sleep(delay)
