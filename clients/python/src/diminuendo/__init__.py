"""Clients of the Diminuendo gateway and of Concordance, its configuration store."""

from ._link import ClientState, StateChange
from ._output import OutputRejectedError, OutputType, Parsed
from ._reconnect import Backoff
from ._requester import FileUpload, ServerSentEvent, Versioned
from .concordance.client import ConcordanceClient
from .concordance.errors import CompactedError, ConcordanceConnectionError, ConcordanceError, OutcomeUnknownError
from .concordance.nodes import ClusterState
from .concordance.watch import Watch
from .config.client import ConfigClient, ConfigListing
from .config.errors import ConfigError, ConfigOutcomeUnknownError
from .config.subscription import ConfigSubscription
from .errors import (
    ClosedError,
    ConnectionLostError,
    DiminuendoError,
    GatewayError,
    QueueFullError,
    RequestTimeoutError,
    RoomEndedError,
    SessionEndedError,
    SessionResetError,
    VersionMismatchError,
)
from .gateway.activity_watch import ActivityWatch
from .gateway.client import GatewayClient
from .gateway.room import JoinedRoom
from .gateway.room_stream import RoomItem, RoomReset
from .gateway.session import JoinedSession
from .gateway.session_cursor import Cursor
from .gateway.session_log import Ended, Reset, SessionItem
from .gateway.turn import Turn, TurnEnd
from .rest.client import RestClient
from .rest.errors import RestError, UnexpectedAnswerError
from .rest.retry import Retry
from .sync.client import SyncRestClient

__all__ = [
    "ActivityWatch",
    "Backoff",
    "ClientState",
    "ClosedError",
    "ClusterState",
    "CompactedError",
    "ConcordanceClient",
    "ConcordanceConnectionError",
    "ConcordanceError",
    "ConfigClient",
    "ConfigError",
    "ConfigListing",
    "ConfigOutcomeUnknownError",
    "ConfigSubscription",
    "ConnectionLostError",
    "Cursor",
    "DiminuendoError",
    "Ended",
    "FileUpload",
    "GatewayClient",
    "GatewayError",
    "JoinedRoom",
    "JoinedSession",
    "OutcomeUnknownError",
    "OutputRejectedError",
    "OutputType",
    "Parsed",
    "QueueFullError",
    "RequestTimeoutError",
    "Reset",
    "RestClient",
    "RestError",
    "Retry",
    "UnexpectedAnswerError",
    "RoomEndedError",
    "RoomItem",
    "RoomReset",
    "ServerSentEvent",
    "SessionEndedError",
    "SessionItem",
    "SessionResetError",
    "StateChange",
    "SyncRestClient",
    "Turn",
    "TurnEnd",
    "Versioned",
    "VersionMismatchError",
    "Watch",
]
