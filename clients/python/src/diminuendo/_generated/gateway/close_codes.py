# Generated from spec/common/errors.tsp by `npm run generate`. Do not edit.

"""WebSocket close codes."""

from collections.abc import Mapping
from typing import Final, Literal, TypeAlias

SHUTDOWN: Final = 1001
"""The gateway is shutting down."""

TOO_LARGE: Final = 1009
"""A message exceeded the maximum size. See `MESSAGE_TOO_LARGE`."""

PROTOCOL_ERROR: Final = 4400
"""The client violated the WebSocket protocol."""

NOT_AUTHENTICATED: Final = 4401
"""The client did not authenticate in time, or its token has expired or was revoked. If the reason in the close frame is
`The token has expired.`, a visitor can connect with a fresh one.
"""

FORBIDDEN: Final = 4403
"""The user is no longer a member of the tenant."""

PERMISSIONS_CHANGED: Final = 4405
"""The user has gained or lost a permission that the connection depends on."""

SLOW_CONSUMER: Final = 4408
"""The client read so slowly that more than `sendBufferBytes` were queued, or sent nothing for `silenceTimeout`."""

TENANT_ARCHIVED: Final = 4410
"""An operator has archived or purged the tenant. See `TENANT_ARCHIVED`."""

TENANT_SUSPENDED: Final = 4503
"""An operator has suspended the tenant. See `TENANT_SUSPENDED`."""

FLOODING: Final = 4429
"""The client exceeded its rate limit in `limitedWindowsBeforeClose` consecutive windows."""

Reconnect: TypeAlias = Literal["at-once", "later", "never"]
"""Time at which a disconnected client may reconnect."""

RECONNECT: Mapping[int, Reconnect] = {
    1001: "at-once",
    1009: "never",
    4400: "never",
    4401: "never",
    4403: "never",
    4405: "at-once",
    4408: "at-once",
    4410: "never",
    4503: "later",
    4429: "later",
}
"""Reconnect policy by close code. Codes that are not listed come from an intermediary: reconnect."""
