"""Errors of the gateway's REST API."""

import json
import time
from email.utils import mktime_tz, parsedate_tz
from typing import Any, cast

import httpx

from .._generated.gateway.types import TurnResult
from .._requester import json_of
from ..errors import ConnectionLostError, GatewayError

PROBLEM_TYPE = "application/problem+json"
NOT_PROCESSED = frozenset({"SHUTTING_DOWN", "OWNER_UNAVAILABLE"})
"""Codes of requests that a gateway has not processed, and that another one may."""


class RestError(GatewayError):
    """The gateway rejected a request, which had no effect unless `turn` is set."""

    def __init__(self, status: int, problem: dict[str, object]) -> None:
        super().__init__({**problem, "message": problem.get("detail") or problem.get("title") or ""})
        self.status = status
        request_id = problem.get("instance")
        self.request_id: str | None = request_id if isinstance(request_id, str) else None
        """ID of the request in the gateway's log."""
        if self.request_id:
            self.args = (f"{self.message} (request {self.request_id})",)
        self.turn = cast("TurnResult | None", problem.get("turn"))
        """Result so far, if `turns.run` has failed after its turn was accepted."""


class UnexpectedAnswerError(RestError):
    """The response is not from the gateway, for example from a proxy, or is not in the expected format. Its `code` is `INTERNAL`. Whether
    the request took effect is unknown.
    """

    def __init__(self, status: int, message: str, retry_after_ms: float | None = None) -> None:
        super().__init__(status, {"code": "INTERNAL", "detail": message, "retryAfterMs": retry_after_ms})


def error_of(response: httpx.Response, body: bytes) -> RestError:
    """Reads the error from a response."""
    try:
        problem = json.loads(body) if response.headers.get("content-type", "").startswith(PROBLEM_TYPE) else None
    except ValueError:
        problem = None
    retry_after_ms = _retry_after_ms(response.headers.get("retry-after", ""))
    if isinstance(problem, dict) and isinstance(problem.get("code"), str) and isinstance(problem.get("detail"), str):
        return RestError(response.status_code, {"retryAfterMs": retry_after_ms, **problem})
    return UnexpectedAnswerError(response.status_code, _unexpected(response), retry_after_ms)


def _retry_after_ms(header: str) -> float | None:
    """Reads `Retry-After`, which has seconds or a date."""
    if header.isdecimal():
        return float(header) * 1000
    try:
        date = parsedate_tz(header)
        return None if date is None else max(0.0, mktime_tz(date) - time.time()) * 1000
    except ValueError, OverflowError:
        return None


def _unexpected(response: httpx.Response) -> str:
    status = f"Unexpected response: HTTP {response.status_code} {response.reason_phrase}"
    if _is_temporary(response.status_code):
        return f"{status}."
    where = f", a redirect to {response.headers['location'].partition('?')[0]}" if response.has_redirect_location else ""
    return f"{status}{where}. Check the URL of the gateway."


def _is_temporary(status: int) -> bool:
    """Whether a proxy that answers with this status may pass on a later request."""
    return status == httpx.codes.TOO_MANY_REQUESTS or status >= httpx.codes.BAD_GATEWAY


def body_of(response: httpx.Response) -> Any:
    """Returns the parsed body of a response. Raises RestError if it is not JSON, or is the error of a proxy."""
    unexpected = f"Unexpected response: HTTP {response.status_code}"
    try:
        body = json_of(response.status_code, response.content)
    except ValueError as error:
        raise UnexpectedAnswerError(response.status_code, f"{unexpected} with a body that is not JSON.") from error
    # The gateway's own results have an `error` only beside an `id`.
    if isinstance(body, dict) and "error" in body and "id" not in body and "x-request-id" not in response.headers:
        raise UnexpectedAnswerError(response.status_code, f"{unexpected} with an error of another server.")
    return body


def connection_error(error: httpx.RequestError) -> ConnectionLostError:
    """Describes an error of httpx, whose own message may be empty."""
    reason = f"{type(error).__name__}: {error}" if str(error) else type(error).__name__
    described = ConnectionLostError(f"The gateway cannot be reached, or the connection was lost ({reason}).")
    described.__cause__ = error
    return described


def was_sent(error: httpx.RequestError) -> bool:
    """Whether the request may have arrived."""
    return not isinstance(error, httpx.ConnectError | httpx.ConnectTimeout | httpx.PoolTimeout)


def is_foreign_page(response: httpx.Response) -> bool:
    """Whether a response is a web page of another server, such as the sign-in page of a proxy, and not a file of the gateway."""
    return "x-request-id" not in response.headers and response.headers.get("content-type", "").startswith("text/html")


def is_passing(error: RestError) -> bool:
    """Whether the same request may be repeated soon: the gateway was overloaded or unavailable."""
    if isinstance(error, UnexpectedAnswerError):
        return _is_temporary(error.status)
    return error.status in (429, 503) and error.retryable


def is_unprocessed(error: RestError) -> bool:
    """Whether the gateway rejected a request before processing it. After other temporary errors, a service behind the gateway may have
    applied the change, and the `Idempotency-Key` is released.
    """
    return error.status == 429 or error.code in NOT_PROCESSED
