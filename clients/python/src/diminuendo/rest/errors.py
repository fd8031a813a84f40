"""Errors of the gateway's REST API."""

import json
from typing import Any

import httpx

from .._generated.gateway.error_codes import ERROR_CODES
from .._requester import json_of
from ..errors import GatewayError

NOT_PROCESSED = frozenset({"SHUTTING_DOWN", "OWNER_UNAVAILABLE"})
"""Codes of requests that a gateway has not processed, and that another one may."""


class RestError(GatewayError):
    """The gateway rejected a request, which had no effect."""

    def __init__(self, status: int, problem: dict[str, object]) -> None:
        super().__init__({**problem, "message": problem.get("detail") or problem.get("title") or ""})
        self.status = status
        request_id = problem.get("instance")
        self.request_id: str | None = request_id if isinstance(request_id, str) else None
        """ID of the request in the gateway's log."""


def error_of(response: httpx.Response, body: bytes) -> RestError:
    """Reads the error from a response. Without an error code it is `INTERNAL`: the gateway failed, or a proxy before it."""
    try:
        problem = json.loads(body)
    except ValueError:
        problem = None
    if not isinstance(problem, dict) or "code" not in problem:
        problem = {"code": "INTERNAL", "detail": _unexpected(response)}
    retry_after = response.headers.get("retry-after", "")
    if "retryAfterMs" not in problem and retry_after.isdigit():
        problem["retryAfterMs"] = int(retry_after) * 1000
    return RestError(response.status_code, problem)


def _unexpected(response: httpx.Response) -> str:
    status = f"Unexpected response: HTTP {response.status_code} {response.reason_phrase}"
    if response.is_error:
        return f"{status}."
    where = f" to {response.headers['location'].partition('?')[0]}" if response.has_redirect_location else ""
    return f"{status}{where}. Check the URL of the gateway."


def body_of(response: httpx.Response) -> Any:
    """Returns the parsed body of a response. Raises RestError if it is not JSON, for example because it is from a proxy."""
    try:
        return json_of(response.status_code, response.content)
    except ValueError as error:
        detail = f"Unexpected response: HTTP {response.status_code} with a body that is not JSON."
        raise RestError(response.status_code, {"code": "INTERNAL", "detail": detail}) from error


def is_foreign_page(response: httpx.Response) -> bool:
    """Whether a response is a web page of another server, such as the sign-in page of a proxy, and not a file of the gateway."""
    return "x-request-id" not in response.headers and response.headers.get("content-type", "").startswith("text/html")


def is_passing(error: RestError) -> bool:
    """Whether the same request may be repeated soon: the gateway was overloaded or unavailable."""
    facts = ERROR_CODES.get(error.code)
    return error.status in (429, 503) and facts is not None and facts.retryable


def is_unprocessed(error: RestError) -> bool:
    """Whether the gateway rejected a request before processing it. After other temporary errors, a service behind the gateway may have
    applied the change, and the `Idempotency-Key` is released.
    """
    return error.status == 429 or error.code in NOT_PROCESSED
