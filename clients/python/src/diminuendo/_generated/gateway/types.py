# Generated from spec/**/*.tsp by `npm run generate`. Do not edit.

"""Types of the protocol. Members have the same names as in JSON. Newer servers may send additional members."""

from typing import (
    Any,
    Literal,
    NotRequired,
    Optional,
    TypeAlias,
    TypedDict,
    Union,
)

TenantId: TypeAlias = str
"""Tenant ID: the claim `tenant_id` of the access token. It is also the name of a folder on disk, so a token with any other
characters fails with `AUTH_FAILED`.
"""

RoleName: TypeAlias = str
"""Name of a role: a predefined one, such as `member`, or a custom one."""


class AcceptedInvitation(TypedDict):
    """Membership by an invitation."""

    tenantId: TenantId
    role: RoleName
    """Role of the member."""
    invitedRole: NotRequired[RoleName]
    """Role of the invitation. Present if the person was a member already, and keeps another role."""


ContentHash: TypeAlias = str
"""SHA-256 hash of a file's bytes, as 64 lower-case hexadecimal digits."""

AcceptedVersions: TypeAlias = list[ContentHash]
"""Versions of a pull request's settings or code."""

Ref: TypeAlias = str
"""Correlation ID chosen by the client."""

SessionId: TypeAlias = str
"""Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist."""

TurnId: TypeAlias = str
"""Turn ID, assigned by the gateway."""

Instant: TypeAlias = str
"""ISO 8601 timestamp in UTC with milliseconds, for example `2026-01-31T12:00:00.000Z`."""

LimitName: TypeAlias = str
"""Name of a limit of a subscription, as its agent reports it."""


class SessionPause(TypedDict):
    """The reason why a session holds its queue.

    The session waits for a person if the agent reports a limit without a time, because the gateway never guesses one. It also does so after
    three attempts to continue, a minute apart, have failed before the agent has called a tool. With `signIn` or `credits`, it pauses only if
    other turns are queued, and resuming repeats the prompt unless the agent had begun to work on it. Other failures, such as a passing 429,
    cause no pause.

    Unless a reset is still ahead, a new prompt resumes the session, and runs after the turns that wait. A turn with `whenBusy: "interrupt"`
    starts at once and replaces the interrupted work. A rewind, a new conversation, archiving, and the removal of the member withdraw that
    work, and a fork does not inherit it. The pause survives a move to another worker. The notification `turnEnded` follows only the real end
    of the work.
    """

    reason: Literal["usageLimit", "signIn", "credits"]
    """`usageLimit`: a subscription's limit is reached. `signIn`: the agent's sign-in has failed. `credits`: the provider's credits are used up."""
    resumesAt: NotRequired[Instant]
    """Time at which the session continues by itself. Absent if it waits for a person."""
    limit: NotRequired[LimitName]
    """Name of the limit that is reached, for example `5-hour limit`. Absent if the agent does not report it."""
    resetsAt: NotRequired[Instant]
    """Time at which the limit resets. Absent if the agent does not report it."""
    turnId: NotRequired[TurnId]
    """Turn that will continue the interrupted work, before the queued turns. It is not listed among them, but `withdraw_turn` accepts it.
    Absent if no work will be continued.
    """


class Ack(TypedDict):
    """Confirms that a message was accepted and its effect recorded."""

    type: Literal["ack"]
    ref: NotRequired[Ref]
    """The `ref` of the message that this event answers. Absent if that message had none, and in announcements."""
    messageType: str
    """The `type` of the accepted message."""
    sessionId: NotRequired[SessionId]
    """Session that the message refers to."""
    turnId: NotRequired[TurnId]
    """Turn that was accepted, stopped or guided."""
    duplicate: NotRequired[bool]
    """True if the `clientTurnId` was used before. No new turn starts; `turnId` names the earlier one."""
    queued: NotRequired[bool]
    """True if the turn waits for other turns to end, or for a change such as a commit."""
    position: NotRequired[int]
    """Position in the turn queue, starting at 1. The running turn is not counted."""
    pause: NotRequired[SessionPause]
    """The pause for which the queued turn waits. Absent if there is none."""


ErrorCode: TypeAlias = Literal[
    "INVALID_JSON",
    "INVALID_MESSAGE",
    "INVALID_REQUEST",
    "METHOD_NOT_FOUND",
    "METHOD_NOT_ALLOWED",
    "REQUEST_CANCELLED",
    "MESSAGE_TOO_LARGE",
    "UNAUTHENTICATED",
    "AUTH_FAILED",
    "AUTH_TIMEOUT",
    "AUTH_RATE_LIMITED",
    "FORBIDDEN",
    "STEP_UP_REQUIRED",
    "RATE_LIMITED",
    "PROTOCOL_VERSION_MISMATCH",
    "SESSION_NOT_FOUND",
    "SESSION_ARCHIVED",
    "INVALID_STATE",
    "TURN_IN_PROGRESS",
    "NO_ACTIVE_TURN",
    "QUESTION_NOT_FOUND",
    "FILE_NOT_FOUND",
    "ITERATION_NOT_FOUND",
    "PATH_OUTSIDE_WORKSPACE",
    "FILE_TOO_LARGE",
    "RANGE_NOT_SATISFIABLE",
    "QUOTA_EXCEEDED",
    "UNSUPPORTED_MEDIA_TYPE",
    "OBJECTS_UNAVAILABLE",
    "QUEUE_FULL",
    "TURN_NOT_QUEUED",
    "TURN_STOPPED",
    "TURN_TIMED_OUT",
    "OUTPUT_INVALID",
    "AGENT_NOT_FOUND",
    "AGENT_UNAVAILABLE",
    "AGENT_FAILED",
    "UPSTREAM_TIMEOUT",
    "GATEWAY_RESTARTED",
    "INSUFFICIENT_CREDITS",
    "BUDGET_EXCEEDED",
    "ROOM_NOT_FOUND",
    "ROOM_EXISTS",
    "ROOM_FULL",
    "JOIN_DENIED",
    "EVENT_NOT_ALLOWED",
    "VALIDATION_FAILED",
    "MEMBER_NOT_FOUND",
    "LAST_OWNER",
    "TENANT_SUSPENDED",
    "TENANT_ARCHIVED",
    "NOT_FOUND",
    "CONFLICT",
    "VERSION_CONFLICT",
    "PRECONDITION_FAILED",
    "INTEGRATION_NOT_CONNECTED",
    "INTEGRATION_REFUSED",
    "INTEGRATION_UNAVAILABLE",
    "CONFIG_UNAVAILABLE",
    "COMPACTED",
    "SLOW_CONSUMER",
    "SHUTTING_DOWN",
    "OWNER_UNAVAILABLE",
    "OUTCOME_UNKNOWN",
    "INTERNAL",
]
"""Error codes of the gateway: on `/ws`, over REST, on `/acp`, and for turns that fail. On `/acp`, `error.code` is the number
and `error.data.code` the name. Several names may share a number.
"""


class ErrorDetail(TypedDict):
    """An invalid field of a message or request."""

    path: str
    """JSON Pointer (RFC 6901) to the field. Empty for the message as a whole."""
    message: str
    """The rule that the field violates."""


Count: TypeAlias = int
"""Non-negative integer."""


class AcpErrorData(TypedDict):
    """Details of an error on `/acp`, sent as its `data`."""

    code: ErrorCode
    """Name of the error code."""
    details: NotRequired[list[ErrorDetail]]
    """Invalid fields of the parameters."""
    sessionId: NotRequired[SessionId]
    """Session that the error refers to."""
    retryAfterMs: NotRequired[Count]
    """Time to wait before retrying, in milliseconds."""
    currentVersion: NotRequired[int]
    """For `VERSION_CONFLICT`: the current version of the entry; 0 if it does not exist."""
    operation: NotRequired[Count]
    """For `VERSION_CONFLICT` of a `config/batch`: zero-based index of the operation that failed."""
    method: NotRequired[str]
    """For `METHOD_NOT_FOUND`: name of the unknown method."""
    outcomeUnknown: NotRequired[bool]
    """For `CONFIG_UNAVAILABLE`: if true, the write may have taken effect, or may still do so."""


TimeOfDay: TypeAlias = str
"""Time of a day, for example `22:00`."""

Weekday: TypeAlias = Literal[
    "MON",
    "TUE",
    "WED",
    "THU",
    "FRI",
    "SAT",
    "SUN",
]
"""Day of the week."""

TimeZone: TypeAlias = str
"""Name of a time zone in the IANA database, for example `Europe/Vienna`."""

ActiveHours = TypedDict(
    "ActiveHours",
    {
        "from": TimeOfDay,
        "to": TimeOfDay,
        "days": NotRequired[list[Weekday]],
        "timeZone": TimeZone,
    },
)
"""Hours of the day in which runs may start."""

UnixMillis: TypeAlias = int
"""Unix time in milliseconds."""

ErrorMessage: TypeAlias = str
"""Human-readable error message. Never contains a stack trace, a server path or a secret."""


class ModelRetry(TypedDict):
    """A wait for a model whose endpoint accepts no requests at present. It ends at `retryAt`, or earlier if the turn ends."""

    reason: Literal["overloaded", "rate_limited"]
    """Cause of the wait.
    - `overloaded`: the endpoint is overloaded or temporarily unavailable.
    - `rate_limited`: the agent's key has reached a rate limit.
    """
    retryAt: UnixMillis
    """Time at which the agent sends its request again, in Unix milliseconds."""
    message: NotRequired[ErrorMessage]
    """Explanation given by the endpoint. Absent if it gave none."""


class ActiveTurn(TypedDict):
    """The running turn of a session."""

    turnId: TurnId
    startedAt: UnixMillis
    """Start of the turn, in Unix milliseconds."""
    text: str
    """Text that the agent has written in this turn, up to `lastSeq`."""
    separatedText: NotRequired[str]
    """The same text for display, as in `HistoryMessage`. Absent if it equals `text`."""
    retry: NotRequired[ModelRetry]
    """Current wait for the agent's model, as reported by `agent.retrying`. Absent if the agent is not waiting."""


SessionName: TypeAlias = str
"""Display name of a session."""

AgentType: TypeAlias = str
"""Agent type: the name of an entry in the agent catalogue."""

SessionStatus: TypeAlias = Literal[
    "inactive",
    "activating",
    "ready",
    "running",
    "waiting",
    "deactivating",
    "error",
]
"""Status of a session. Each change is reported by one `session_state` event."""

ProjectId: TypeAlias = str
"""Project ID, assigned by the gateway."""

SessionInstructions: TypeAlias = str
"""Instructions that the agent of a session receives."""

HostEntry: TypeAlias = str
"""Entry as in `SANDBOX_HOSTS`: `public`, a name, `*.example.com`, an address or a range, each with an optional `:port`."""

PermittedHosts: TypeAlias = list[HostEntry]
"""Hosts that programs can reach, as far as the operator permits them too. An empty list permits none."""


class SessionRestrictions(TypedDict):
    """Limits that an automation or a review has set for a session. They cannot be changed, and forks inherit them."""

    git: NotRequired[Literal["read"]]
    """Present if the session's programs can fetch, but not push."""
    hosts: NotRequired[PermittedHosts]
    """The only hosts that the session's programs can reach. Absent if they reach all that the operator permits."""
    credentials: NotRequired[Literal["none"]]
    """Present if the session has other people's code. It then needs a sandbox, and gets no copied files, no access to the remote, no MCP
    servers, and no stored credential except the key of its agent's model.
    """


UserId: TypeAlias = str
"""User ID: the claim `sub` of the access token. A REST request that names a member can have their email address in its place."""

SessionVisibility: TypeAlias = Literal[
    "tenant",
    "private",
]
"""Audience of a session."""

SessionMembers: TypeAlias = list[UserId]
"""Users who are invited to a private session."""

Decimal: TypeAlias = str
"""Amount of money or credits as a decimal number. Sent as a string to avoid rounding errors."""


class Cost(TypedDict):
    """A cost in a currency."""

    amount: Decimal
    """Amount of money or credits."""
    currency: str
    """ISO 4217 currency code, or `credits`."""


class SessionUsage(TypedDict):
    """Total usage of a session. Failed turns are not included; `GET /api/v1/billing/usage` includes them."""

    inputTokens: Count
    """Input tokens of all turns."""
    outputTokens: Count
    """Output tokens of all turns."""
    cost: Optional[Cost]
    """Cost of all turns in the currency of the first turn that reported a cost; costs in other currencies are not
    included. Null until a turn reports a cost.
    """


WorkspacePath: TypeAlias = str
"""Path relative to the session's workspace, with `/` as separator. Requests fail with `PATH_OUTSIDE_WORKSPACE` if the
path is absolute, contains a `..` segment or NUL, or leads out of the workspace through a symlink.
"""

RepositoryId: TypeAlias = str
"""ID of a registered repository, assigned by the gateway."""

RepositoryKind: TypeAlias = Union[
    str,
    Literal["folder"],
    Literal["git"],
    Literal["github"],
    Literal["gitlab"],
    Literal["gitea"],
]
"""Place of a repository.
- `folder`: a folder on the gateway's machine.
- `git`: any server that serves git over HTTPS.
- `github`, `gitlab`: a repository at that service, with pull requests and checks.
- `gitea`: the same at Gitea or Forgejo.
"""

GitReference: TypeAlias = str
"""Name of a branch or tag."""

PullRequestNumber: TypeAlias = int
"""Number of a pull request within its repository."""

GitObjectId: TypeAlias = str
"""Full hash of a commit or tree."""


class UpstreamBranch(TypedDict):
    """The branch of the same name that a branch of a folder tracks at a remote."""

    remote: str
    """Name of the folder's remote."""
    branch: GitReference
    """Name of both branches."""
    commit: GitObjectId
    """Newest known commit of the upstream."""
    ahead: Count
    """Number of commits that only the folder's branch has."""
    behind: Count
    """Number of commits that only the upstream has."""
    message: NotRequired[ErrorMessage]
    """Reason why the remote could not be fetched in time. The other fields are then those of the last fetch."""


class SessionSource(TypedDict):
    """The registered repository that a session began with.

    Commits name the member who created the session. The gateway's git proxy adds the repository's token until the session is archived or
    deleted. It also serves SSH remotes, because SSH keys are not supported. Other repositories are reached without the token. Those of the
    same owner are rejected if their names begin with the name of the session's repository.

    A session can push to, overwrite and delete its own `branch` and the branches that it has created. The gateway rejects the whole push if
    it has another branch, the default branch, a tag, any other ref, push options, or more than 20 branches. A fork does not own the branches
    of its parent, and an imported session does not own those that it created before the export.
    """

    repositoryId: RepositoryId
    kind: RepositoryKind
    name: str
    """Name of the repository when the session began."""
    ref: GitReference
    """Branch or tag that the session began from, or the base of `pullRequest`. Its changes are compared with it."""
    remote: NotRequired[str]
    """Remote of the folder that has `ref` and `pullRequest`. Absent if the session began from the folder itself, or from a server."""
    pullRequest: NotRequired[PullRequestNumber]
    """Number of the pull request that the session began from."""
    pullRequestUrl: NotRequired[str]
    """Page of that pull request. Absent if the gateway does not know it."""
    forkCommit: NotRequired[GitObjectId]
    """Commit of that pull request when the session began, if it comes from a fork: no branch of the repository was at that commit."""
    isBaseInferred: NotRequired[bool]
    """True if the gateway has inferred `ref` from the commits of the pull request, because it could not ask the server."""
    head: NotRequired[GitReference]
    """Branch of `remote` that the session began from, which `pushBack` writes. Absent for the default branch, and for a fork's pull request."""
    branch: GitReference
    """The session's own branch, under whose name its work is pushed, proposed and delivered. It follows the branch that is checked out in the
    clone, unless that is the base or a copy of somebody else's branch.
    """
    isRenamed: NotRequired[bool]
    """True once a person or an agent has named `branch`. Until then, the gateway appends a number if the name is taken."""
    includeUncommitted: bool
    """Whether the session began with the uncommitted files of the folder."""
    preferUpstream: NotRequired[bool]
    """True if the request had `preferUpstream` for a branch of the folder, without its uncommitted files."""
    upstream: NotRequired[UpstreamBranch]
    """With `preferUpstream`: the upstream of `ref` when the clone was made. The session began from its commit if `ahead` is 0."""
    state: Literal["cloning", "ready", "failed"]
    """`cloning` until the workspace contains the repository. Turns can be sent before; the agent starts afterwards. REST requests for its files,
    changes, branch, tests and landings wait for the clone. If cloning has `failed`, the next turn tries again.
    """
    progress: NotRequired[int]
    """Progress of cloning in percent."""
    message: NotRequired[ErrorMessage]
    """Reason why cloning has failed. If the state is `ready`: what the clone lacks, for example a submodule."""


class ChangeTotals(TypedDict):
    """Size of a difference between two trees."""

    files: Count
    """Number of changed files."""
    additions: Count
    """Number of added lines."""
    deletions: Count
    """Number of deleted lines."""


class PullRequestCheck(TypedDict):
    """A check of the newest commit of a pull request, such as a job of CI.

    GitHub's jobs have the result that the page of the pull request shows. A job with `continue-on-error` still fails, and one that exceeds
    `timeout-minutes` is cancelled. Runs that were started by hand or by a schedule are left out.
    """

    name: str
    """Name of the check."""
    state: Literal["pending", "passed", "failed", "skipped"]
    """Result of the check."""
    url: NotRequired[str]
    """Page with the details. Absent if it has none."""
    optional: NotRequired[bool]
    """True if it has failed but is allowed to, as by `allow_failure` at GitLab. `state` is then `skipped`. Absent otherwise."""
    cancelled: NotRequired[bool]
    """True if it was cancelled before it had a result. `state` is then `skipped`. Absent otherwise."""
    canRerun: NotRequired[bool]
    """True if it has failed or was cancelled, and the gateway can run it again. Absent otherwise."""


FeedbackId: TypeAlias = str
"""ID of a thread or failed check of a pull request. It changes with the content, for example with a reply."""


class FeedbackSummary(TypedDict):
    """Summary of the feedback on a pull request."""

    comments: Count
    """Number of threads whose `status` is `new`."""
    checks: Count
    """Number of failed checks that the agent has not received."""
    version: str
    """Opaque value that changes whenever the feedback does."""
    sent: list[FeedbackId]
    """Threads and checks that the agent has received."""


MergeMethod: TypeAlias = Literal[
    "merge",
    "squash",
    "rebase",
    "fastForward",
]
"""Way in which a server merges a pull request.
- `merge`: with a merge commit.
- `squash`: as one commit.
- `rebase`: with copies of its commits on top of the base.
- `fastForward`: by moving the base to its newest commit.
"""

MergeBlocker: TypeAlias = Literal[
    "draft",
    "conflict",
    "behind",
    "checks",
    "review",
    "permission",
    "checking",
    "queued",
    "other",
]
"""Reason why a server does not merge a pull request now.
- `draft`: it is not ready for review.
- `conflict`: it conflicts with the base.
- `behind`: it must first be updated from the base.
- `checks`: required checks are running or have failed.
- `review`: it needs an approval, changes are requested, or threads are unresolved.
- `permission`: the token may not merge into the base.
- `checking`: the server has not decided yet.
- `queued`: it is in a merge queue already.
- `other`: another rule of the server.
"""


class MergeStatus(TypedDict):
    """The conditions on which a server merges a pull request."""

    methods: list[MergeMethod]
    """Methods that the repository permits, with the default first."""
    usesQueue: NotRequired[bool]
    """True if merging adds it to a merge queue or merge train. Absent otherwise."""
    blocker: NotRequired[MergeBlocker]
    """Absent if the server allows the merge, as far as its API shows."""
    message: NotRequired[str]
    """Explanation of `blocker` for people."""
    needsResolvedThreads: NotRequired[bool]
    """True if `blocker` is `review` because threads have to be resolved. Absent otherwise."""
    requestedReviewers: NotRequired[list[str]]
    """Accounts and teams whose review is requested and still missing. Absent if there are none."""
    autoMerge: NotRequired[Literal["available", "enabled"]]
    """`enabled` if the server merges by itself once its rules are met, and `available` if it offers that. Absent otherwise."""
    removedFromQueue: NotRequired[str]
    """Explanation for people, if the server has removed this commit from its merge queue without merging it. Absent otherwise."""


class SessionPullRequest(TypedDict):
    """The pull request of a session. GitLab calls it a merge request."""

    number: int
    """Number within the repository."""
    url: str
    """Page of the pull request."""
    title: str
    """Title of the pull request."""
    state: Literal["open", "closed", "merged"]
    """Whether it is open, or how it has ended."""
    draft: bool
    """Whether it is not ready for review yet."""
    head: str
    """Branch with the changes."""
    base: str
    """Branch that the changes are for."""
    commit: GitObjectId
    """Newest commit of `head`."""
    checks: list[PullRequestCheck]
    """Checks of that commit."""
    checksProblem: NotRequired[str]
    """Explanation for people, if the gateway cannot read the checks, so that `checks` may be incomplete or outdated. Absent otherwise."""
    canDeleteBranch: NotRequired[bool]
    """True if it is merged, and the server still has the session's branch `head` at `commit`. Absent otherwise."""
    pushRemote: NotRequired[str]
    """For a folder: the remote to which the session keeps pushing. If it is absent, that is the remote to which git pushes `source.ref`."""
    feedback: NotRequired[FeedbackSummary]
    """Absent until it has had a comment or a failed check."""
    merge: NotRequired[MergeStatus]
    """Absent unless it is open, and the gateway has read the conditions for `commit`."""


class FailedTurn(TypedDict):
    """A turn that failed."""

    turnId: TurnId
    code: ErrorCode
    """Machine-readable error code. `GATEWAY_RESTARTED` if the end of the gateway interrupted the turn."""
    message: ErrorMessage


ReviewState: TypeAlias = Literal[
    "reviewing",
    "waiting",
    "testing",
    "ready",
    "fixing",
    "confirming",
    "stopped",
    "failed",
]
"""State of a review.
- `reviewing`: the reviewer works. A review returns to this state once if the reviewer has to repair tests.
- `waiting`: the reviewer needs a permission or an answer in its session, or has a pause that only a person ends.
- `testing`: the gateway runs the tests of the findings.
- `ready`: the results are complete.
- `fixing`: the author has received findings, and its turn has not ended.
- `confirming`: the gateway runs the reviewer's tests on the present files.
- `stopped`: a user has stopped it before its findings were tested.
- `failed`: it has no findings, and `message` has the reason.
"""

LandingId: TypeAlias = str
"""ID of a landing, assigned by the gateway."""

LandingState: TypeAlias = Literal[
    "queued",
    "waiting",
    "working",
    "testing",
    "reviewing",
    "repairing",
    "checking",
    "merging",
    "held",
    "landed",
    "ready",
    "stopped",
]
"""State of a landing. The last three are final.
- `queued`: it waits for other landings of the same repository and base.
- `waiting`: something other than the work prevents it, such as an earlier task or a base whose tests fail. It continues by itself.
- `working`: the session's agent does its task.
- `testing`: the gateway merges the work with the base, runs the fix command if necessary, and tests the result, alone or together
with other landings.
- `reviewing`: it waits for a review of its session, or its reviewer reads new code. It does not block other landings meanwhile.
- `repairing`: the session's agent resolves conflicts, or works on failures and comments.
- `checking`: the work is being pushed, or its pull request waits for checks and reviews.
- `merging`: the gateway writes the base, or the server's merge queue has the pull request.
- `held`: a person has to approve or stop it.
- `landed`: the base has the work.
- `ready`: the checks of the pull request have passed, and `stopBeforeMerge` leaves it open.
- `stopped`: it has ended without a merge.
"""

HoldReason: TypeAlias = Literal[
    "other_tasks",
    "task_failed",
    "unread",
    "tests_changed",
    "protected_files",
    "findings",
    "repair_failed",
    "changed",
    "base_fails",
    "timed_out",
    "base_moves",
    "disk_full",
    "setup_failed",
    "not_run",
    "no_tests",
    "flaky",
    "limit",
    "checks",
    "blocked",
]
"""Reason why a landing is held or waiting.
- `other_tasks`: it waits for a session of `after`, or because three tasks of its job are working. It is held while such a session is
deleted, is archived without having landed, or has a stopped landing.
- `task_failed`: the turn of its task has failed or changed nothing.
- `unread`: a task or a repair has new code, which neither the approved work nor the base explains, and which nobody has read. That is
also the reason if its reviewer has failed, or has given no valid answer.
- `findings`: a review has findings that the agent cannot be asked to repair. `findings` of the landing lists them.
- `tests_changed`: new code cannot go to the reviewer, because it has removed or skipped tests, passes only without the approved tests,
or has changed tests that cannot be run.
- `protected_files`: a task or a repair has changed hooks or CI files, or new code for the reviewer has changed files that select the tests.
- `repair_failed`: the agent's turn has failed, changed nothing, left conflicts, or undone the work.
- `changed`: code has changed for a comment, or somebody else has pushed or edited files. After the restore of a backup, it is also the
reason if the base has a newer commit with the same subject.
- `base_fails`: the base fails without the work. The landing waits.
- `timed_out`: the tests of the base exceed their time limit without the work. The landing waits.
- `base_moves`: others have changed the base during three of its test runs. The landing waits, and tries again.
- `disk_full`: the gateway's disk is full. The landing waits, unless that happened during a repair.
- `setup_failed`: the set-up command has failed twice. The landing waits if a server is unreachable, or if the base has the same failure.
- `not_run`: the test command could not start, lacks a program, or was killed. The landing waits if the base has the same failure.
- `no_tests`: after a task or a repair, the test command succeeds without running a test, although it ran some before.
- `flaky`: a test that the work adds has failed, and then passed. Approving the same files accepts that.
- `limit`: the rounds, credits or minutes are used up.
- `checks`: checks are missing or cancelled for 10 minutes, or make no progress for 6 hours.
- `blocked`: something else prevents the next step, such as a permission or a rule of the server. It is also the reason if the server
is unreachable for 6 hours, if a required review is missing for 7 days, or after the restore of a backup.
"""


class LandingStatus(TypedDict):
    """The progress of a landing."""

    id: LandingId
    state: LandingState
    reason: NotRequired[HoldReason]
    """Present while it is held or waiting."""
    message: NotRequired[ErrorMessage]
    """Explanation for people: why it waits, repairs, is held or has stopped. After the merge, a warning. It can quote the agent, so show it as plain text."""
    round: Count
    """Number of the repairs that have begun since the last approval, without those that only an overtaking landing has made necessary."""
    maxRounds: Count
    """Maximum of `round`."""


class Session(TypedDict):
    """A conversation with one agent in one workspace."""

    id: SessionId
    name: SessionName
    """Display name of the session."""
    agentType: AgentType
    status: SessionStatus
    projectId: Optional[ProjectId]
    """Project that the session belongs to; null if it belongs to none."""
    metadata: dict[str, Any]
    """Custom data of the client. The gateway only stores it."""
    instructions: NotRequired[SessionInstructions]
    """Instructions that the session was created with. Absent if it has none."""
    restrictions: NotRequired[SessionRestrictions]
    """Limits that an automation has set for the session. Absent if it has none."""
    archived: bool
    """True if the session is archived. It then accepts no turns."""
    createdAt: Instant
    """Creation time."""
    updatedAt: Instant
    """Time of the last change to the session or of the last event in its log, whichever is later. A `session_state` with
    `deactivating` or `inactive`, `sandbox.removed`, `checkpoint.created`, `files_unstored` and `files_stored` do not count, so sessions
    keep their order when the gateway restarts or somebody reads their changes. Archiving by a retention policy does not count either.
    """
    lastSeq: Count
    """`seq` of the newest event of the log; 0 if the log is empty."""
    createdBy: UserId
    """User who created the session."""
    visibility: NotRequired[SessionVisibility]
    """Audience of the session. Absent if it is `tenant`."""
    members: NotRequired[SessionMembers]
    """Users who are invited. Absent if there are none."""
    attemptOf: NotRequired[SessionId]
    """Session whose comparison or review has created this one; absent for other sessions. As long as that session exists, an attempt has
    its audience, or a part of it if the attempt was restricted separately.
    """
    excludesCreator: NotRequired[bool]
    """True for a private session whose creator sees it only if they are among `members`; absent otherwise. They were removed from the tenant,
    or have lost access to the session `attemptOf`.
    """
    usage: SessionUsage
    cwd: NotRequired[str]
    """Absolute path of the folder on the client's machine for which the session was opened over `/acp`. Absent if it was
    opened for none.
    """
    inPlace: NotRequired[bool]
    """True if the workspace is the folder `cwd` itself, which is the project of an editor on the gateway's machine; absent otherwise.
    Deleting the session leaves that folder as it is. A fork or an import has its own workspace.
    """
    missingFolders: NotRequired[list[WorkspacePath]]
    """Ignored folders of the original session that its fork lacks, wholly or in part, at most `rewindPreviewPaths`. Only the response to a
    fork has this field, and only if there are any.
    """
    source: NotRequired[SessionSource]
    """Registered repository that is in the workspace. Absent if the session began without one."""
    changes: NotRequired[ChangeTotals]
    """Size of the changes against the merge base, as of the newest checkpoint. Absent if there is none."""
    pullRequest: NotRequired[SessionPullRequest]
    """The newest pull request of the session, as the gateway has seen it last. Absent if it has none."""
    isPersonal: NotRequired[bool]
    """True once the session has used a personal key or sign-in of its creator; absent before. Requests that direct its agent then fail with
    `FORBIDDEN` for other members, API keys and automations. They can still read, stop, fork, archive and delete it.
    """
    hasUnstoredFiles: NotRequired[bool]
    """True while changes to its files are only on one disk; absent otherwise. See `files_unstored`. Lists of sessions may omit it."""
    isInTerminal: NotRequired[bool]
    """True while its agent is open in a terminal; absent otherwise. It then accepts no turns."""
    failure: NotRequired[FailedTurn]
    """Failure of the latest turn, until the next one starts or the session is rewound; absent otherwise. It outlasts restarts of the gateway.
    A fork or an import begins without one.
    """
    reviewState: NotRequired[ReviewState]
    """State of the review that is running for the session. Absent if none is running."""
    landing: NotRequired[LandingStatus]
    """The latest landing of the session. Absent if it has none."""


class RunningTurn(TypedDict):
    """The running turn of a session, without its text."""

    turnId: TurnId
    startedAt: UnixMillis
    """Start of the turn, in Unix milliseconds."""
    isWaitingForWorker: NotRequired[bool]
    """True while no worker can take the turn, as `agent.starting` reports with `workerLabels`. Absent otherwise."""


Seq: TypeAlias = int
"""Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused."""

RequestId: TypeAlias = str
"""ID of a question or permission request from an agent. Unique within the session."""

OptionId: TypeAlias = str
"""ID of an answer that can be chosen. Unique within the question or permission request."""


class QuestionOption(TypedDict):
    """An answer that a user can choose for a question."""

    optionId: OptionId
    name: str
    """Label of the option."""
    description: NotRequired[str]
    """Explanation of the option."""


ToolCallId: TypeAlias = str
"""Tool call ID. Unique within the turn."""


class QuestionRequested(TypedDict):
    """The agent asks a question. The session is `waiting` until it is answered with `answer_question`."""

    type: Literal["question_requested"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    turnId: TurnId
    requestId: RequestId
    question: str
    """Text of the question."""
    fields: NotRequired[dict[str, Any]]
    """JSON Schema of the answer: an object with one property for each field to fill in."""
    options: NotRequired[list[QuestionOption]]
    """Answers to choose from."""
    toolCallId: NotRequired[ToolCallId]
    """Present if the question asks an AG-UI front end for the result of this call of one of its tools."""


ToolKind: TypeAlias = Literal[
    "read",
    "edit",
    "delete",
    "move",
    "search",
    "execute",
    "think",
    "fetch",
    "switch_mode",
    "other",
]
"""Category of a tool, for choosing an icon or applying a policy."""


class ToolLocation(TypedDict):
    """A file, or a line of it, that a tool call works on. Editors use it to follow the agent."""

    path: str
    """Path relative to the workspace, or absolute if the file is outside it."""
    line: NotRequired[int]
    """Line number, starting at 1."""


Base64: TypeAlias = str
"""Base64 (RFC 4648, section 4) with padding. Empty if there are no bytes."""

FileId: TypeAlias = str
"""ID of an uploaded file, assigned by the gateway."""


class Media(TypedDict):
    """An image, a sound or another file that an agent shows or a user sends. The content is in `data` or, if it is too
    large for an event, can be downloaded from `url`. Without content it is a link to a file of the workspace (`path`) or
    to an external resource (`url`).
    """

    mimeType: str
    """Media type, for example `image/png`."""
    data: NotRequired[Base64]
    """Content of the file, in base64."""
    url: NotRequired[str]
    """Address of the file. A value that begins with `/` is a path of the gateway's REST API: append it to the gateway's
    address. If `data` is present, the address that the content comes from.
    """
    path: NotRequired[str]
    """Path of the file, relative to the workspace."""
    name: NotRequired[str]
    """Display name."""
    size: NotRequired[Count]
    """Size in bytes."""
    fileId: NotRequired[FileId]
    """The uploaded file that a user sent. It may have been deleted since; the content above remains."""


class TextBlock(TypedDict):
    """Text returned by a tool."""

    type: Literal["text"]
    text: str
    """The text."""
    media: NotRequired[Media]
    """Media that the tool returned. `text` describes it for clients that cannot display it."""


class DiffBlock(TypedDict):
    """A change to a file. The texts may be parts of the file.

    If the event would exceed `eventBytes`, they keep the changes with their context, and a line such as `[… 5000 unchanged characters …]`
    replaces the rest. A change that is still too large loses its middle. Each text then has its own note, so the two always differ.
    """

    type: Literal["diff"]
    path: str
    """Path of the file, relative to the workspace."""
    oldText: Optional[str]
    """Text before the change; null if the file is new."""
    newText: str
    """Text after the change."""


class TerminalBlock(TypedDict):
    """Reference to a terminal. `terminal.stream` events carry its output."""

    type: Literal["terminal"]
    terminalId: str
    """ID of the terminal, unique within the session."""


ToolContent: TypeAlias = Union[
    TextBlock,
    DiffBlock,
    TerminalBlock,
]
"""Output of a tool for display."""


class PermissionOption(TypedDict):
    """A decision that a user can make about a permission request."""

    optionId: OptionId
    name: str
    """Label of the option."""
    kind: Literal["allow_once", "allow_always", "reject_once", "reject_always"]
    """Effect of the option: allow or reject, this time or always."""


class PermissionRequested(TypedDict):
    """The agent asks for permission. The session is `waiting` until the request is answered with `answer_question`."""

    type: Literal["permission_requested"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    turnId: TurnId
    requestId: RequestId
    toolCallId: NotRequired[ToolCallId]
    """Tool call that needs the permission."""
    title: str
    """Human-readable title of the action that needs the permission."""
    toolName: NotRequired[str]
    """Name of the tool that needs the permission."""
    kind: NotRequired[ToolKind]
    """Kind of the tool that needs the permission."""
    input: NotRequired[Any]
    """Input of the tool as known so far."""
    locations: NotRequired[list[ToolLocation]]
    """Files that the tool call works on."""
    content: NotRequired[list[ToolContent]]
    """Preview of the tool call, for example the change that it will make to a file."""
    options: list[PermissionOption]
    """Decisions to choose from."""


PendingRequest: TypeAlias = Union[
    QuestionRequested,
    PermissionRequested,
]
"""A question or permission request that waits for an answer."""


class BackgroundWork(TypedDict):
    """A command or sub-agent that an agent has started in the background, and after which it may continue by itself.

    Another turn always follows pending work. It completes when the agent has finished, or with a notice after `backgroundWait`, in which
    case the work keeps running. `stop_turn` stops that turn, and the agent exits with all its commands. The turn fails if the agent exits or
    the gateway shuts down. A prompt that is sent during this turn runs after it.

    If another prompt is stopped while work is pending, the earlier work counts as stopped. If that prompt fails and nothing is pending any
    more, the earlier work counts as failed.

    Output that a command of Codex writes between turns appears in the next turn. Gemini CLI and OpenCode do not report their background
    commands, so nothing waits for these.
    """

    kind: Literal["command", "subagent"]
    """Whether the work is a shell command, or another agent."""
    title: str
    """The command line or the agent's description of it, or the task of the sub-agent."""
    startedAt: UnixMillis
    """Start of the work, in Unix milliseconds."""


class SessionActivity(TypedDict):
    """State of a session, with the questions and permission requests that wait for an answer. Sent to connections that have sent
    `watch_sessions`, whenever the status of a session, its requests or the number of its queued turns change. Changes that follow each
    other quickly are reported together, and a client that reads slowly receives only the latest state of each session.
    """

    type: Literal["session_activity"]
    session: Session
    """The session after the change."""
    activeTurn: Optional[RunningTurn]
    """The running turn; null if no turn is running."""
    pendingRequests: list[PendingRequest]
    """Questions and permission requests that wait for an answer, oldest first. `answer_question` answers them; it does not require
    joining the session. If they exceed `eventBytes`, only the first ones are included, but at least one.
    """
    pendingCount: Count
    """Number of questions and permission requests that wait for an answer."""
    queuedTurns: Count
    """Number of queued turns. The running turn is not counted."""
    background: NotRequired[list[BackgroundWork]]
    """Work in the background that has not ended, for at most `backgroundWait` after its turn. The agent is not done while there is some.
    Absent if there is none.
    """
    pause: NotRequired[SessionPause]
    """Absent unless the session is paused."""
    failure: NotRequired[FailedTurn]
    """The same as `failure` of the session."""


Cursor: TypeAlias = str
"""Opaque pagination cursor. Pass it back unchanged."""


class ActivityPage(TypedDict):
    """A page of the tenant's sessions at work, in the order of their IDs."""

    items: list[SessionActivity]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


class ActivitySynced(TypedDict):
    """The state requested by `watch_sessions` is complete. Further `session_activity` events report changes."""

    type: Literal["activity_synced"]


class SessionCreated(TypedDict):
    """A session was created."""

    type: Literal["session_created"]
    ref: NotRequired[Ref]
    """The `ref` of the message that this event answers. Absent if that message had none, and in announcements."""
    session: Session
    """The new session."""


class SessionUpdated(TypedDict):
    """A field of a session has changed, for example its name, project, metadata or branch. That includes the automatic name that a session
    gets from its first prompt.

    Two connections do not get the event for that first name: the one that sends the prompt, and one that has left the session before. They
    find the name with `list_sessions` after the turn, or with `watch_sessions`. All connections get a later name that an agent or a model
    has chosen.
    """

    type: Literal["session_updated"]
    ref: NotRequired[Ref]
    """The `ref` of the message that this event answers. Absent if that message had none, and in announcements."""
    session: Session
    """The session after the change."""


class SessionArchived(TypedDict):
    """A session was archived."""

    type: Literal["session_archived"]
    ref: NotRequired[Ref]
    """The `ref` of the message that this event answers. Absent if that message had none, and in announcements."""
    session: Session
    """The archived session."""


class SessionUnarchived(TypedDict):
    """A session was unarchived."""

    type: Literal["session_unarchived"]
    ref: NotRequired[Ref]
    """The `ref` of the message that this event answers. Absent if that message had none, and in announcements."""
    session: Session
    """The unarchived session."""


class SessionDeleted(TypedDict):
    """A session was deleted, or the caller cannot see it any longer. Connections that had joined it receive no further events from it."""

    type: Literal["session_deleted"]
    ref: NotRequired[Ref]
    """The `ref` of the message that this event answers. Absent if that message had none, and in announcements."""
    sessionId: SessionId
    """The deleted session."""


Role: TypeAlias = Literal[
    "owner",
    "admin",
    "billing_admin",
    "member",
    "viewer",
]
"""Role of a member in a tenant."""


class MemberUpdated(TypedDict):
    """A member was added or removed, or has a new role. If the permissions of a role change, its members receive this about themselves."""

    type: Literal["member_updated"]
    userId: UserId
    """The member."""
    role: Optional[Role]
    """The new role; null if the member was removed."""
    customRole: NotRequired[RoleName]
    """The new role if it is a custom role, as in `Member`."""


class ServerShutdown(TypedDict):
    """The gateway is shutting down and will close the connection with code 1001."""

    type: Literal["server_shutdown"]
    reason: str
    """Human-readable reason for the shutdown."""
    reconnectAfterMs: Count
    """Time to wait before reconnecting, in milliseconds."""


RoomAddress: TypeAlias = str
"""ID of a room, or `inbox:` and the ID of a member. An inbox holds the direct messages of a member: only its owner reads it, and all
members send events of any name to it without joining. It stores the last 100.
"""


class Error(TypedDict):
    """A message was rejected without effect, or an error occurred on the connection."""

    type: Literal["error"]
    ref: NotRequired[Ref]
    """The `ref` of the message that this event answers. Absent if that message had none, and in announcements."""
    code: ErrorCode
    """Machine-readable error code."""
    message: ErrorMessage
    messageType: NotRequired[str]
    """The `type` of the rejected message."""
    sessionId: NotRequired[SessionId]
    """Session that the error concerns."""
    roomId: NotRequired[RoomAddress]
    """Room that the error concerns. Without `messageType`, its events cannot be read, and the connection has left it."""
    retryAfterMs: NotRequired[Count]
    """Time to wait before retrying, in milliseconds."""
    details: NotRequired[list[ErrorDetail]]
    """The invalid fields of the message."""


ActivityStreamEvent: TypeAlias = Union[
    SessionActivity,
    ActivitySynced,
    SessionCreated,
    SessionUpdated,
    SessionArchived,
    SessionUnarchived,
    SessionDeleted,
    MemberUpdated,
    ServerShutdown,
    Error,
]
"""An event of the stream of all sessions' activity."""

AddressRange: TypeAlias = str
"""IP address, or a range in CIDR notation, for example `203.0.113.7`, `10.0.0.0/8` or `2001:db8::/32`."""


class AffectedFiles(TypedDict):
    """Files that a rewind affects in one way."""

    count: Count
    """Number of the files."""
    paths: list[WorkspacePath]
    """Their paths in alphabetical order, at most `rewindPreviewPaths`."""


class AgUiAnswer(TypedDict):
    """The answer to an interrupt."""

    interruptId: RequestId
    """The question or permission request."""
    status: Literal["resolved", "cancelled"]
    """`cancelled` dismisses the request, if it is still open."""
    payload: NotRequired[Optional[dict[str, Any]]]
    """The answer, as the `responseSchema` of the interrupt describes it."""


class PlanEntry(TypedDict):
    """A step of the agent's plan."""

    content: str
    """Description of the step."""
    priority: Literal["high", "medium", "low"]
    """Importance of the step."""
    status: Literal["pending", "in_progress", "completed"]
    """Progress of the step."""


class PlanUpdated(TypedDict):
    """The agent's plan changed."""

    type: Literal["plan.updated"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    turnId: TurnId
    entries: list[PlanEntry]
    """All steps of the plan. They replace the earlier plan."""


ClientTurnId: TypeAlias = str
"""Turn ID chosen by the client, to make a retry safe. A session runs at most one turn for each value."""


class FrontEndPrompt(TypedDict):
    """Origin and context of a prompt from an AG-UI front end."""

    messageId: NotRequired[str]
    """ID of the user's message, which stays the same when it is edited. Absent if the turn only delivers the late result of a tool."""
    runId: str
    """ID of the run that has sent it."""
    context: NotRequired[str]
    """Text that the agent has received after the prompt, up to its first 32,768 UTF-16 units."""


class TurnStarted(TypedDict):
    """The first event of a turn."""

    type: Literal["turn_started"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    turnId: TurnId
    clientTurnId: NotRequired[ClientTurnId]
    """The `clientTurnId` of the `run_turn` message, if it had one."""
    text: str
    """The prompt. Empty if the agent started the turn."""
    userId: UserId
    """User who started the turn; `system` if the agent started it."""
    startedBy: NotRequired[Literal["agent"]]
    """`agent` if the agent became active without a prompt. Absent if a user started the turn."""
    writtenBy: NotRequired[Literal["gateway"]]
    """`gateway` if the gateway has written the prompt on behalf of `userId`, such as the findings of a review or the prompt of an automation.
    Clients SHOULD NOT show it as that user's words.
    """
    attachments: NotRequired[list[Media]]
    """Files that were sent with the prompt."""
    frontEnd: NotRequired[FrontEndPrompt]
    """Present if the prompt comes from an AG-UI front end."""
    continues: NotRequired[TurnId]
    """The turn whose work this one continues after a pause. The gateway has then written or repeated the prompt."""
    pausedSince: NotRequired[UnixMillis]
    """Start of the pause for which the turn has waited, in Unix milliseconds. Absent if there was none."""
    earlierTerminalTurns: NotRequired[Count]
    """Number of turns directly before this one from the same run of the agent's terminal interface. Absent if there are none. The files
    between such turns are unknown, so a rewind removes all of them, and a fork copies all of them.
    """
    withdrawn: NotRequired[bool]
    """True if the turn was withdrawn from the queue. `turn_stopped` follows at once, and clients SHOULD show neither."""


class ModelUsage(TypedDict):
    """Tokens that a turn has used with one model."""

    model: str
    """Name of the model, as the agent reports it."""
    inputTokens: Count
    """Input tokens, including cached ones."""
    outputTokens: Count
    """Output tokens, including those of reasoning."""
    cachedInputTokens: NotRequired[Count]
    """Number of the input tokens that were read from a cache. Absent if the agent does not report it."""
    cacheWriteTokens: NotRequired[Count]
    """Number of the input tokens that the model provider wrote to its cache. Absent if the agent reports none."""
    credits: NotRequired[Decimal]
    """Credits that these tokens were charged. Absent if they were not charged by themselves."""
    unchargedCredits: NotRequired[Decimal]
    """Price of these tokens in a turn that is not charged. Absent if they have no price by themselves."""


class TurnUsage(TypedDict):
    """Usage of a turn as reported by the agent."""

    inputTokens: Count
    """Input tokens, including cached ones; 0 if the agent reported none."""
    outputTokens: Count
    """Output tokens, including those of the agent's reasoning; 0 if the agent reported none."""
    cachedInputTokens: NotRequired[Count]
    """Number of the input tokens that the model provider read from its cache. Absent if the agent does not report it."""
    cacheWriteTokens: NotRequired[Count]
    """Number of the input tokens that the model provider wrote to its cache. Absent if the agent reports none."""
    models: NotRequired[list[ModelUsage]]
    """Usage by model. Absent if the agent does not report it. May add up to more than the totals: some agents report the
    requests of their subagents only here.
    """
    cost: NotRequired[Cost]
    """Cost of the turn. Absent if the agent reported none."""
    meteredByProxy: NotRequired[bool]
    """True if the key proxy has counted the tokens in the provider's responses. False if it has counted only those of commands, in addition
    to the agent's report. Absent if the agent has reported all of them.
    """
    credits: NotRequired[Decimal]
    """Credits that the turn was charged. Absent if it is not charged."""
    unchargedCredits: NotRequired[Decimal]
    """Price of a turn that is not charged because the tenant was never granted credits. It counts against budgets and `maxCost`."""


class TurnStopped(TypedDict):
    """The turn was stopped by a user, or cut off by forking the session."""

    type: Literal["turn_stopped"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    turnId: TurnId
    partialText: str
    """Everything that the agent wrote before the turn was stopped. Truncated like `finalText` of `turn_complete`."""
    usage: TurnUsage
    userId: NotRequired[UserId]
    """User who stopped or withdrew the turn. Absent if nobody did, or if that is not known."""
    withdrawn: NotRequired[bool]
    """True if the turn was withdrawn from the queue before it could run."""
    untakenGuidance: NotRequired[Count]
    """Number of the turn's last `steered` events whose guidance the agent has not taken. Absent if there are none. The gateway sends that
    guidance as the next prompt, in the name of its author. It does not if a user or the gateway has stopped the turn. After a
    `turn_stopped` with `userId`, clients SHOULD return the text to its author.
    """


class Steered(TypedDict):
    """A user sent guidance to the agent during the turn."""

    type: Literal["steered"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    turnId: TurnId
    content: str
    """The guidance."""
    userId: UserId
    """User who sent the guidance."""


class QuestionAnswered(TypedDict):
    """A question was answered or dismissed."""

    type: Literal["question_answered"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    turnId: TurnId
    requestId: RequestId
    """The question."""
    answers: NotRequired[dict[str, Any]]
    """Answers by the names of the question's `fields`, or `{"optionId": …}` if an option was chosen. Absent if dismissed."""
    dismissed: bool
    """True if the question was declined, or ended without an answer."""
    userId: UserId
    """User who answered the question or stopped the turn; `system` if the question ended for another reason."""


class ApprovalResolved(TypedDict):
    """A permission request was granted or rejected."""

    type: Literal["approval_resolved"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    turnId: TurnId
    requestId: RequestId
    """The permission request."""
    optionId: NotRequired[OptionId]
    """The chosen option. Absent if the request was dismissed."""
    approved: bool
    """True if the permission was granted."""
    userId: UserId
    """User who decided or stopped the turn; `system` if the request ended for another reason."""
    byPolicy: NotRequired[bool]
    """True if the policy of the turn, for example that of an automation, has decided in the name of the user."""


Iteration: TypeAlias = int
"""Version number of a file. Starts at 1, and increases by 1 whenever a turn or a user has changed the file."""

FileMode: TypeAlias = Literal[
    "file",
    "executable",
    "link",
]
"""Type of a version of a file. Absent if the gateway has not recorded it; the version is then a regular file, executable or not.
- `file`: a regular file that is not executable.
- `executable`: a regular file that its owner may run.
- `link`: a symbolic link. The content of the version is its target, which is never followed.
"""


class FileBaseline(TypedDict):
    """Version of a file that no separate event has reported, because the file was placed in the workspace outside of a turn. Its number is
    one less than `iteration`, or `iteration` if the file was deleted.
    """

    size: Count
    """Size in bytes."""
    hash: ContentHash
    """SHA-256 hash of the content."""
    mode: NotRequired[FileMode]


class FileRestored(TypedDict):
    """A user restored a file to an earlier version, by itself or with the whole session. See `session_rewound`."""

    type: Literal["file_restored"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    path: WorkspacePath
    iteration: Iteration
    """Number of the new version, which has the content of the earlier one. For a deleted file, its last version."""
    size: Count
    """Size in bytes; 0 for a deleted file."""
    hash: ContentHash
    """SHA-256 hash of this version. For a deleted file, that of its last version."""
    mode: NotRequired[FileMode]
    """Type of this version. Absent for a deleted file."""
    change: Literal["created", "modified", "deleted"]
    """Kind of change. A file is deleted if it did not exist at that time."""
    baseline: NotRequired[FileBaseline]
    """Version before this change. Present if no event has reported it."""
    userId: UserId
    """User who restored the file."""


class SessionRewound(TypedDict):
    """A user rewound turns. The events after `afterSeq` and before this one no longer belong to the conversation, and `get_history` omits
    them. A `file_restored` follows for each file that has changed since.
    """

    type: Literal["session_rewound"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    fromTurnId: TurnId
    """First turn that was rewound."""
    afterSeq: Count
    """`seq` of the last event before that turn; 0 if there is none."""
    filesLeft: NotRequired[int]
    """Number of files that keep their content, because the earlier one is unknown or not stored. Absent if there are none."""
    pathsLeft: NotRequired[list[WorkspacePath]]
    """Paths of these files in alphabetical order, as far as they are known, and at most `rewindPaths`."""
    checkpoint: NotRequired[GitObjectId]
    """Checkpoint that the repository of the workspace is restored to. Absent if the turn had none. If git fails, `checkpoint.failed` follows."""
    userId: UserId
    """User who rewound the turns."""


ConversationSummary: TypeAlias = str
"""Summary of the earlier work that the agent of a new conversation receives."""


class ConversationStarted(TypedDict):
    """A user started a new conversation. The agent knows none of the turns before this event, which `get_history` still returns. A rewind of
    one of those turns continues its conversation, with the agent that the session has at the time of the rewind.
    """

    type: Literal["conversation.started"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    agentType: AgentType
    """Agent type of the session from this event on."""
    previousAgentType: NotRequired[AgentType]
    """Agent type of the session before this event. Absent if it is the same."""
    takesOver: NotRequired[Literal["usageLimit", "signIn", "credits"]]
    """Present if the agent takes over a paused session: the reason of the pause."""
    summary: NotRequired[ConversationSummary]
    """Summary that the agent receives. Absent if there is none."""
    userId: UserId
    """User who started the conversation."""


class SessionState(TypedDict):
    """The status of a session changed."""

    type: Literal["session_state"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    status: SessionStatus
    """The new status."""
    previous: SessionStatus
    """The status before the change."""
    reason: NotRequired[str]
    """Reason for the change: `gateway_restarted`, an error code, or another short identifier such as `idle`."""


Prompt: TypeAlias = str
"""Text that a user sends to an agent."""


class ChangedTurn(TypedDict):
    """New text of a queued turn."""

    turnId: TurnId
    text: Prompt
    """The new prompt."""


class QueueUpdated(TypedDict):
    """A user changed the text of a queued turn, moved it, or withdrew it."""

    type: Literal["queue.updated"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    order: list[TurnId]
    """IDs of the queued turns after the change, in the order in which they will run."""
    changed: NotRequired[ChangedTurn]
    """The turn whose text was changed. Absent if no text was changed."""
    withdrawn: NotRequired[TurnId]
    """The turn that was withdrawn. Absent if none was."""
    userId: UserId
    """User who made the change."""


class SessionMode(TypedDict):
    """A mode that an agent can work in."""

    modeId: str
    """ID of the mode."""
    name: str
    """Label of the mode."""
    description: NotRequired[str]
    """Explanation of the mode."""


class SessionModes(TypedDict):
    """The modes that an agent can work in, and the current one."""

    currentModeId: str
    """The `modeId` of the current mode."""
    available: list[SessionMode]
    """All modes of the agent."""


class SessionOptionChoice(TypedDict):
    """A value that an option can have."""

    value: str
    """Value to set the option to."""
    name: str
    """Label of the choice."""
    description: NotRequired[str]
    """Explanation of the choice."""
    group: NotRequired[str]
    """Group heading for this choice."""


class SessionOption(TypedDict):
    """A configurable option of an agent, for example its model."""

    optionId: str
    """ID of the option."""
    name: str
    """Label of the option."""
    description: NotRequired[str]
    """Explanation of the option."""
    category: NotRequired[str]
    """Purpose of the option: `mode`, `model`, `model_config`, `thought_level`, or a custom name that begins with `_`."""
    kind: Literal["select", "boolean"]
    """`select` for one of several `choices`, `boolean` for on or off."""
    value: Union[str, bool]
    """Current value: the `value` of a choice for a `select`, else a boolean."""
    choices: NotRequired[list[SessionOptionChoice]]
    """Possible values of a `select`."""


class AgentAccount(TypedDict):
    """Sign-in state of an agent, as the agent reports it. A provider may still reject the key of an agent that is signed in."""

    signedIn: bool
    """False if the agent has neither a key nor a sign-in."""
    method: NotRequired[str]
    """The agent's name for its kind of sign-in, for example `ChatGPT Plus` or `Anthropic API key`."""
    email: NotRequired[str]
    """Email address of the account."""
    organization: NotRequired[str]
    """Organization of the account."""


OptionValue: TypeAlias = str
"""Text value of an agent's option."""


class SettingValues(TypedDict):
    """Values for the mode and the options of an agent. `GET /api/v1/agents/{agentType}/settings` lists those on offer. A request with other
    fields here fails with `INVALID_MESSAGE`.

    A later change takes precedence over the values of the new session or its automation, these over the project's, and these over the
    catalogue's. A project's values apply only to sessions that are created afterwards, and not if they have another agent than the project
    names. A chosen value stays with the session after a restart, a rewind, a fork or an import.

    Changes by the agent count too, for example when it leaves its plan mode, and a rewind undoes those of the rewound turns. The first
    answer to a plan of Claude Code returns to the mode from before the plan mode, and so does an approval by a policy.

    If the agent does not accept a value, turns fail with `AGENT_FAILED` until the value is changed or reset. Not every model has every
    option, so the gateway skips a missing option that the agent had before, unless it is the mode. It also skips a missing option of the
    catalogue in a session with its own model.

    In development mode, the agent's own mode follows the user's `permissions.defaultMode` for Claude Code, and `~/.codex/config.toml` for
    Codex. If Codex has no mode for those permissions, it starts in the closest one that permits no more.
    """

    modeId: NotRequired[str]
    """ID of the mode."""
    options: NotRequired[dict[str, Union[OptionValue, bool]]]
    """Values of options by option ID, for example `model`."""


class SettingsUpdated(TypedDict):
    """The agent's modes, options or sign-in state changed. Always carries all of them. `set_mode` and `set_option` change them."""

    type: Literal["settings.updated"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    modes: Optional[SessionModes]
    """Available modes and the current one; null if the agent has no modes or has not reported any yet."""
    options: list[SessionOption]
    """All options with their current values."""
    account: NotRequired[AgentAccount]
    """Sign-in state. Absent if the agent reports none."""
    userId: NotRequired[UserId]
    """User who made the change. Absent if the agent made it, or if it is the default of a project."""
    chosen: NotRequired[SettingValues]
    """Values that were chosen with this event, also if the agent had them before. The log of a session that is created with settings begins
    with such an event, before the agent has reported any.
    """
    isReset: NotRequired[bool]
    """True if the user has discarded all values that were chosen before."""


class TextDelta(TypedDict):
    """A chunk of text written by the agent."""

    type: Literal["text_delta"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    turnId: TurnId
    text: str
    """Text to append to the agent's answer."""
    messageId: NotRequired[str]
    """Message that the text belongs to, if the agent identifies its messages. The text of each further message in a turn
    begins with a blank line, so that messages stay apart when texts are joined.
    """
    media: NotRequired[Media]
    """Media that the agent shows at this point. `text` describes it for clients that cannot display it."""


class TurnComplete(TypedDict):
    """The agent ended the turn.

    With an `emptyReason`, `diminuendo run` exits with 1, and automations, reviews, comparisons and calls of a turn fail with
    `OUTPUT_INVALID`.
    """

    type: Literal["turn_complete"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    turnId: TurnId
    finalText: str
    """Everything that the agent wrote in the turn. A note replaces its middle if it exceeds `eventBytes`; the `text_delta`
    events contain the complete text.
    """
    stopReason: Literal["end_turn", "max_tokens", "max_turn_requests", "refusal"]
    """Reason why the agent ended the turn.
    - `end_turn`: the agent finished.
    - `max_tokens`: the token limit was reached.
    - `max_turn_requests`: the limit of model requests in one turn was reached.
    - `refusal`: the agent declined to continue.
    """
    emptyReason: NotRequired[ErrorMessage]
    """Present if the agent ended the turn with `end_turn`, but the prompt led to no text, tool call, request or changed file, for example
    after an empty answer of the model, or because a hook rejected it. Includes the turn's last notice. Clients SHOULD show the turn as
    failed. Absent for slash commands, and for turns that the agent started.
    """
    usage: TurnUsage
    untakenGuidance: NotRequired[Count]
    """Number of the turn's last `steered` events whose guidance the agent has not taken. Absent if there are none. The gateway sends that
    guidance as the next prompt, in the name of its author. It does not if a user or the gateway has stopped the turn. After a
    `turn_stopped` with `userId`, clients SHOULD return the text to its author.
    """
    background: NotRequired[list[BackgroundWork]]
    """Work that is pending in the background. If present, the agent is not done, and another turn follows: the agent starts it when the work
    ends, or the gateway does after `backgroundWait` or when the agent exits. The first end of a turn without this field is the real end.
    """


class TurnError(TypedDict):
    """The turn failed."""

    type: Literal["turn_error"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    turnId: TurnId
    code: ErrorCode
    """Machine-readable error code."""
    message: ErrorMessage
    retryable: bool
    """True if the same turn may succeed when it is run again."""
    usage: NotRequired[TurnUsage]
    """Usage until the failure. It is charged like that of a completed turn. Absent if the agent has reported none, and the turn is then free.
    If that agent has a price and has called a tool, the turn costs `unreported` instead, unless the code is `GATEWAY_RESTARTED`.
    """
    pause: NotRequired[SessionPause]
    """Present if a usage limit has ended the turn, or if the session holds its queue because of the failure."""
    background: NotRequired[list[BackgroundWork]]
    """Present if the background work of an earlier prompt is still pending. The failure does not end that work, and another turn follows, as
    after a `turn_complete` with this field.
    """
    untakenGuidance: NotRequired[Count]
    """Number of the turn's last `steered` events whose guidance the agent has not taken. Absent if there are none. The gateway sends that
    guidance as the next prompt, in the name of its author. It does not if a user or the gateway has stopped the turn. After a
    `turn_stopped` with `userId`, clients SHOULD return the text to its author.
    """


class ThinkingStart(TypedDict):
    """The agent started reasoning. Reasoning without any text produces no events."""

    type: Literal["thinking.start"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    turnId: TurnId


class ThinkingProgress(TypedDict):
    """A chunk of the agent's reasoning text."""

    type: Literal["thinking.progress"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    turnId: TurnId
    text: str
    """Text to append to the reasoning."""


class ThinkingComplete(TypedDict):
    """The agent finished reasoning."""

    type: Literal["thinking.complete"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    turnId: TurnId
    text: str
    """The complete reasoning text since `thinking.start`."""


class ToolCallStart(TypedDict):
    """The agent announced a tool call. `tool_call` follows when the input is complete."""

    type: Literal["tool_call_start"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    turnId: TurnId
    toolCallId: ToolCallId
    toolName: str
    """Name of the tool."""
    title: NotRequired[str]
    """Human-readable title of the tool call."""
    kind: NotRequired[ToolKind]
    parentToolCallId: NotRequired[ToolCallId]
    """Tool call that started the sub-agent which makes this call. Absent for calls of the agent itself. If the sub-agent works in the
    background, that tool call may have ended, also in an earlier turn.
    """


class ToolCallDelta(TypedDict):
    """A chunk of a tool call's input, sent while the agent writes it."""

    type: Literal["tool_call_delta"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    turnId: TurnId
    toolCallId: ToolCallId
    delta: str
    """Text to append to the input."""


class ToolCall(TypedDict):
    """The agent called a tool."""

    type: Literal["tool_call"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    turnId: TurnId
    toolCallId: ToolCallId
    toolName: str
    """Name of the tool."""
    input: Any
    """Complete input of the tool."""
    locations: NotRequired[list[ToolLocation]]
    """Files that the tool call works on."""


class ToolCallUpdate(TypedDict):
    """Properties of a tool call changed before it ended. Each field that is present replaces the earlier value. If a tool
    call changes faster than clients can read, fewer updates are sent; the latest state always follows.
    """

    type: Literal["tool_call_update"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    turnId: TurnId
    toolCallId: ToolCallId
    title: NotRequired[str]
    """Human-readable title of the tool call."""
    kind: NotRequired[ToolKind]
    status: NotRequired[Literal["pending", "in_progress"]]
    """`pending` until the tool runs, then `in_progress`."""
    input: NotRequired[Any]
    """Input of the tool as known so far."""
    locations: NotRequired[list[ToolLocation]]
    """Files that the tool call works on."""
    content: NotRequired[list[ToolContent]]
    """Everything that the tool has produced for display so far."""
    output: NotRequired[Any]
    """Everything that the tool has returned so far."""
    allowedByRule: NotRequired[bool]
    """True if the gateway has allowed the tool call without a request, because a user chose earlier to always allow such calls."""


class ToolResult(TypedDict):
    """A tool call succeeded."""

    type: Literal["tool_result"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    turnId: TurnId
    toolCallId: ToolCallId
    output: Any
    """Value returned by the tool; null if it returned none."""
    content: NotRequired[list[ToolContent]]
    """Output of the tool for display."""
    durationMs: NotRequired[Count]
    """Duration of the tool call in milliseconds."""
    inBackground: NotRequired[bool]
    """True if the call has only started a command or sub-agent, which continues in the background."""


class ToolError(TypedDict):
    """A tool call failed, or the turn ended before it."""

    type: Literal["tool_error"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    turnId: TurnId
    toolCallId: ToolCallId
    message: str
    """Human-readable reason for the failure."""
    interrupted: NotRequired[bool]
    """True if the turn ended before the tool call. The outcome of the tool call is then unknown."""


class TerminalStream(TypedDict):
    """A chunk of terminal output."""

    type: Literal["terminal.stream"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    turnId: TurnId
    terminalId: str
    """ID of the terminal, unique within the session."""
    toolCallId: NotRequired[ToolCallId]
    """Tool call of this turn that started the terminal. Absent if there is none, or if the agent does not report it."""
    stream: Literal["stdout", "stderr"]
    """Output stream that the command wrote to."""
    data: str
    """Text to append to the output."""


class TerminalComplete(TypedDict):
    """The command of a terminal ended."""

    type: Literal["terminal.complete"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    turnId: TurnId
    terminalId: str
    """ID of the terminal, unique within the session."""
    toolCallId: NotRequired[ToolCallId]
    """Tool call of this turn that started the terminal, as in `terminal.stream`. Absent if the turn ended before the command."""
    exitCode: NotRequired[int]
    """Exit code of the command. Absent if a signal ended it, or if the turn ended first."""
    signal: NotRequired[str]
    """Name of the signal that ended the command, for example `SIGKILL`."""


class SandboxProvisioning(TypedDict):
    """A sandbox is being created for the agent."""

    type: Literal["sandbox.provisioning"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    turnId: NotRequired[TurnId]
    """Turn that needs the sandbox."""
    sandboxId: str
    """ID of the sandbox."""
    message: NotRequired[str]
    """Human-readable status message."""


class SandboxInit(TypedDict):
    """The sandbox is ready."""

    type: Literal["sandbox.init"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    turnId: NotRequired[TurnId]
    """Turn that needs the sandbox."""
    sandboxId: str
    """ID of the sandbox."""
    message: NotRequired[str]
    """Human-readable status message."""


class SandboxRemoved(TypedDict):
    """The sandbox was removed."""

    type: Literal["sandbox.removed"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    turnId: NotRequired[TurnId]
    """Turn during which the sandbox was removed."""
    sandboxId: str
    """ID of the sandbox."""
    message: NotRequired[str]
    """Human-readable status message."""


class AgentCommand(TypedDict):
    """A command that an agent understands. Send it as a prompt of the form `/name …`."""

    name: str
    """Name of the command, without the slash."""
    description: str
    """Explanation of the command."""
    hint: NotRequired[str]
    """Description of the text that the command expects after its name."""


class CommandsUpdated(TypedDict):
    """The commands that the agent understands changed."""

    type: Literal["commands.updated"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    commands: list[AgentCommand]
    """All commands that the agent understands. They replace the earlier ones."""


class ContextSize(TypedDict):
    """Size of the conversation that an agent's model reads, in tokens."""

    used: Count
    """Tokens in the context after the latest request to the model. Decreases when the agent compacts the conversation."""
    size: int
    """Tokens that the context can hold."""


class UsageUpdated(TypedDict):
    """Usage of the turn so far."""

    type: Literal["usage.updated"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    turnId: TurnId
    inputTokens: Count
    """Input tokens used so far, including cached ones."""
    outputTokens: Count
    """Output tokens used so far, including those of the agent's reasoning."""
    cachedInputTokens: NotRequired[Count]
    """Number of the input tokens that the model provider read from its cache. Absent if the agent does not report it."""
    cacheWriteTokens: NotRequired[Count]
    """Number of the input tokens that the model provider wrote to its cache. Absent if the agent reports none."""
    models: NotRequired[list[ModelUsage]]
    """Usage so far by model, as in `TurnUsage`. Absent if the agent does not report it."""
    cost: NotRequired[Cost]
    """Cost so far. Absent if the agent reports none."""
    context: NotRequired[ContextSize]
    """Current size of the agent's context. Absent if the agent does not report it."""
    meteredByProxy: NotRequired[bool]
    """True if the key proxy has counted the tokens in the provider's responses. False if it has counted only those of commands, in addition
    to the agent's report. Absent if the agent has reported all of them.
    """
    creditsReserved: NotRequired[Decimal]
    """Credits reserved for the turn. Absent if the turn is not charged."""
    creditsSpent: NotRequired[Decimal]
    """Credits spent so far. Absent if the turn is not charged."""
    unchargedCredits: NotRequired[Decimal]
    """Price so far of a turn that is not charged, as in `TurnUsage`."""


class FileChanged(TypedDict):
    """A file of the workspace was created, modified or deleted. Not reported are files in the tool folders `.git`,
    `node_modules`, `.venv`, `__pycache__` and `.cache`, and in folders that a `.gitignore` file excludes.
    `files_skipped` counts the files whose versions could not be stored. Files that were in the workspace before the first turn,
    for example those of a cloned repository, and files in a folder that is no longer excluded, are reported when a turn changes them.
    """

    type: Literal["file_changed"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    turnId: TurnId
    path: WorkspacePath
    iteration: Iteration
    """Version of the file. For a deleted file, its last version."""
    size: Count
    """Size in bytes; 0 for a deleted file."""
    hash: ContentHash
    """SHA-256 hash of this version. For a deleted file, that of its last version."""
    mode: NotRequired[FileMode]
    """Type of this version. Absent for a deleted file."""
    change: Literal["created", "modified", "deleted"]
    """Kind of change. A file is also modified if only its mode has changed."""
    baseline: NotRequired[FileBaseline]
    """Version before this change. Present if no event has reported it."""
    earlier: NotRequired[Literal["absent", "unknown"]]
    """State of a created file before the turn. Absent if the gateway has not recorded it.
    - `absent`: the file did not exist. A rewind deletes it.
    - `unknown`: the file may have existed without a version, for example in an ignored folder. A rewind keeps it.
    """
    formerPermissions: NotRequired[int]
    """Permission bits that the file had before the turn, such as 384 for `0600`. Present if not everybody could read it. A rewind restores
    them. Such a file is also modified if it has only become accessible to more users.
    """


class FileSaved(TypedDict):
    """A user saved a file of the workspace. The event belongs to no turn, but can occur during one."""

    type: Literal["file_saved"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    path: WorkspacePath
    iteration: Iteration
    """Number of the new version."""
    size: Count
    """Size in bytes."""
    hash: ContentHash
    """SHA-256 hash of this version."""
    mode: NotRequired[FileMode]
    """Type of this version."""
    change: Literal["created", "modified"]
    """Kind of change."""
    baseline: NotRequired[FileBaseline]
    """Version before this change. Present if no event has reported it."""
    userId: UserId
    """User who saved the file."""


SkippedReason: TypeAlias = Union[
    str,
    Literal["files"],
    Literal["bytes"],
    Literal["unreadable"],
    Literal["storage"],
    Literal["stopped"],
]
"""Reason why versions of files were not stored.
- `files`: the workspace has more than `workspaceFiles` files, or more than twice as many folders.
- `bytes`: the turn changed more than `turnVersionBytes`.
- `unreadable`: the gateway has no permission to read the files, or they are sparse files with more than 1 GiB of holes.
- `storage`: the versions could not be written, for example because the disk is full.
- `stopped`: the turn was stopped or the gateway shut down before all files were checked.
"""


class FilesSkipped(TypedDict):
    """The turn changed files whose versions could not be stored. The next turn stores them if it can."""

    type: Literal["files_skipped"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    turnId: TurnId
    count: int
    """Number of files, as far as they were counted."""
    reason: SkippedReason


class SkippedPath(TypedDict):
    """A path that a checkpoint does not contain."""

    path: WorkspacePath
    reason: Literal["size", "repository", "submodule"]
    """`size`: the file exceeds `checkpointFileBytes`, or is `unreadable`. `repository`: the folder is a separate repository, and no
    submodule. `submodule`: the folder is a submodule with uncommitted changes, and the checkpoint has only its commit.
    """
    unreadable: NotRequired[Literal[True]]
    """Present if the permissions of the file forbid reading it. Show this instead of `reason`."""


class CheckpointCreated(TypedDict):
    """The gateway has stored the state of the workspace's repository: HEAD, branch, index, and all files that git does not ignore. Only sent
    for workspaces that are git repositories.

    Taking a checkpoint adds nothing to the repository, and runs none of its hooks or filters. It includes an unfinished merge, whose
    prepared message becomes `Merge commit 'ID'` when it is restored. LFS content that the repository already has is not stored, but fetched
    again. Edits of files marked `assume-unchanged` or `skip-worktree` stay out of the changes and of commits, but a fork gets them.
    """

    type: Literal["checkpoint.created"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    turnId: NotRequired[TurnId]
    """Turn before or after which it was taken. Absent between turns."""
    moment: Literal["before_turn", "after_turn", "other"]
    """Occasion of the checkpoint. `other` is a new clone, a review, a commit or a rewind."""
    checkpoint: GitObjectId
    """ID of the checkpoint. Equal states have equal IDs."""
    tree: GitObjectId
    """Tree of the working files."""
    head: Optional[GitObjectId]
    """Commit that was checked out; null if the branch has no commit yet."""
    branch: NotRequired[str]
    """Branch that was checked out. Absent if HEAD was detached."""
    skipped: NotRequired[list[SkippedPath]]
    """Paths that it does not contain, at most `rewindPaths`. Absent if there are none."""
    changedPaths: NotRequired[list[str]]
    """Paths of the files that the running turn has changed since the previous checkpoint, up to `changedPathsBytes`. Absent if none is known."""


class CheckpointFailed(TypedDict):
    """A checkpoint could not be taken, or a rewind could not restore one. The turn is not affected. A rewind to this point restores the
    versions of files only. Also sent if a rewind has replaced a damaged repository.

    For example, a repository with SHA-256 or a reftable cannot have checkpoints. A damaged `.git` moves to `.git/damaged-TIME`, with its
    branches and its stash.
    """

    type: Literal["checkpoint.failed"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    turnId: NotRequired[TurnId]
    """Turn before or after which it was to be taken. Absent between turns."""
    message: ErrorMessage


class FilesLost(TypedDict):
    """The session has lost its worker, which may have had changes that were not stored yet, or its database. It continues with what was stored.
    File versions and checkpoints of the events between `afterSeq` and this one may be missing. No event is lost, unless there is `lostEvents`.
    A session also reports this if it was restored from a backup that lacks such changes.

    A worker stores changes before a turn ends, before it answers a request that changes files, and before it releases or archives the
    session. It also does so every 30 seconds during a turn, every 10 seconds while a terminal runs, and otherwise every minute. It never
    stores owners, extended attributes, git's locks, paths above 3,500 bytes, or files above 1 GiB that are 99 % holes. Hard links become
    copies.

    If the effect of a request was lost, such as a commit or a rewind, repeating its `Idempotency-Key` executes it again, and can fail.
    """

    type: Literal["files_lost"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    afterSeq: Count
    """The files include the effects of all events up to this one."""
    storedAt: NotRequired[UnixMillis]
    """The files include all changes before this time. Absent if nothing was stored."""
    lostEvents: NotRequired[Count]
    """Number of events after `afterSeq` that are lost, because the database of the session was missing or was replaced by an older copy. The
    log then has a new `epoch`, and the files may be missing, older or newer than the log.
    """


class FilesUnstored(TypedDict):
    """Changes to the session's files are only on the disk of its worker, because the bucket has failed or has not answered in time. Work
    continues, and the worker keeps trying. The event precedes the end of each turn, and the reply to each change, whose files are not stored.
    The warning lasts until `files_stored` or `files_lost`.

    The worker waits 10 seconds for the bucket before the first warning, and 2 seconds before further ones. It retries every 5 seconds.
    """

    type: Literal["files_unstored"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""


class FilesStored(TypedDict):
    """The bucket has the changes that `files_unstored` has warned of."""

    type: Literal["files_stored"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""


DiscardId: TypeAlias = str
"""ID of a discard, assigned by the gateway."""


class HunkRange(TypedDict):
    """Position of a hunk in the two versions of a file."""

    oldStart: Count
    """Number of its first line in the earlier file."""
    oldLines: Count
    """Number of its lines in the earlier file."""
    newStart: Count
    """Number of its first line in the new file."""
    newLines: Count
    """Number of its lines in the new file."""


class ChangesDiscarded(TypedDict):
    """A user has discarded changes of a file."""

    type: Literal["changes.discarded"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    discardId: DiscardId
    path: WorkspacePath
    """Path of the file in the review."""
    oldPath: NotRequired[WorkspacePath]
    """Path to which a renamed file has returned."""
    hunk: NotRequired[HunkRange]
    """Present if only this hunk was discarded."""
    landingId: NotRequired[LandingId]
    """Present if the repair of this landing was discarded, with its commits. `path` is then the first of its files."""
    before: GitObjectId
    """Checkpoint before the discard."""
    after: GitObjectId
    """Checkpoint after the discard."""
    userId: UserId
    """User who discarded the changes."""


class ChangesRestored(TypedDict):
    """A user has undone a discard."""

    type: Literal["changes.restored"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    discardId: DiscardId
    path: WorkspacePath
    """Path of the file, as in `changes.discarded`."""
    userId: UserId
    """User who undid the discard."""


class CommitCreated(TypedDict):
    """A user has committed files of the workspace."""

    type: Literal["commit.created"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    commit: GitObjectId
    subject: str
    """First line of the commit's message."""
    userId: UserId
    """User who made the commit."""
    doneBy: NotRequired[Literal["gateway"]]
    """`gateway` if the gateway has done it on behalf of `userId`, as in a landing or an automation."""


class BranchUpdated(TypedDict):
    """A user has updated the session's branch from another one, or has continued or aborted an unfinished operation of git."""

    type: Literal["branch.updated"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    commit: GitObjectId
    """Commit that is checked out afterwards."""
    how: Literal["merge", "rebase", "continue", "abort"]
    """Step that was taken."""
    branch: NotRequired[str]
    """The other branch, with the name of its remote if it has one. Absent for `continue` and `abort`."""
    hasConflicts: bool
    """Whether files have conflicts afterwards."""
    userId: UserId
    """User who made the update."""
    doneBy: NotRequired[Literal["gateway"]]
    """`gateway` if the gateway has done it on behalf of `userId`, as in a landing or an automation."""


class CommitDelivered(TypedDict):
    """A user has brought a commit into the repository's folder, or pushed it. A rewind does not undo that."""

    type: Literal["commit.delivered"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    commit: GitObjectId
    how: Literal["branch", "merge", "apply", "push"]
    """Way of the delivery; see `DeliveryKind`."""
    branch: NotRequired[str]
    """Branch that has the commit now. Absent for `apply`."""
    userId: UserId
    """User who delivered the commit."""
    doneBy: NotRequired[Literal["gateway"]]
    """`gateway` if the gateway has done it on behalf of `userId`, as in a landing or an automation."""


class PullRequestUpdated(TypedDict):
    """The session's pull request was created or found, or one of its fields has changed."""

    type: Literal["pull_request.updated"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    pullRequest: SessionPullRequest


ProcessId: TypeAlias = str
"""ID of a process that the gateway runs for a session."""


class ProcessStarted(TypedDict):
    """The gateway has started a command in the workspace."""

    type: Literal["process.started"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    processId: ProcessId
    purpose: Union[str, Literal["setup"]]
    """`setup` is the `setupCommand` of the session's repository. The first turn waits for it."""
    command: str
    """The command line."""


class ProcessOutput(TypedDict):
    """Output of a running command, without secrets."""

    type: Literal["process.output"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    processId: ProcessId
    data: str
    """Next part of the standard output and standard error."""


class ProcessExited(TypedDict):
    """A command of `process.started` has ended."""

    type: Literal["process.exited"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    processId: ProcessId
    exitCode: Optional[int]
    """Exit code; null if the command was killed or could not be started."""
    message: NotRequired[ErrorMessage]
    """Reason why there is no exit code."""


class ProgramFile(TypedDict):
    """A file of a repository by which an agent or git would start programs, skip questions or use another model."""

    path: str
    """Path within the repository."""
    lines: list[str]
    """Its settings or its lines, as plain text. For a pull request, those that it adds begin with `+`, and those that it removes with `-`."""
    isShortened: NotRequired[bool]
    """True if the file has more or longer lines than `lines` shows."""


class TrustRequest(TypedDict):
    """The parts of a repository that stay unused until somebody accepts them. To accept, update the repository with `acceptance`.

    Without consent, the first turn has an `agent.notice` with the code `LEFT_OUT`, whose `consent` is such a request. The gateway keeps the
    files out of the working tree with a sparse checkout.

    A pull request gets the settings of its base, or those of the default branch if the gateway cannot ask the server for the base. In a
    fork's pull request, `package.json` keeps the base's version if the base's hooks or MCP servers use npm, and likewise for `make` and
    `uv`. A symlink in the place of a folder of settings stays out even after the rest was accepted.
    """

    repositoryId: RepositoryId
    files: list[ProgramFile]
    """The most important files: settings first, then the scripts that they run."""
    moreFiles: Count
    """Number of further files."""
    commands: list[str]
    """Saved commands of the repository that would run the code of a fork's pull request without a sandbox."""
    acceptance: dict[str, Any]
    """Fields for the `PATCH` of the repository. Running agents use the accepted files from their next turn."""


class AgentNotice(TypedDict):
    """The agent reports something that is not part of its answer, for example a usage limit, a retry or a problem with its configuration.
    A notice from outside of a turn is sent in the next turn.
    """

    type: Literal["agent.notice"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    turnId: TurnId
    severity: Literal["info", "warning", "error"]
    """Importance of the notice. An `error` does not end the turn."""
    title: str
    """Summary in plain text."""
    description: NotRequired[str]
    """Details or advice in plain text."""
    code: NotRequired[str]
    """Kind of a notice that the gateway itself adds, for clients that act on it. `HOST_NOT_PERMITTED`: the session's sandbox has rejected a
    connection, and `description` explains how it can be permitted. A turn has one such notice for each of at most five hosts, and one
    without `host` for all further ones. `NOT_IN_SANDBOX`: a program may have failed because the sandbox lacks a variable or a service of
    the gateway's machine. `LEFT_OUT`: the agent works without files or commands of its repository, for lack of consent.
    """
    host: NotRequired[str]
    """The destination of a rejected connection, as `host:port`."""
    isGrantable: NotRequired[bool]
    """True if members could permit `host` when it was rejected. The host grants of the session say whether the caller can do so now."""
    consent: NotRequired[TrustRequest]
    """With `LEFT_OUT`: the parts that somebody can accept. Absent if there are none."""


class AgentRetrying(TypedDict):
    """The agent waits before it sends a request to its model again. The session stays `running`, and the turn can be steered and stopped.
    Sent before each wait. The turn fails if the endpoint has not answered the request within `modelRetryTime`.
    """

    type: Literal["agent.retrying"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    turnId: TurnId
    reason: Literal["overloaded", "rate_limited"]
    """Cause of the wait.
    - `overloaded`: the endpoint is overloaded or temporarily unavailable.
    - `rate_limited`: the agent's key has reached a rate limit.
    """
    retryAt: UnixMillis
    """Time at which the agent sends its request again, in Unix milliseconds."""
    message: NotRequired[ErrorMessage]
    """Explanation given by the endpoint. Absent if it gave none."""


WorkerLabel: TypeAlias = str
"""Property of a worker in a cluster, for example `gpu` or `zone=eu`."""


class AgentStarting(TypedDict):
    """The agent is still starting. Sent about once a second while the agent's program writes to its standard error, less
    often the longer the start takes, and occasionally while the program is silent.
    """

    type: Literal["agent.starting"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    turnId: NotRequired[TurnId]
    """Turn that waits for the agent. Absent if none does."""
    elapsedMs: Count
    """Time since the start began, in milliseconds."""
    output: NotRequired[ErrorMessage]
    """Newest lines that the program has written to its standard error since the last event of this type, without secrets
    and paths. Absent if it has written none. While the gateway installs the program, the progress of that.
    """
    isWaiting: NotRequired[bool]
    """True if the start has not begun, because the gateway runs its maximum number of agents, or because the session has no worker.
    `output` then says so. Another event of this type follows when the reason changes, and when the start begins.

    A waiting turn can be stopped, and its session is `activating`. Drains, restarts and the time limits of automations treat it as a
    running turn, but `startMs` begins after the wait. The gateway shares its agents by these rules:

    - Agent programs count towards the limit, also when they are tested or draft a text. Language models, agents on Podium, demo agents,
    sign-ins and terminals do not count.
    - The least recently used idle agent is stopped first, unless it has background work.
    - The tenant with the fewest working agents is next. Within a tenant, people come first, and among them the one with the fewest agents.
    - Comparisons, reviews and automations together get at most three quarters of the limit, and at least one agent.
    - Between two of its queued turns, a session gives way to a tenant that has no agent, or at least two fewer.
    - An agent that has waited 30 minutes for an answer, or has had only background work for that long, is stopped if another one needs its
    place. Its turn then fails. A comparison, review or automation never ends a person's turn.
    - If an agent calls another session on the same gateway, that turn runs beyond the limit once a result of the agent's tools has named
    its `turnId`. Such turns run one at a time, and so do the turns that they call. Deeper calls wait.
    - If no agent could start for an hour, the turns that have waited so long fail with `AGENT_UNAVAILABLE`.
    """
    workerLabels: NotRequired[list[WorkerLabel]]
    """Labels of the worker for which the turn waits, because the cluster has no such worker; empty if any would do. Absent if it waits for
    another agent to finish, or does not wait.
    """


class ContextRestored(TypedDict):
    """Reports whether a newly started agent knows the session's earlier conversation. Sent in the agent's first turn, before
    its output. Not sent if there is no earlier conversation.
    """

    type: Literal["context.restored"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    turnId: TurnId
    how: Literal["loaded", "retold", "lost"]
    """Source of the agent's knowledge about the conversation.
    - `loaded`: the agent has reopened its former session, including its own work there.
    - `retold`: the agent has a new session, and its prompt includes the newest messages of the conversation.
    - `lost`: the agent does not know the conversation.
    """
    messages: Count
    """Number of messages included in the prompt; 0 unless `how` is `retold`."""
    leftOut: NotRequired[Count]
    """Number of older messages that the agent did not receive because they exceed `retoldBytes`. Absent if `how` is
    `loaded`, or if the log could not be read.
    """
    reason: NotRequired[ErrorMessage]
    """Reason why the agent did not reopen its former session, or why the conversation is lost."""
    isIntended: NotRequired[bool]
    """True if `how` is `lost` because a user has asked for that: see `conversation.started`. Absent otherwise."""


class SubagentText(TypedDict):
    """A chunk of text written by a sub-agent. It is not part of the turn's answer: `finalText` and the history omit it."""

    type: Literal["subagent.text"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    turnId: TurnId
    parentToolCallId: ToolCallId
    """Tool call that started the sub-agent, as in `tool_call_start`."""
    kind: Literal["message", "thought"]
    """`message` for text that the sub-agent writes, `thought` for its reasoning."""
    text: str
    """Text to append to the sub-agent's message or reasoning."""


class SandboxLimitExceeded(TypedDict):
    """The programs of a session have exceeded a limit of its sandbox. The turn continues unless its agent was killed: it then fails with
    `AGENT_FAILED` or `AGENT_UNAVAILABLE` and this `message`, and the next turn starts the agent again.

    The whole sandbox is killed if temporary files are the cause, or at the fourth time within 10 seconds.
    """

    type: Literal["sandbox.limit_exceeded"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    turnId: NotRequired[TurnId]
    """The running turn. Absent if a program in the background has exceeded the limit between turns."""
    resource: Literal["processes", "memory", "disk"]
    """- `processes`: processes and threads.
    - `memory`: memory of the processes, and temporary files. The limit is lower while the sessions of a gateway use up its memory.
    - `disk`: the session has written to a disk whose free space is below the reserve.
    """
    limit: Count
    """Maximum number of processes and threads, maximum bytes of memory, or bytes that must stay free on the disk."""
    killed: Literal["program", "sandbox", "nothing"]
    """- `program`: one program was killed, with those that it had started.
    - `sandbox`: all programs were killed, including the agent, and the temporary files were deleted.
    - `nothing`: the program that wrote to the disk had already finished.
    """
    program: NotRequired[str]
    """Name that the killed program had given itself. Present if `killed` is `program`."""
    setting: str
    """Setting that changes the limit: a variable such as `SANDBOX_MEMORY`, or a field of the agent's entry such as `sandbox.memory`."""
    message: ErrorMessage
    """Explanation of all this for users."""


class McpServerFailed(TypedDict):
    """An MCP server did not start or connect, so the agent runs without its tools. Sent in the agent's first turn, before its output. Also sent
    later if the gateway cannot reconnect a server or renew its token. A model agent tries the server again in each turn, an agent program
    at its next start.
    """

    type: Literal["mcp_server.failed"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    turnId: TurnId
    name: str
    """Name of the server."""
    reason: ErrorMessage
    """Cause of the failure."""
    needsConnection: NotRequired[bool]
    """True if the session's creator has to connect the server by OAuth. Absent otherwise."""


ComparisonId: TypeAlias = str
"""ID of a comparison, assigned by the gateway."""

ComparisonState: TypeAlias = Literal[
    "running",
    "testing",
    "ready",
    "stopped",
    "kept",
]
"""State of a comparison.
- `running`: at least one attempt has not ended.
- `testing`: all attempts have ended, and test runs remain.
- `ready`: the results are complete.
- `stopped`: a user has stopped it.
- `kept`: a user has kept one attempt.
"""


class ComparisonUpdated(TypedDict):
    """A comparison that began in this session was started or has changed. Read the comparison for its results."""

    type: Literal["comparison.updated"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    comparisonId: ComparisonId
    state: ComparisonState


ReviewId: TypeAlias = str
"""ID of a review, assigned by the gateway."""


class ReviewUpdated(TypedDict):
    """A review of this session was started or has changed. Read the review for its findings."""

    type: Literal["review.updated"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    reviewId: ReviewId
    state: ReviewState


TestRunStatus: TypeAlias = Literal[
    "pending",
    "running",
    "passed",
    "failed",
    "incompatible",
    "timed_out",
    "error",
    "cancelled",
]
"""Status of a test run.
- `pending`, `running`: it has not ended.
- `passed`, `failed`: the result of the test command.
- `incompatible`: the tests fail only because they use names that this code does not have. This is not a verdict on the code.
- `timed_out`: the command exceeded the repository's `testTimeLimitMs`.
- `error`: the command could not run, for example because the set-up failed, or its failure did not repeat.
- `cancelled`: it was stopped, or one of its attempts did not complete.
"""


class TestsUpdated(TypedDict):
    """The test run of this session was started or has ended. Read it for its output."""

    type: Literal["tests.updated"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    status: TestRunStatus


class LandingUpdated(TypedDict):
    """A landing of this session was started or has changed."""

    type: Literal["landing.updated"]
    sessionId: SessionId
    seq: Seq
    ts: UnixMillis
    """Time of the event, in Unix milliseconds."""
    landing: LandingStatus


DurableEvent: TypeAlias = Union[
    QuestionRequested,
    PermissionRequested,
    PlanUpdated,
    TurnStarted,
    TurnStopped,
    Steered,
    QuestionAnswered,
    ApprovalResolved,
    FileRestored,
    SessionRewound,
    ConversationStarted,
    SessionState,
    QueueUpdated,
    SettingsUpdated,
    TextDelta,
    TurnComplete,
    TurnError,
    ThinkingStart,
    ThinkingProgress,
    ThinkingComplete,
    ToolCallStart,
    ToolCallDelta,
    ToolCall,
    ToolCallUpdate,
    ToolResult,
    ToolError,
    TerminalStream,
    TerminalComplete,
    SandboxProvisioning,
    SandboxInit,
    SandboxRemoved,
    CommandsUpdated,
    UsageUpdated,
    FileChanged,
    FileSaved,
    FilesSkipped,
    CheckpointCreated,
    CheckpointFailed,
    FilesLost,
    FilesUnstored,
    FilesStored,
    ChangesDiscarded,
    ChangesRestored,
    CommitCreated,
    BranchUpdated,
    CommitDelivered,
    PullRequestUpdated,
    ProcessStarted,
    ProcessOutput,
    ProcessExited,
    AgentNotice,
    AgentRetrying,
    AgentStarting,
    ContextRestored,
    SubagentText,
    SandboxLimitExceeded,
    McpServerFailed,
    ComparisonUpdated,
    ReviewUpdated,
    TestsUpdated,
    LandingUpdated,
]
"""Any event of a session's log."""


class AgUiCustom(TypedDict):
    """An event of the session for which AG-UI has no type."""

    type: Literal["CUSTOM"]
    """Type of the event."""
    name: str
    """Type of the event."""
    value: DurableEvent
    """The event."""


class AgUiRunStarted(TypedDict):
    """First event of a run."""

    type: Literal["RUN_STARTED"]
    """Type of the event."""
    threadId: str
    """Name that the client gives to the conversation. It selects the session, unless the path has one."""
    runId: str
    """Name that the client gives to the run."""
    protocolVersion: str
    """Version of AG-UI."""
    metadata: NotRequired[dict[str, str]]
    """Has the `sessionId`. Absent if the thread has no session yet."""


class AgUiInterrupt(TypedDict):
    """A question or permission request that ends a run."""

    id: RequestId
    """The `interruptId` of its answer."""
    reason: Literal["input_required", "tool_call", "confirmation"]
    """`input_required` for a question; otherwise a permission request, with or without a tool call."""
    message: str
    """The question, or the title of the request."""
    toolCallId: NotRequired[str]
    """Tool call that needs the permission."""
    responseSchema: dict[str, Any]
    """JSON Schema of the answer's `payload`."""
    metadata: dict[str, Any]
    """Has the event of the session as `request`, with its options and previews."""


class AgUiOutcome(TypedDict):
    """Reason why an AG-UI run has ended."""

    type: Literal["success", "interrupt", "cancelled"]
    """`cancelled` if the turn was stopped."""
    interrupts: NotRequired[list[AgUiInterrupt]]
    """With `interrupt`: the requests to answer in `resume`."""
    pendingToolCallIds: NotRequired[list[str]]
    """With `success`: calls of front-end tools whose results the turn waits for."""


class AgUiUsage(TypedDict):
    """Tokens of a turn."""

    inputTokens: Count
    """Input tokens, including cached ones; 0 if the agent reported none."""
    outputTokens: Count
    """Output tokens, including those of the agent's reasoning; 0 if the agent reported none."""


class AgUiRunFinished(TypedDict):
    """Last event of a run whose turn has completed, was stopped, or waits for the client."""

    type: Literal["RUN_FINISHED"]
    """Type of the event."""
    threadId: str
    """Name that the client gives to the conversation. It selects the session, unless the path has one."""
    runId: str
    """Name that the client gives to the run."""
    outcome: AgUiOutcome
    """Reason why the run has ended."""
    result: NotRequired[dict[str, str]]
    """Has `turnId` and `stopReason` if the turn has completed."""
    usage: NotRequired[list[AgUiUsage]]
    """Tokens of the turn, if it has ended."""


class AgUiRunError(TypedDict):
    """Last event of a run whose turn has failed, or whose stream cannot continue."""

    type: Literal["RUN_ERROR"]
    """Type of the event."""
    code: ErrorCode
    message: str
    """Explanation for people."""
    usage: NotRequired[list[AgUiUsage]]
    """Tokens of the turn, if it has ended."""


class AgUiMessage(TypedDict):
    """A message of an AG-UI thread."""

    id: str
    """ID of the message. A prompt with a known ID and other content is an edit."""
    role: str
    """Author of the message, such as `user` or `assistant`."""
    content: NotRequired[Optional[Union[str, list[Any], dict[str, Any]]]]
    """Content of the message. That of a prompt is a text, or a list of parts: text, images, audio, video and documents."""
    toolCalls: NotRequired[Optional[list[Any]]]
    """Tool calls of a message of the `assistant`."""
    toolCallId: NotRequired[Optional[str]]
    """Call that a message of the role `tool` answers."""
    error: NotRequired[Optional[str]]
    """Reason why that call has failed in the front end."""
    metadata: NotRequired[Any]
    """Has `failed: true` if that call has failed in the session."""


class AgUiMessagesSnapshot(TypedDict):
    """The conversation, which replaces the client's messages."""

    type: Literal["MESSAGES_SNAPSHOT"]
    """Type of the event."""
    messages: list[AgUiMessage]
    """The newest messages, oldest first."""


class AgUiTextMessageStart(TypedDict):
    """Start of a message."""

    type: Literal["TEXT_MESSAGE_START"]
    """Type of the event."""
    messageId: str
    """ID of the message."""
    role: Literal["user", "assistant"]
    """Author of the message."""


class AgUiTextMessageContent(TypedDict):
    """A piece of a message."""

    type: Literal["TEXT_MESSAGE_CONTENT"]
    """Type of the event."""
    messageId: str
    """ID of the message."""
    delta: str
    """Text to append."""


class AgUiTextMessageEnd(TypedDict):
    """End of a message."""

    type: Literal["TEXT_MESSAGE_END"]
    """Type of the event."""
    messageId: str
    """ID of the message."""


class AgUiReasoningStart(TypedDict):
    """Start of the agent's reasoning."""

    type: Literal["REASONING_START"]
    """Type of the event."""
    messageId: str
    """ID of the message."""


class AgUiReasoningMessageStart(TypedDict):
    """Start of the message with the reasoning."""

    type: Literal["REASONING_MESSAGE_START"]
    """Type of the event."""
    messageId: str
    """ID of the message."""
    role: Literal["reasoning"]
    """Kind of the message."""


class AgUiReasoningMessageContent(TypedDict):
    """A piece of the reasoning."""

    type: Literal["REASONING_MESSAGE_CONTENT"]
    """Type of the event."""
    messageId: str
    """ID of the message."""
    delta: str
    """Text to append."""


class AgUiReasoningMessageEnd(TypedDict):
    """End of the message with the reasoning."""

    type: Literal["REASONING_MESSAGE_END"]
    """Type of the event."""
    messageId: str
    """ID of the message."""


class AgUiReasoningEnd(TypedDict):
    """End of the agent's reasoning."""

    type: Literal["REASONING_END"]
    """Type of the event."""
    messageId: str
    """ID of the message."""


class AgUiToolCallStart(TypedDict):
    """Start of a tool call."""

    type: Literal["TOOL_CALL_START"]
    """Type of the event."""
    toolCallId: str
    """ID of the tool call, unique in the thread."""
    toolCallName: str
    """Name of the tool."""
    parentMessageId: str
    """ID of the message that holds the call."""


class AgUiToolCallArgs(TypedDict):
    """Input of a tool call."""

    type: Literal["TOOL_CALL_ARGS"]
    """Type of the event."""
    toolCallId: str
    """ID of the tool call, unique in the thread."""
    delta: str
    """The whole input, as JSON."""


class AgUiToolCallEnd(TypedDict):
    """End of the input of a tool call."""

    type: Literal["TOOL_CALL_END"]
    """Type of the event."""
    toolCallId: str
    """ID of the tool call, unique in the thread."""


class AgUiToolCallResult(TypedDict):
    """Result of a tool call."""

    type: Literal["TOOL_CALL_RESULT"]
    """Type of the event."""
    messageId: str
    """ID of the message."""
    toolCallId: str
    """ID of the tool call, unique in the thread."""
    role: Literal["tool"]
    """Kind of the message."""
    content: str
    """Output of the tool, or its error."""
    metadata: NotRequired[dict[str, Any]]
    """Has `failed: true` if the tool has failed."""


AgUiEvent: TypeAlias = Union[
    AgUiRunStarted,
    AgUiRunFinished,
    AgUiRunError,
    AgUiMessagesSnapshot,
    AgUiTextMessageStart,
    AgUiTextMessageContent,
    AgUiTextMessageEnd,
    AgUiReasoningStart,
    AgUiReasoningMessageStart,
    AgUiReasoningMessageContent,
    AgUiReasoningMessageEnd,
    AgUiReasoningEnd,
    AgUiToolCallStart,
    AgUiToolCallArgs,
    AgUiToolCallEnd,
    AgUiToolCallResult,
    AgUiCustom,
]
"""An event of an AG-UI run."""


class AgUiOptions(TypedDict):
    """Options of an AG-UI run."""

    whenBusy: NotRequired[Literal["reject", "queue", "interrupt"]]
    """Behaviour if another turn is running or queued, as in `NewTurn`. By default `reject`, and `queue` for a run with `resume`."""
    whenDisconnected: NotRequired[Literal["continue", "stop"]]
    """Effect on the caller's turn if the client closes the stream, as a stop button does. By default `continue`."""
    replacesMessageId: NotRequired[str]
    """ID of a prompt that the last message replaces. Its turn and all later ones are rewound. The message's own ID regenerates the answer."""
    confirmRewind: NotRequired[bool]
    """Confirms an edit or regeneration that undoes work in the workspace, or prompts from elsewhere. Otherwise it fails with `CONFLICT`."""


class AgUiRun(TypedDict):
    """Request body for a run: the `RunAgentInput` of AG-UI."""

    threadId: str
    """Name that the client gives to the conversation. It selects the session, unless the path has one."""
    runId: str
    """Name that the client gives to the run."""
    messages: list[AgUiMessage]
    """Messages that the client has. The last one is the prompt, if it is a new or edited one of the user."""
    resume: NotRequired[list[AgUiAnswer]]
    """Answers to the interrupts of the previous run."""
    tools: NotRequired[list[Any]]
    """Tools of the front end, each with `name`, `description` and a JSON Schema as `parameters`. Only model agents can call them."""
    context: NotRequired[list[Any]]
    """Information about the page, as entries with `description` and `value`. The agent receives it after the prompt."""
    state: NotRequired[Optional[dict[str, Any]]]
    """State of the application, which the agent receives after the prompt. It cannot change it."""
    forwardedProps: NotRequired[AgUiOptions]
    """Options of the run."""


class AgUiRunIds(TypedDict):
    """Names of an AG-UI run. Its first and last event repeat them."""

    threadId: str
    """Name that the client gives to the conversation. It selects the session, unless the path has one."""
    runId: str
    """Name that the client gives to the run."""


AgentKind: TypeAlias = Union[
    str,
    Literal["demo"],
    Literal["acp"],
    Literal["ensemble"],
    Literal["podium"],
]
"""Runtime of an agent: `demo` for demonstrations, `acp` for programs that speak the Agent Client Protocol, `ensemble` for
language models, `podium` for agents on Podium. Later versions may add others.
"""


class TokenPricing(TypedDict):
    """Price of tokens in credits."""

    inputTokens: NotRequired[Decimal]
    """Credits for 1,000 input tokens."""
    cachedInputTokens: NotRequired[Decimal]
    """Credits for 1,000 input tokens that the model provider read from its cache. By default the same as for other input tokens."""
    cacheWriteTokens: NotRequired[Decimal]
    """Credits for 1,000 input tokens that the model provider wrote to its cache. By default the same as for other input tokens."""
    outputTokens: NotRequired[Decimal]
    """Credits for 1,000 output tokens."""


class AgentModel(TypedDict):
    """A language model that an agent offers."""

    model: str
    """Name of the model, and value of the session's option `model`."""
    title: str
    """Display name."""
    pricing: NotRequired[TokenPricing]
    """Price of the model's tokens. Absent if the agent's turns are free."""


class AgentPricing(TypedDict):
    """Price of an agent's turns in credits. Tenants that were never granted credits are not charged, but their limits apply."""

    reserve: Decimal
    """Credits to reserve before a turn starts, at least the cost of one request to the model. The turn fails with `INSUFFICIENT_CREDITS` if
    the balance is lower. A running turn reserves as much again whenever it has used 80 %.
    """
    turn: NotRequired[Decimal]
    """Credits for each turn."""
    inputTokens: NotRequired[Decimal]
    """Credits for 1,000 input tokens."""
    cachedInputTokens: NotRequired[Decimal]
    """Credits for 1,000 input tokens that the model provider read from its cache. By default the same as for other input tokens."""
    cacheWriteTokens: NotRequired[Decimal]
    """Credits for 1,000 input tokens that the model provider wrote to its cache. By default the same as for other input tokens."""
    outputTokens: NotRequired[Decimal]
    """Credits for 1,000 output tokens."""
    models: NotRequired[dict[str, TokenPricing]]
    """Prices of certain models, for agents that report the tokens of each model. The keys are names of models or their prefixes; the
    longest that matches is used. Tokens of other models have the agent's price.
    """
    cost: NotRequired[dict[str, Decimal]]
    """Credits for a cost of 1 that the agent reports, by currency, for example `USD`. If it applies, tokens are not charged."""
    unreported: NotRequired[Decimal]
    """Credits for a turn about whose usage the agent reports nothing. Defaults to `reserve`."""


SandboxState: TypeAlias = Union[
    str,
    Literal["active"],
    Literal["off"],
    Literal["unavailable"],
    Literal["exempt"],
]
"""State of an agent's sandboxes: `active` if its sessions have one, `off` if the gateway uses none, `unavailable` if the gateway's machine
cannot start one, `exempt` if the agent's entry runs without one. Later versions may add others.
"""

SandboxExceptionKind: TypeAlias = Union[
    str,
    Literal["network"],
    Literal["agent_folder"],
    Literal["exempt_agent"],
    Literal["unknown_gateway"],
]
"""Kind of an exception: `network` for the machine's network, `agent_folder` for a folder that the agent's entry names in place of a home
folder, `exempt_agent` for another agent that runs without a sandbox,
`unknown_gateway` for a gateway of the cluster that has not reported its state. Later versions may add others.
"""


class SandboxException(TypedDict):
    """A reason why sessions with a sandbox are not fully isolated."""

    kind: SandboxExceptionKind
    cause: str
    """Description of the exception and its reason."""
    remedy: str
    """Steps by which the operator ends the exception."""


class AgentSandbox(TypedDict):
    """Isolation of an agent's sessions. In a cluster, it has the least isolated state and the exceptions of all gateways."""

    state: SandboxState
    blocksPrograms: NotRequired[bool]
    """Whether the agent's programs fail to start, instead of running without a sandbox. Present if `state` is `unavailable` outside of
    development mode.
    """
    cause: NotRequired[str]
    """Reason why sessions have no sandbox. Absent if they have one, and if sandboxes are off in development mode."""
    remedy: NotRequired[str]
    """Steps by which the operator gives sessions a sandbox. Present together with `cause`."""
    exceptions: list[SandboxException]
    """Exceptions of the sandboxes. Empty unless `state` is `active`."""


WorkerLabels: TypeAlias = list[WorkerLabel]
"""Labels that a worker of a cluster must all have to run a session. A gateway without a cluster must have them itself. Otherwise it fails
with `AGENT_UNAVAILABLE`.

A new session goes to a worker that has the labels, a free slot and room on its disk. The gateway that was asked comes first, then the
least loaded one, and of those the one with the fewest labels. Forks, attempts and reviewers begin beside their original if they can, and
their tests run on any worker with the labels. Once its agent has run, a session waits for a slot of that worker. Before that, it moves
to any worker that gets a free slot. Changed labels count from the next start of the agent.

While no worker fits, a session can be created, read, renamed, archived, deleted and given turns, which wait. Requests for files, git,
terminals, previews or forks fail with `OWNER_UNAVAILABLE`. Imports, comparisons and reviews wait too, and tests and sign-ins of agents
fail with `AGENT_UNAVAILABLE`.
"""

AgentModelName: TypeAlias = str
"""Name of a language model, as its endpoint knows it."""

ReasoningEffort: TypeAlias = Literal[
    "none",
    "minimal",
    "low",
    "medium",
    "high",
    "xhigh",
    "max",
]
"""Amount of reasoning that a model does before it answers."""


class ModelChoice(TypedDict):
    """A model that the sessions of an agent can choose. It inherits `contextTokens`, `outputTokens` and `reasoningEffort` from the entry.

    A change of the option `model` applies from the next turn. The option `reasoning_effort` has the efforts of the chosen model. The gateway
    knows them for the models of Anthropic, OpenAI and Google, and asks llama.cpp. Other models have the option only if their entry sets
    `reasoningEffort`.
    """

    model: AgentModelName
    """Name of the model, as the endpoint knows it."""
    deployment: NotRequired[str]
    """Name of the model's deployment, for `azure` only. Defaults to the name of the model."""
    contextTokens: NotRequired[int]
    """Maximum number of tokens that the model can process in one request. For `llama.cpp` and `ollama`, the context size of the server is
    the default and the maximum. Otherwise defaults to `modelContext`.
    """
    outputTokens: NotRequired[int]
    """Maximum number of tokens in one answer of the model. Defaults to `modelOutput` for `anthropic`, else to the limit of the
    endpoint.
    """
    reasoningEffort: NotRequired[ReasoningEffort]
    """Reasoning effort of sessions that choose none. Defaults to that of the provider. An effort that the model lacks is rejected."""
    title: NotRequired[str]
    """Display name. Defaults to the name of the model."""


CredentialName: TypeAlias = str
"""Name of a credential, and of the environment variable by which agents receive it."""

AgentValue: TypeAlias = str
"""An argument, or the value of a variable or key, of an agent that a tenant adds."""

AgentTitle: TypeAlias = str
"""Display name of an agent."""


class AgentDefinition(TypedDict):
    """An agent that a tenant adds: a language model (`model`), a listed program (`programId`), or another program (`command`). It has exactly
    one of these fields. The fields have the meaning that they have in `AGENTS_FILE`, but never refer to variables of the gateway.

    The agent receives only the tenant's credentials. It gets no sign-in, no personal credential, and no settings from the gateway's home.
    `diminuendo` adds the settings of its user, and without a sandbox also their variables. In development mode, the model may be on
    loopback. In production, use a program in `PATH`, because paths in `command` and `args` add nothing to the sandbox.

    The default agent is the one that the tenant marked last. Without one, it is the catalogue's marked entry or first model agent, else an
    agent of the tenant, else the first entry that is no demonstration. Development mode prefers `coding-agent` to that last entry.
    """

    api: NotRequired[Literal["ensemble", "openai", "openai-responses", "anthropic", "gemini", "azure", "openrouter", "ollama", "llama.cpp"]]
    """Provider or protocol of the model's endpoint. Required with `model`."""
    url: NotRequired[str]
    """Base URL of the model's endpoint. Defaults to the provider's own address. Its host must be public, or in a network of
    `INTEGRATION_NETWORKS`.
    """
    model: NotRequired[AgentModelName]
    """Name of the model, as the endpoint knows it."""
    deployment: NotRequired[str]
    """Name of the model's deployment, for `azure` only."""
    contextTokens: NotRequired[int]
    """Maximum number of tokens that the model can process in one request."""
    outputTokens: NotRequired[int]
    """Maximum number of tokens in one answer of the model."""
    reasoningEffort: NotRequired[ReasoningEffort]
    """Reasoning effort of sessions that choose none."""
    models: NotRequired[list[ModelChoice]]
    """Models that a session can choose instead of `model`."""
    apiKey: NotRequired[CredentialName]
    """Name of the tenant's credential with the key of the model's endpoint. Without it no key is sent."""
    secretHeaders: NotRequired[dict[str, CredentialName]]
    """Further HTTP headers of each request to the model. Each names a credential of the tenant."""
    tools: NotRequired[list[Literal["files", "run", "mcp"]]]
    """Tools of a model. Defaults to all of them. Without a sandbox, only `files` is available outside of development mode."""
    instructions: NotRequired[str]
    """Instructions for the model, in addition to those of the gateway."""
    programId: NotRequired[str]
    """ID of a program that the gateway lists."""
    command: NotRequired[str]
    """Program that speaks the Agent Client Protocol: a path, or a name to look up in `PATH`."""
    args: NotRequired[list[AgentValue]]
    """Command-line arguments. Only with `command`."""
    authMethod: NotRequired[str]
    """ID of the authentication method to use if the agent requires authentication. Only with `command`."""
    env: NotRequired[dict[str, AgentValue]]
    """Environment variables of a program. They are not encrypted: use `credentials` for secrets."""
    credentials: NotRequired[list[CredentialName]]
    """Names of the tenant's credentials that the agent receives as environment variables."""
    title: NotRequired[AgentTitle]
    """Display name. Defaults to the name of a listed program, else to the agent type."""
    description: NotRequired[str]
    """Description shown to users."""
    defaultSettings: NotRequired[SettingValues]
    """Mode, model and other options of sessions for which neither a user nor a project has chosen them."""
    workerLabels: NotRequired[WorkerLabels]
    default: NotRequired[bool]
    """Whether this is the tenant's default agent. If several are marked, the one that was written last is used."""


class AgentSettings(TypedDict):
    """Modes, options and commands of a session's agent, as it last reported them."""

    modes: Optional[SessionModes]
    """Available modes and the current one; null if the agent has no modes or has not reported any yet."""
    options: list[SessionOption]
    """All options with their current values."""
    commands: list[AgentCommand]
    """All commands that the agent understands."""
    account: NotRequired[AgentAccount]
    """Sign-in state. Absent if the agent reports none."""


class UsageLimit(TypedDict):
    """Use of one limit of a subscription.

    Any agent can report limits by `quota/status_update`. Claude Code may report a share only when it is near the limit. The gateway keeps
    limits by sign-in, and tenants never share them. Those of a personal key or sign-in apply to its member only. The limit of a single model
    pauses only the session that reaches it. The gateway forgets a limit when a turn succeeds, or when the key or sign-in is replaced.
    """

    name: LimitName
    usedPercent: NotRequired[int]
    """Absent if the agent does not report it."""
    resetsAt: NotRequired[Instant]
    """Absent if the agent does not report it."""


class LimitChoice(TypedDict):
    """A member's standing choice for the case that a usage limit of an agent pauses one of their turns.

    After a `switch`, the session keeps the other agent. It waits instead if that agent is at its own limit, or cannot take over. The choice
    also applies to a review's fixes in the member's own session.
    """

    action: Literal["wait", "ask", "switch"]
    """`wait`: continue when the limit resets. `ask`: continue only on request. `switch`: let another agent take over."""
    to: NotRequired[AgentType]
    """The agent that takes over. Required with `switch`, and not permitted otherwise."""


class Agent(TypedDict):
    """An agent that sessions can be created with."""

    agentType: AgentType
    title: str
    """Display name."""
    description: str
    """Description for users; empty if there is none."""
    runtime: Literal["demo", "acp"]
    """`demo` for demonstration agents that are built into the gateway, `acp` for all others."""
    kind: AgentKind
    """Runtime of the agent's catalogue entry, for example `acp` or `ensemble`."""
    isDefault: bool
    """True for the agent that clients propose for new sessions."""
    model: NotRequired[str]
    """Name of the language model. Absent if the agent chooses it by itself."""
    models: NotRequired[list[AgentModel]]
    """Language models that a session can use, `model` first. Absent if the agent chooses its model by itself."""
    modeId: NotRequired[str]
    """Mode that the agent's entry sets for new sessions. Absent if the agent chooses it by itself."""
    pricing: NotRequired[AgentPricing]
    """Price of the agent's turns: that of the operator, else that of the tenant's budget. Absent if they cost no credits."""
    sandbox: NotRequired[AgentSandbox]
    """Isolation of the agent's sessions. Absent if the agent starts no programs on the gateway's machine."""
    meteredByProxy: NotRequired[bool]
    """Whether the key proxy holds the key of the agent's model and counts its tokens. False if the agent uses a sign-in or runs without a
    sandbox: usage is then what it reports. Present only for agents of the kind `acp`.
    """
    personalCredentials: NotRequired[list[str]]
    """Names of the personal credentials that the agent uses if a member stores them. Absent if there are none."""
    workerLabels: NotRequired[WorkerLabels]
    problem: NotRequired[str]
    """Requirement that the agent lacks for the caller, for example a key. Absent if nothing is known to be missing."""
    editable: NotRequired[bool]
    """True if the tenant has added the agent, and can replace or delete it. False for built-in agents and those of the operator."""
    definition: NotRequired[AgentDefinition]
    """Definition of an editable agent. Present only for callers with the permission `credential:manage`."""
    settings: NotRequired[AgentSettings]
    """Modes and options of a new session. Present only if the agent has reported them to this gateway in the last ten minutes."""
    limits: NotRequired[list[UsageLimit]]
    """Limits of the subscription that the agent uses for the caller, as last reported in a session of the tenant. Absent if none is known."""
    limitChoice: NotRequired[LimitChoice]
    """The caller's standing choice for a usage limit of this agent. Absent if their sessions wait, which is the default."""


class AgentCheck(TypedDict):
    """Result of testing an agent."""

    ready: bool
    """True if the agent answered."""
    code: NotRequired[ErrorCode]
    """Error code of the failure. Absent if the agent answered."""
    message: NotRequired[str]
    """Cause of the failure, and what to do. Absent if the agent answered. May quote an agent's program, without secrets. For a language
    model it never quotes the answer of the endpoint.
    """
    account: NotRequired[AgentAccount]
    """Sign-in state. Absent if the agent reports none."""
    durationMs: Count
    """Duration of the test in milliseconds."""


class AgentPage(TypedDict):
    """A page of the agent catalogue, sorted by agent type."""

    items: list[Agent]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


ProgramVersion: TypeAlias = str
"""Exact version of an agent program's package, for example `1.2.3`."""


class ProgramInstallation(TypedDict):
    """An installation of an agent program by the gateway."""

    version: ProgramVersion
    """Version of the program's package."""
    state: Literal["running", "complete", "failed"]
    """After `failed`, agents start the same version as before."""
    message: ErrorMessage
    """Progress, result or reason of the failure, for people."""
    startedAt: Instant
    """Time at which the installation began."""


class AgentProgram(TypedDict):
    """An agent program that is tested with the gateway.

    The gateway installs the program once, with the npm settings and the proxy of its own user. Afterwards the program starts offline. When a
    release of the gateway tests a newer version, that one is installed in the background. A replaced version is removed a week after its
    last start. While an installation fails in production, `npx` runs the entry as it is written.

    A program is instead installed once for each tenant if its entry names a version or sets `npm_config_registry` in `env`. That also holds
    with a `SANDBOX_COMMAND`, where the entry's version applies until an operator chooses one.

    The adapters include the Claude Code and Codex that they are tested with. To run another one, set `CLAUDE_CODE_EXECUTABLE` or
    `CODEX_PATH` to its path, either in the entry's `env` or before `diminuendo` starts the gateway.

    If agents can run the user's own `claude`, the gateway installs only the adapter, which takes 25 MiB in place of about 370. It installs
    the complete package in these cases:

    - That `claude` is missing or older than 2.1.328, or the agent fails to start with it. The turn waits for the installation. If `claude`
    hangs, the turn fails, and the next one installs the package.
    - The agent runs in a sandbox.
    - An operator chooses a version of the adapter other than the tested one.
    - `CLAUDE_CODE_EXECUTABLE` is set to an empty value.

    From then on, all agents run the complete package. To return to your own `claude`, delete `programs/claude-code` in the data folder.
    """

    id: str
    """Identifies the program, for example `claude-code`."""
    name: str
    """Display name."""
    version: str
    """Tested version of the package that the gateway installs if the machine has no command for the Agent Client Protocol."""
    credentials: list[CredentialName]
    """Names of the keys that the program can use, the usual one first. One of them is enough."""
    installed: bool
    """True if the program, or the one for which it is an adapter, is in the `PATH` of the gateway."""
    usesOwnCommand: NotRequired[bool]
    """True if the program itself is in the `PATH` of the gateway. Agents then run that one, and the gateway installs nothing."""
    installedVersion: NotRequired[ProgramVersion]
    """Version that agents start from the gateway's own installation. Absent if it has none."""
    installation: NotRequired[ProgramInstallation]
    """The last installation that a running gateway has begun."""


class AgentProgramPage(TypedDict):
    """A page of agent programs: installed ones first, then by ID."""

    items: list[AgentProgram]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


class AgentProgramVersion(TypedDict):
    """A version of an agent program."""

    version: ProgramVersion
    """Version of the program's package."""


AgentSecret: TypeAlias = str
"""Value of a key or token that an agent receives."""


class AgentSettingsPatch(TypedDict):
    """Request body for changing the settings of a session's agent. Omitted settings stay unchanged."""

    modeId: NotRequired[str]
    """ID of the new mode."""
    options: NotRequired[dict[str, Union[OptionValue, bool]]]
    """New values of options, by option ID."""
    reset: NotRequired[bool]
    """True to discard all values that were chosen for the session, and to restart the agent without them, before the other fields are
    applied. Fails with `TURN_IN_PROGRESS` while a turn is running or queued.
    """


Uuid: TypeAlias = str
"""UUID in its text form with hyphens."""


class AgentSignInMethod(TypedDict):
    """A method by which an agent's program signs in."""

    methodId: str
    """The agent's ID of the method."""
    name: str
    """Display name."""


class AgentSignIn(TypedDict):
    """A sign-in of an agent's program at its provider.

    An agent can sign in if it sends or prints a link, but not by a method that needs a full terminal. It signs in within its sandbox, so
    `SANDBOX_HOSTS` has to permit its provider. The gateway stores neither the link nor the code. Everyone in a session sees as whom
    Claude Code or Codex is signed in.

    The gateway stores the files of a sign-in for all gateways of a cluster. On a disk, only the gateway's user can read them. For agents
    other than Claude Code, Codex and Gemini CLI, it stores up to 32 text files from the home folder, with 256 KiB in all. A personal sign-in
    fails if the agent keeps it elsewhere. Signing out applies from the next turn.

    A sign-in serves one person. Only the agent's program refreshes its tokens, in the session's copy. The gateway passes them on to the stored
    sign-in and to the other sessions of that person. If the tokens expire within five minutes, sessions wait with their start or prompt
    until one of them has refreshed, for up to 20 seconds each. If a provider rejects tokens that another session has replaced, the gateway
    sends the prompt again within the same turn.
    """

    id: Uuid
    """ID of the sign-in."""
    agentType: AgentType
    status: Literal["starting", "waiting", "complete", "failed", "cancelled"]
    """Progress of the sign-in: `starting` until the agent has a link, `waiting` until a person has used it. The other states are final."""
    methods: list[AgentSignInMethod]
    """Methods that the agent offers. Empty until it has started."""
    methodId: NotRequired[str]
    """The method in use. Absent until the agent has started, unless the request has named one."""
    url: NotRequired[str]
    """Link that a person has to open, with the scheme `https` or `http`. Present only while the status is `waiting`."""
    message: NotRequired[str]
    """The agent's instructions while the status is `waiting`, for example with a device code. If it is `failed`, the cause."""
    needsCode: bool
    """True while the agent waits for a code that the linked page shows."""
    expiresAt: Instant
    """Time at which the sign-in fails unless it has ended."""


class AgentSignInCode(TypedDict):
    """A code that completes a sign-in."""

    code: str
    """The code that the linked page shows."""


class AgentSignInRequest(TypedDict):
    """Request to sign an agent in."""

    agentType: AgentType
    methodId: NotRequired[str]
    """One of the agent's methods; with another one the sign-in fails. Defaults to the first."""


StepName: TypeAlias = str
"""Name of a step, by which other steps refer to it."""

EarlierSteps: TypeAlias = list[StepName]
"""Earlier steps that have to succeed before a step starts. By default, this is the step before it. Steps that wait for the same ones work in
parallel; with an empty list, a step starts at once.
"""

PromptTemplate: TypeAlias = str
"""Prompt of each run. Placeholders are replaced with data of the trigger, always as plain text: `{{time}}` with the planned time,
`{{event.subject}}` with a field of the journal's entry, `{{body.issue.title}}` with a field of a webhook's body.
"""


class AgentStep(TypedDict):
    """Work of an agent. The step succeeds when the agent has ended its turn."""

    type: Literal["agent"]
    name: StepName
    after: NotRequired[EarlierSteps]
    agentType: NotRequired[AgentType]
    """Agent that does the work. By default that of the automation."""
    prompt: PromptTemplate
    """Prompt of the step. In addition to the placeholders of automations, `{{steps.NAME.result}}` is replaced with the answer of an earlier
    agent, or with the comment of a person who has approved something.
    """
    continues: NotRequired[StepName]
    """Earlier step whose session continues, with its agent and files. By default, the step has its own session."""
    settings: NotRequired[SettingValues]
    """Mode, model and other options of the agent. They take precedence over those of the automation, which do not apply to a step with another
    agent. Such a step therefore needs this field if the automation has settings.
    """


class AnswerQuestion(TypedDict):
    """Answers a question or permission request of the agent. A question takes `answers`, or `optionId` if it offers
    options; a permission request takes `optionId`. Only the first answer counts; later ones fail with
    `QUESTION_NOT_FOUND`. If the tenant has the setting `sessions.approvers`, others than these can only reject a permission request.
    """

    type: Literal["answer_question"]
    ref: NotRequired[Ref]
    """Correlation ID. The reply or error echoes it."""
    sessionId: SessionId
    idempotencyKey: NotRequired[str]
    """Unique key chosen by the client. A message that repeats a successful one with its key within `idempotencyTime` gets the same reply,
    and has no further effect. Fails with `CONFLICT` if the key was used for a different message, and with `OUTCOME_UNKNOWN` if the
    gateway failed while it handled the first one. Requires `idempotencyKeys` in `welcome`. The SDKs set it for you.
    """
    requestId: RequestId
    """Question or permission request to answer."""
    answers: NotRequired[dict[str, Any]]
    """Answers to a question, by the names of its `fields`."""
    optionId: NotRequired[OptionId]
    """The chosen option, one of the `options` of the request."""
    dismissed: NotRequired[bool]
    """True to decline the question or reject the permission. `answers` and `optionId` are then ignored."""


class AnswerReceipt(TypedDict):
    """Result of answering a question or permission request."""

    requestId: RequestId


ApiKeyId: TypeAlias = str
"""ID of an API key, assigned by the gateway. It is also the part of the key after `dim_`, by which people recognize it."""

ApiKeyName: TypeAlias = str
"""Name of an API key, which describes its purpose."""

Permission: TypeAlias = Literal[
    "session:create",
    "session:read",
    "session:write",
    "session:delete",
    "session:delete_own",
    "session:archive",
    "session:steer",
    "session:manage",
    "host:grant",
    "member:read",
    "member:write",
    "member:delete",
    "billing:read",
    "billing:read_own",
    "billing:write",
    "tenant:admin",
    "project:read",
    "project:write",
    "project:manage",
    "automation:read",
    "automation:write",
    "automation:manage",
    "skill:read",
    "skill:write",
    "skill:manage",
    "file:read",
    "file:write",
    "file:manage",
    "room:read",
    "room:write",
    "room:create",
    "room:manage",
    "credential:read",
    "credential:manage",
    "integration:manage",
    "config:read",
    "config:write",
    "config:manage",
    "audit:read",
]
"""Permissions that roles grant to the members of a tenant."""


class ApiKey(TypedDict):
    """A key by which a program acts for the member who created it."""

    id: ApiKeyId
    name: ApiKeyName
    permissions: list[Permission]
    """Permissions that the key was given. It lacks those that its owner has lost since."""
    allowedAddresses: NotRequired[list[AddressRange]]
    """Addresses from which the key can be used. Absent if it can be used from everywhere."""
    expiresAt: NotRequired[Instant]
    """Time at which the key expires. Absent if it does not expire."""
    previousExpiresAt: NotRequired[Instant]
    """Time until which the secret before the last rotation is valid. Absent if there is none."""
    lastUsedAt: NotRequired[Instant]
    """Time of the last use, accurate to 5 minutes. Absent if the key was not used yet."""
    createdBy: UserId
    """User who created the key, and for whom it acts."""
    createdAt: Instant
    """Creation time."""


class ApiKeyPage(TypedDict):
    """A page of API keys, newest first."""

    items: list[ApiKey]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


Rfc3339Time: TypeAlias = str
"""Time in any form of RFC 3339, for example `2026-01-31T12:00:00Z` or `2026-01-31T13:00:00.123456+01:00`. Digits beyond milliseconds are
dropped.
"""


class ApiKeyPatch(TypedDict):
    """Request body for changing an API key. Omitted fields stay unchanged."""

    name: NotRequired[ApiKeyName]
    permissions: NotRequired[list[Permission]]
    """Permissions of the key, as for a new key."""
    allowedAddresses: NotRequired[list[AddressRange]]
    """Addresses from which the key can be used. An empty list allows all."""
    expiresAt: NotRequired[Optional[Rfc3339Time]]
    """Time at which the key expires; null if it does not expire."""


class ApiKeyRotation(TypedDict):
    """Request body for rotating an API key."""

    overlapMinutes: NotRequired[int]
    """Time for which the previous secret stays valid, in minutes."""


class ApiKeyWithSecret(TypedDict):
    """An API key with its secret, which the gateway does not store and returns only this once."""

    id: ApiKeyId
    name: ApiKeyName
    permissions: list[Permission]
    """Permissions that the key was given. It lacks those that its owner has lost since."""
    allowedAddresses: NotRequired[list[AddressRange]]
    """Addresses from which the key can be used. Absent if it can be used from everywhere."""
    expiresAt: NotRequired[Instant]
    """Time at which the key expires. Absent if it does not expire."""
    previousExpiresAt: NotRequired[Instant]
    """Time until which the secret before the last rotation is valid. Absent if there is none."""
    lastUsedAt: NotRequired[Instant]
    """Time of the last use, accurate to 5 minutes. Absent if the key was not used yet."""
    createdBy: UserId
    """User who created the key, and for whom it acts."""
    createdAt: Instant
    """Creation time."""
    key: str
    """The key. Send it as a token: `Authorization: Bearer dim_…`."""


class ApprovalStep(TypedDict):
    """Decision of a person. The step succeeds when somebody approves it."""

    type: Literal["approval"]
    name: StepName
    after: NotRequired[EarlierSteps]
    question: PromptTemplate
    """Question to the person, with the placeholders of a prompt."""
    withinHours: NotRequired[int]
    """Time for the decision in hours. After it, the step counts as rejected."""


class ArchiveSession(TypedDict):
    """Archives a session. Archived sessions accept no turns and are omitted from lists by default. Shuts down an idle
    agent. Fails with `TURN_IN_PROGRESS` while a turn is running or queued. Archiving an archived session has no effect.
    """

    type: Literal["archive_session"]
    ref: NotRequired[Ref]
    """Correlation ID. The reply or error echoes it."""
    sessionId: SessionId
    idempotencyKey: NotRequired[str]
    """Unique key chosen by the client. A message that repeats a successful one with its key within `idempotencyTime` gets the same reply,
    and has no further effect. Fails with `CONFLICT` if the key was used for a different message, and with `OUTCOME_UNKNOWN` if the
    gateway failed while it handled the first one. Requires `idempotencyKeys` in `welcome`. The SDKs set it for you.
    """


class ArchivedMember(TypedDict):
    """A member of an exported tenant."""

    userId: UserId
    email: NotRequired[str]
    """Email address. Absent if the gateway does not know it, or nobody has confirmed it."""
    role: RoleName


class AttachProcess(TypedDict):
    """Subscribes to the screen of a process. A `process.screen` with `snapshot` follows the reply, also if the connection is attached already.
    Fails with `INVALID_STATE` unless the connection has joined the session, and with `NOT_FOUND` if the process does not exist. The
    subscription ends when the connection leaves the session, or its caller loses the permission.
    """

    type: Literal["attach_process"]
    ref: NotRequired[Ref]
    """Correlation ID. The reply or error echoes it."""
    sessionId: SessionId
    processId: ProcessId


class InlineAttachment(TypedDict):
    """A file sent with a prompt, including its content."""

    name: str
    """File name."""
    mimeType: str
    """Media type, for example `image/png`."""
    data: Base64
    """Content of the file, in base64."""


class FileAttachment(TypedDict):
    """A previously uploaded file sent with a prompt. The turn fails with `FILE_NOT_FOUND` if the file does not exist. The session keeps its
    own copy, so the uploaded file can be deleted afterwards.
    """

    name: NotRequired[str]
    """File name. By default that of the uploaded file."""
    mimeType: NotRequired[str]
    """Media type, for example `image/png`. By default that of the uploaded file."""
    fileId: FileId
    """ID of the uploaded file."""


Attachment: TypeAlias = Union[
    InlineAttachment,
    FileAttachment,
]
"""A file sent with a prompt.

It becomes a file in the workspace's folder `attachments`. In its name, `_` replaces special characters. The name is shortened to 100
characters and 240 bytes, and gets a number if it is taken. If the agent accepts them, the prompt also contains PNG, JPEG, GIF and WebP
images, audio, and texts of up to 256 KiB. For other files, an agent program receives the path.
"""


class TestChange(TypedDict):
    """A test file that an attempt has changed."""

    path: WorkspacePath
    change: Literal["created", "extended", "modified", "deleted", "renamed"]
    """Kind of change. `extended` only adds to the file; `modified` also changes or removes existing lines."""
    removedTests: list[str]
    """Names of the tests that the attempt has removed."""
    skippedTests: list[str]
    """Names of the tests that the attempt has marked as skipped."""


TestRunId: TypeAlias = str
"""ID of a test run, unique within its comparison."""

ComparisonSide: TypeAlias = str
"""Files in a comparison: `base` for those before the task, or the session ID of an attempt."""

TestRunCause: TypeAlias = Literal[
    "disk_full",
    "setup_failed",
    "not_run",
]
"""Reason why a test run has neither passed nor failed.
- `disk_full`: the gateway's disk was full.
- `setup_failed`: the set-up command has failed.
- `not_run`: the test command could not start, lacks a program, or was killed.
"""


class TestRun(TypedDict):
    """One run of the test command, on one combination of code and tests.

    Runs share the result of the set-up command, unless they differ in a file that it has read. They also share the tenant's downloads of
    npm, pnpm and pip. Before a run reuses a workspace, all changes of the previous run are undone, also in dependencies, `.git` and the home
    folder.

    A combination that passes runs once. One that fails runs twice, and up to six times if that fits into ten seconds and the runner names
    its failed tests. A missing name counts as `failed` instead of `incompatible` if it only reads as `undefined`, or if the output is too
    long to be stored whole.
    """

    id: TestRunId
    of: ComparisonSide
    """Origin of the tests: `base` for the existing ones, or the session ID of an attempt."""
    status: TestRunStatus
    passed: Optional[bool]
    """Whether the tests passed. Null unless `status` is `passed` or `failed`."""
    missingNames: NotRequired[list[str]]
    """Names that the tests use and the code does not have."""
    exitCode: NotRequired[int]
    """Exit code of the command. Absent if it did not exit by itself."""
    durationMs: NotRequired[Count]
    """Duration of the command in milliseconds."""
    cause: NotRequired[TestRunCause]
    """Present if the status is `error` because the machine or the set-up has kept the tests from giving a result."""
    message: NotRequired[ErrorMessage]
    """Reason why the run has no result."""
    output: str
    """Output of the command. Within a comparison, at most its last 2,000 characters; in a list of comparisons, empty."""
    outputTruncated: NotRequired[bool]
    """True if the command wrote more than `output` contains. Absent otherwise."""


class AttemptVerdict(TypedDict):
    """Summary of the test runs that concern an attempt."""

    existingTests: Literal["passed", "failed", "failed_before", "unknown"]
    """Result of its code on the tests from before the task. `failed_before`: they fail without its change as well."""
    ownTests: Literal["fail_before", "need_change", "pass_before", "failing", "none", "unknown"]
    """Evidence from the attempt's own tests.
    - `fail_before`: they pass with its change and fail without it.
    - `need_change`: they pass with its change, and without it only lack its new names.
    - `pass_before`: they also pass without its change, and so prove nothing about it.
    - `failing`: they fail with its change.
    - `none`: it has written no tests.
    - `unknown`: a run has no result.
    """
    othersTests: dict[str, Any]
    """Results of its code on the tests of the other attempts."""


class Attempt(TypedDict):
    """The work of one agent in a comparison."""

    sessionId: SessionId
    """Session of the attempt, a fork of the comparison's session."""
    name: SessionName
    """Display name of the attempt."""
    agentType: AgentType
    settings: NotRequired[SettingValues]
    """Settings that the attempt was started with."""
    state: Literal["starting", "running", "waiting", "completed", "failed", "stopped"]
    """State of its turn. `waiting`: the attempt's session needs a permission or an answer, or has a pause that only a person ends."""
    error: NotRequired[ErrorMessage]
    """Reason why the attempt has failed."""
    durationMs: NotRequired[Count]
    """Duration of its turns in milliseconds."""
    usage: NotRequired[TurnUsage]
    """Sum of the usage of its turns in this comparison."""
    changes: NotRequired[ChangeTotals]
    """Size of its changes. Absent until it has ended."""
    testChanges: NotRequired[list[TestChange]]
    """Test files that it has changed. Absent until it has ended."""
    tests: list[TestRun]
    """Runs of its code, one for each set of tests."""
    verdict: NotRequired[AttemptVerdict]
    """Summary of the runs. Absent if the attempt is not tested."""
    provenFailures: NotRequired[list[ComparisonSide]]
    """Origins of the tests that it fails although they pass with their own code. Feedback sends these. Absent if the attempt is not tested."""


class AttemptEstimate(TypedDict):
    """Reservation for one attempt."""

    agentType: AgentType
    name: NotRequired[SessionName]
    """Display name of the attempt, if the request has one."""
    reservedCredits: NotRequired[Decimal]
    """Credits that its turn reserves. Absent if it reserves none."""


class AttemptReference(TypedDict):
    """Request body that names an attempt of a comparison."""

    sessionId: SessionId
    """Session of the attempt."""


EntrySequence: TypeAlias = int
"""Position of an entry in its tenant's journal. Starts at 1, increases by exactly 1 and is never reused."""


class PatchOperation(TypedDict):
    """An operation of a JSON Patch (RFC 6902)."""

    op: Literal["add", "remove", "replace"]
    """Kind of the operation."""
    path: str
    """JSON Pointer (RFC 6901) to the value."""
    value: NotRequired[Any]
    """New value. Absent for `remove`."""


class AuditEntry(TypedDict):
    """An entry about a change or a rejected request."""

    specversion: Literal["1.0"]
    """Version of the CloudEvents specification."""
    id: Uuid
    """Unique ID of the entry."""
    source: str
    """Path of the tenant, `/tenants/{tenantId}`."""
    type: str
    """Kind of the entry, for example `session.created`. New versions of the gateway add types. `JournalData` lists them."""
    subject: str
    """Path of the resource, for example `sessions/{sessionId}`."""
    time: Instant
    """Time of the event."""
    data: dict[str, Any]
    """Data, defined by the type in `JournalData`."""
    sequence: EntrySequence
    actor: str
    """Originator: `user:{userId}`, `key:{keyId}`, `operator:{name}`, `agent:{agentType}`, `directory:{provider}`, or `system` for the gateway."""
    correlationid: NotRequired[str]
    """ID by which the gateway's log identifies the request: its `X-Request-Id`, or the `clientId` of a connection."""
    address: NotRequired[str]
    """IP address of the client. Only for callers with `audit:read`."""
    before: Any
    """State before the change, without secrets and texts; null if the resource did not exist."""
    after: Any
    """State after the change, without secrets and texts; null if the resource was deleted."""
    actorname: NotRequired[str]
    """Current name of the originator: the email address of a user, or the name of an API key. Absent if there is none."""
    subjectname: NotRequired[str]
    """Current name of the resource, for example of a session. Absent if it has none, or was deleted."""
    diff: NotRequired[list[PatchOperation]]
    """JSON Patch that leads from `before` to `after`. Only if requested by `diff`."""


class AuditPage(TypedDict):
    """A page of the audit."""

    items: list[AuditEntry]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


AuditStreamEvent: TypeAlias = Union[
    AuditEntry,
    ServerShutdown,
]
"""An event of the audit's stream."""


class Authenticate(TypedDict):
    """Authenticates the connection. In dev mode any token but a room token yields the same identity. To keep the connection
    open beyond the expiry of its token, send the message again with a new token of the same user.
    """

    type: Literal["authenticate"]
    ref: NotRequired[Ref]
    """Correlation ID. The reply or error echoes it."""
    token: str
    """Access token from the gateway's token issuer, a JSON Web Token (JWT); or an API key or a room token."""


class Identity(TypedDict):
    """Authenticated identity of a connection."""

    userId: UserId
    email: str
    """Email address; empty if unknown."""
    tenantId: TenantId
    role: Role
    """Predefined role."""
    customRole: NotRequired[RoleName]
    """Custom role, as in `Member`."""
    permissions: list[Permission]
    """Permissions that the role grants. For an API key, those that the key was given, too."""


class Authenticated(TypedDict):
    """The connection is authenticated."""

    type: Literal["authenticated"]
    ref: NotRequired[Ref]
    """The `ref` of the message that this event answers. Absent if that message had none, and in announcements."""
    identity: Identity
    expiresInMs: NotRequired[Count]
    """Time until the token expires, in milliseconds. Only for a room token."""


CreditAmount: TypeAlias = str
"""Positive amount of credits, exact to a millionth."""


class AutoReview(TypedDict):
    """Settings by which a session is reviewed whenever a turn completes with new changes, and no other turn follows.

    No findings are sent if a person has continued the work meanwhile. Neither are they sent if only one person has directed the session and
    somebody else directs its reviewer, because that would direct an agent with the first person's accounts. Sessions of automations, rooms
    and integrations get a review but no rounds, and the turns of a comparison get neither. With `maxCost`, the author needs a price too.
    """

    agentType: AgentType
    """Agent that reviews. It also reads the new code in the repairs of landings."""
    maxRounds: int
    """Number of times that reproduced findings go to the author without a person. If all are fixed while rounds remain, the work is reviewed
    again. With 0, findings only wait for a person.
    """
    maxCost: NotRequired[CreditAmount]
    """Credits that the reviews and fixes of one piece of work may cost together. Fails with `INVALID_MESSAGE` if the reviewer has no price."""


AutomationId: TypeAlias = str
"""ID of an automation, assigned by the gateway."""

AutomationName: TypeAlias = str
"""Name of an automation."""

AutomationStep: TypeAlias = Union[
    AgentStep,
    ApprovalStep,
]
"""Step of a workflow."""

AutomationSteps: TypeAlias = list[AutomationStep]
"""Steps of a workflow. Each follows all steps to which it refers."""

LandingWay: TypeAlias = Literal[
    "folder",
    "remote",
    "pull_request",
]
"""Way in which a landing reaches its base.
- `folder`: the gateway merges into the branch of the repository's folder.
- `remote`: it pushes the merge to the branch at the git server.
- `pull_request`: it opens or updates a pull request, and merges that.
"""

ChangeableTests: TypeAlias = str
"""A path, or a pattern as in `.gitignore`, for tests or their settings."""

ReviewerName: TypeAlias = str
"""Name of an account at the server of a repository, or `ORGANIZATION/TEAM`."""


class AutomationLanding(TypedDict):
    """Choices for the landings of an automation. Repairs use `permissions` of its policy. If that is omitted, they use `reject` with a
    webhook or event trigger, and otherwise `routine`. By default, reviews and repairs together have the cost limit of the run. They count
    towards `maxCostPerDay`.

    All changes of a run count as new code that no person has read, including its own commits. A reviewer reads them in place of the
    repository's automatic review. With a webhook or event trigger, the reviewer needs a sandbox. Saving fails with `INVALID_MESSAGE` if
    `reviewer`, or else the automation's agent, has none. If the reviewer has lost its sandbox since, the work does not land.

    A merge at a server requires `credential:manage`. The gateway checks that when the automation is saved, started, resumed or imported, and
    checks the creator's permissions again when the landing starts and merges. An imported automation that lands is paused. Repairs also use
    `git` and `hosts` of the run.

    A run succeeds once its landing has started, or if it has changed no files. If the landing cannot start, the run fails and the work stays
    in its session. That includes a session in which another member has sent a prompt, steered, answered a question or saved a file. Other
    changes, such as those in a terminal, are not detected. Removing `land` also applies to runs that are working.

    The next run does not wait for the landing. The commit has the name of the automation, unless the agent has committed its work. Webhooks
    about the landing's pull request, checks and merge do not start the automation again. The gateway can miss one that arrives before the
    server's response, for example from a merge queue.
    """

    way: LandingWay
    maxRounds: NotRequired[int]
    """Maximum number of the agent's turns, for conflicts, failures and comments together."""
    maxCost: NotRequired[CreditAmount]
    """Credits that its task, its repairs and their reviews may cost together. Fails with `INVALID_MESSAGE` if an agent has no price."""
    maxMinutes: NotRequired[int]
    """Minutes for which the agent may work in each turn, without waits for a person or a usage limit. By default 120 for work that is approved
    in advance, and otherwise unlimited.
    """
    reviewer: NotRequired[AgentType]
    """Agent that reads the code that no person has read, which then lands if it finds nothing. By default that of the repository's
    `autoReview`. Without either, the session's own agent reads work that is approved in advance, in a new session. The new code of any
    other repair then holds the landing.
    """
    skipReview: NotRequired[bool]
    """Only for work that is approved in advance: if true, no reviewer reads it, and it lands with `isUnread`. All other checks apply."""
    changesTests: NotRequired[list[ChangeableTests]]
    """Only for work that is approved in advance: existing tests and their settings that it may change or delete. All others have to pass on
    the new code as they were. It never permits a change of hooks or CI files.
    """
    stopBeforeMerge: NotRequired[bool]
    """Only for a pull request: if true, it stays open once its checks have passed.

    Such a landing does not need `credential:manage`.
    """
    allowNoChecks: NotRequired[bool]
    """Only for a pull request: if true, it is merged even if no check appears. That requires a test command."""
    bots: NotRequired[list[ReviewerName]]
    """Only for a pull request: accounts whose comments the agent gets, in addition to those of people with write access.

    If the token may not read the access of a commenter, the landing is held once.
    """


class AutomationPolicy(TypedDict):
    """Permissions of the agents of an automation. An automation with a webhook or event trigger reads text of strangers, so its defaults are
    `reject`, `dismiss` and `read`. Those of others are `ask`, `ask` and `write`. Unknown fields fail with `INVALID_MESSAGE`.
    """

    permissions: NotRequired[Literal["reject", "allow", "ask"]]
    """Answer to the agent's permission requests. The agent's mode decides what it asks for.
    - `reject`: rejects each request.
    - `allow`: allows each request once. A request that can only be allowed permanently is rejected.
    - `ask`: leaves the request open, and notifies the creator of the automation.
    """
    questions: NotRequired[Literal["dismiss", "ask"]]
    """Answer to the agent's questions: dismiss each one, or leave it open and notify the creator of the automation."""
    git: NotRequired[Literal["read", "write"]]
    """Whether the agent can only fetch, or also push as in any other session."""
    hosts: NotRequired[PermittedHosts]
    """The only hosts that the agent can reach. By default all that the operator permits. Fails with `INVALID_MESSAGE` for a host that the
    operator does not permit, and if an agent of the automation has no sandbox.
    """
    land: NotRequired[AutomationLanding]
    """Lands the changes of each successful run, as work that is approved in advance. Off by default. Saving, starting or resuming it requires
    the permissions of that landing. It needs a project, and excludes `steps`, `review`, the session `own` and the post `pullRequest`.
    """


class EffectivePolicy(TypedDict):
    """The policy of an automation with its defaults.

    An automation that was stored or exported without `policy` has `ask`, `ask` and `write`.

    With `git: read`, the gateway's git proxy rejects every push. Git is also configured not to push elsewhere, but a program can undo that.
    People can still push the session's work.

    With `hosts`, the session's repository and the other destinations that need no entry stay reachable, even if the list is empty. An agent
    with a sign-in needs the hosts of its provider. A run fails if its agent has lost its sandbox. `git` and `hosts` stay with the session
    after the run, and also apply in its terminals, forks and exports.
    """

    permissions: Literal["reject", "allow", "ask"]
    """Answer to the agent's permission requests."""
    questions: Literal["dismiss", "ask"]
    """Answer to the agent's questions."""
    git: Literal["read", "write"]
    """Whether the agent can only fetch, or also push."""
    hosts: NotRequired[PermittedHosts]
    """The only hosts that the agent can reach. Absent if it reaches all that the operator permits."""


AutomationSession: TypeAlias = Literal[
    "own",
    "new",
]
"""Session in which runs work: one session of the automation's own, which continues the conversation, or a new one for each run."""

CronPattern: TypeAlias = str
"""Cron pattern with five fields: minute, hour, day of the month, month, day of the week. For example, `0 9 * * MON-FRI` is 9:00 on
weekdays.
"""


class ScheduleTrigger(TypedDict):
    """Starts runs by the clock of a time zone. When the clock goes forward, times that do not exist run when the gap ends. When it goes back, times
    that occur twice run once. Patterns for every hour, or every second hour and so on, follow real time instead.
    """

    type: Literal["schedule"]
    cron: CronPattern
    timeZone: TimeZone
    """Time zone of the pattern."""


class IntervalTrigger(TypedDict):
    """Starts a run at regular intervals, first one interval after the triggers were set. With `activeHours`, the first run is at their start
    instead, on each day.
    """

    type: Literal["interval"]
    seconds: int
    """Time from one run to the next, in seconds."""
    activeHours: NotRequired[ActiveHours]
    """Hours of the day in which runs may start. By default always."""


EntryTypePrefix: TypeAlias = str
"""Prefix of entry types, for example `turn.failed`, or `session.` for everything that happens to sessions."""


class EventTrigger(TypedDict):
    """Starts a run for each new entry of the tenant's journal that the creator of the automation may read. Entries about its own runs and their
    sessions start none. Automations can trigger each other: such a chain has each of them once, and ends after three runs.
    """

    type: Literal["event"]
    types: list[EntryTypePrefix]
    """Prefixes of the types of entries."""


WebhookScheme: TypeAlias = Literal[
    "none",
    "github",
    "slack",
    "stripe",
    "standard",
]
"""Rules by which a service signs its requests. With `none`, only the secret in the URL protects the automation."""

ConditionValue: TypeAlias = str
"""Text that a field of a request may have."""


class WebhookCondition(TypedDict):
    """Condition for a request of another service: one of its fields has one of several values."""

    field: str
    """Name of the field as in a placeholder, for example `body.action` or `headers.x-github-event`."""
    values: list[ConditionValue]
    """Values, of which the field must have one. Compared as text, so `7` and `true` also match a number and a boolean."""


class WebhookTrigger(TypedDict):
    """Starts a run for each request that another service sends to `webhookUrl`. An automation has at most one such trigger."""

    type: Literal["webhook"]
    scheme: WebhookScheme
    conditions: NotRequired[list[WebhookCondition]]
    """Conditions that a request has to meet. Others start no run."""


AutomationTrigger: TypeAlias = Union[
    ScheduleTrigger,
    IntervalTrigger,
    EventTrigger,
    WebhookTrigger,
]
"""Condition for starting runs."""

AutomationTriggers: TypeAlias = list[AutomationTrigger]
"""Triggers of an automation. Without any, it runs only on request."""

FailureCount: TypeAlias = int
"""Number of runs that may fail in a row. The last one pauses the automation, and its creator receives one summary."""

DailyRuns: TypeAlias = int
"""Number of runs that may start on a day in UTC, including repeated ones. Further runs stay `queued` until the next day."""

OverlapPolicy: TypeAlias = Literal[
    "skip",
    "queue",
    "allow",
]
"""Rule for a run that is due while an earlier one has not ended: skip it, start it afterwards, or start it at once. If 100 runs have not
ended, a webhook fails with `RATE_LIMITED`, so that its sender can repeat it, and any other run is skipped.
"""

CatchUpPolicy: TypeAlias = Literal[
    "none",
    "one",
    "all",
]
"""Rule for runs that were missed by more than a minute because the gateway was not running: start none, the newest one, or up to ten, the
oldest first.
"""

TimeoutMinutes: TypeAlias = int
"""Maximum duration of a run in minutes. A run that exceeds it is stopped and fails. Time in which a workflow waits for the decision of a person
does not count.
"""

AutomationReport: TypeAlias = Literal[
    "never",
    "always",
    "findings",
]
"""Rule for sending the answer of the agent to the creator of an automation, by the channels of their notification settings: never, always, or
unless there is nothing to report. For the last one, the gateway asks the agent to answer `NOTHING_TO_REPORT` if there is nothing that
somebody has to know.
"""

GithubPostKind: TypeAlias = Literal[
    "comment",
    "review",
    "pullRequest",
]
"""Form in which the answer of an agent is posted at GitHub.
- `comment`: a comment on the issue or pull request.
- `review`: a review of the pull request. It neither approves nor requests changes.
- `pullRequest`: a pull request with the changes in the workspace. The first line of the answer is its title.
"""

GithubLabel: TypeAlias = str
"""Name of a label at GitHub, without commas and control characters."""

GithubNumber: TypeAlias = int
"""Number of an issue or pull request within its repository."""


class GithubResults(TypedDict):
    """Results that the gateway posts at GitHub when a run has succeeded, as the account of the tenant's integration. Requires `post` or `labels`. The
    issue or pull request is that of the run's webhook, which must have the scheme `github`, unless `number` names one.

    The answer mentions nobody outside of code, and is shortened beyond 65,536 characters. It begins with a hidden comment that names its
    run, so it is posted only once even if the gateway is killed. Results are posted a second apart, and wait for up to a day while GitHub
    fails. If posting fails, its job is tried again after 1, 10 and 60 minutes. The creator is then notified, and can retry it.

    `pullRequest` also works with `git: read`. The gateway commits what the agent has left uncommitted, except personal files, and pushes it
    to a branch of the session. It fails if the work contains uncommitted changes or unpushed commits of a user's folder.

    GitHub does not repeat a failed webhook by itself. Every 5 minutes, the gateway therefore asks it to repeat the deliveries of the last 3
    days that got no answer, a 429 or a server error. This covers `repository` and the repositories of the last 100 runs. It needs a webhook
    of the repository, not of its organization, and the permission Webhooks (read and write). A token's account must be an administrator of
    the repository. `"catchUp": "none"` turns this off.
    """

    post: NotRequired[GithubPostKind]
    """Form of the answer. `pullRequest` requires `projectId` and a new session for each run, and excludes the other fields."""
    labels: NotRequired[list[GithubLabel]]
    """Labels from which the agent chooses. The gateway asks it for them, and adds no others."""
    repository: NotRequired[str]
    """The only repository that is posted to, as `owner/name`. By default that of each webhook."""
    number: NotRequired[GithubNumber]
    """Issue or pull request that gets the results of all runs. Requires `repository`."""


RetentionDays: TypeAlias = int
"""Number of days since the last use of a session, which is the latest `updatedAt` of it, its attempts and its reviewers. A turn, a rename,
and archiving or unarchiving by hand count as use. So does an import, although it keeps `updatedAt`. Reading, and archiving by a policy,
do not.
"""


class RetentionPolicy(TypedDict):
    """Times after which the gateway archives and deletes unused sessions, once a day. Those of a tenant are its settings
    `retention.archiveAfterDays` and `retention.deleteAfterDays`. Unknown fields fail with `INVALID_MESSAGE`.

    Setting a tenant's policy needs `config:manage` and `session:manage`, and also `session:archive` to archive or `session:delete` to
    delete. An import never sets it, and it does not apply while the tenant is suspended or archived.

    An automation's policy covers the sessions that its runs have created for its present creator, also while it is paused. It applies only
    while that creator has `session:archive` or `session:delete_own`, as the policy needs.

    The audit log shows the actor `system`, with the correlation ID `retention` or the ID of the automation.
    """

    archiveAfterDays: NotRequired[RetentionDays]
    """Days without use after which a session is archived. By default never."""
    deleteAfterDays: NotRequired[RetentionDays]
    """Days without use after which a session is deleted permanently, whether or not it is archived. By default never."""


class AutomationReview(TypedDict):
    """Makes each run review the pull request of its webhook from GitHub, GitLab or Gitea. The prompt describes the task of the pull request,
    the automation's agent reviews it in a sandbox, and the findings are the result. Excludes `steps`, the session `own`, labels and the post
    `pullRequest`.
    """

    repositoryId: RepositoryId
    """Registered repository of the pull requests. A run for any other fails."""


AutomationState: TypeAlias = Literal[
    "active",
    "paused",
]
"""Whether an automation reacts to its triggers."""

AutomationRunId: TypeAlias = str
"""ID of a run of an automation, assigned by the gateway."""

RunStatus: TypeAlias = Literal[
    "queued",
    "running",
    "waiting",
    "succeeded",
    "failed",
    "cancelled",
    "skipped",
    "missed",
]
"""Status of a run.
- `queued`: it waits for its start, for example until an earlier run has ended.
- `running`: the agent works.
- `waiting`: a step of the workflow waits for the decision of a person.
- `succeeded`: the agent has finished its work.
- `failed`: `error` has the reason.
- `cancelled`: a user has cancelled the run, stopped its turn, or rejected a step.
- `skipped`: an earlier run had not ended.
- `missed`: the gateway was not running at the planned time.
"""

RunCause: TypeAlias = Literal[
    "schedule",
    "interval",
    "event",
    "webhook",
    "user",
]
"""Cause of a run: a trigger, or a user who has started it."""

RunHold: TypeAlias = Literal[
    "pause",
    "dailyLimit",
    "overload",
]
"""Reason why a queued run does not start.
- `pause`: the automation is paused. The run starts when it is resumed.
- `dailyLimit`: `maxRunsPerDay` or `maxCostPerDay` is reached.
- `overload`: the run repeats one whose provider was overloaded, after a delay.
"""

StepStatus: TypeAlias = Literal[
    "pending",
    "running",
    "waiting",
    "succeeded",
    "failed",
    "rejected",
    "skipped",
    "cancelled",
]
"""Status of a step.
- `pending`: it waits for earlier steps.
- `running`: the agent works.
- `waiting`: it waits for the decision of a person.
- `succeeded`: the agent has ended its turn, or somebody has approved the step.
- `failed`: `error` has the reason.
- `rejected`: somebody has rejected the step, or nobody has decided in time.
- `skipped`: an earlier step has not succeeded.
- `cancelled`: the run was cancelled or has failed before the step had ended.
"""


class RunError(TypedDict):
    """Reason why a run has failed.

    A run or step also fails with `OUTPUT_INVALID` if a push to the repository of its project fails. A later successful push makes up for
    that, except for a tag or a deletion that the gateway has rejected. Pushes to other repositories do not count. No push counts with the
    post `pullRequest`, where the gateway pushes the work itself.
    """

    code: ErrorCode
    """Code of the turn's error. `UPSTREAM_TIMEOUT` if the run exceeded `timeoutMinutes`, `BUDGET_EXCEEDED` if it exceeded a cost limit,
    `OUTPUT_INVALID` if the `stopReason` of its `turn_complete` is not `end_turn`, or that event has an `emptyReason`.
    """
    message: ErrorMessage


class RecordedStep(TypedDict):
    """A step of a run."""

    name: StepName
    type: Literal["agent", "approval"]
    """Whether an agent works or a person decides."""
    after: EarlierSteps
    status: StepStatus
    sessionId: NotRequired[SessionId]
    """Session in which the agent works. Absent for approvals, and before the step has started."""
    turnId: NotRequired[TurnId]
    """Turn of the agent. Absent before it was accepted."""
    answer: NotRequired[str]
    """Answer of the agent, while the step after it waits for a decision. Absent if the caller lacks `session:read`, or cannot see a session of
    the run.
    """
    question: NotRequired[str]
    """Question to the person who decides. Absent before the step has started, and if the caller cannot see a session of the run."""
    comment: NotRequired[str]
    """Comment of the person who has decided. Absent if there is none."""
    decidedBy: NotRequired[UserId]
    """User who has decided. Absent for other steps, and if nobody has decided in time."""
    decideUntil: NotRequired[Instant]
    """Time until which somebody can decide. Absent for other steps."""
    startedAt: NotRequired[Instant]
    """Start time. Absent if the step has not started."""
    endedAt: NotRequired[Instant]
    """End time. Absent if the step has not ended."""
    cost: NotRequired[Decimal]
    """Cost in credits, whether or not they were charged. Absent if the step has not ended, or if its turn was free."""
    error: NotRequired[RunError]
    """Reason of the failure. Absent for other steps."""


GithubPostStatus: TypeAlias = Literal[
    "pending",
    "posted",
    "skipped",
    "failed",
]
"""Status of the result of a run at GitHub.
- `pending`: the gateway posts it as soon as it can.
- `posted`: GitHub has it.
- `skipped`: there was nothing to post, or no place for it.
- `failed`: GitHub has rejected it, or could not be reached for a day.
"""


class GithubPost(TypedDict):
    """The result of a run at GitHub."""

    status: GithubPostStatus
    url: NotRequired[str]
    """Page of the comment, review or pull request; for labels alone that of the issue. Absent until GitHub has it."""
    labels: NotRequired[list[GithubLabel]]
    """Labels that were added. Absent if there are none."""
    message: NotRequired[ErrorMessage]
    """Reason why it waits, was skipped or has failed, or why labels that the agent named were left out."""


class RecordedRun(TypedDict):
    """A run of an automation.

    A run continues after a restart of the gateway, or on another gateway of a cluster. The time and cost limits apply to all steps of a
    workflow together. A run whose agent waits for an answer holds up the queue until `timeoutMinutes`, but the wait for a usage limit does
    not count towards that time.

    If the provider is overloaded, briefly unavailable or limits the rate, the gateway repeats the run with a backoff from 5 seconds to 9
    minutes. Only the last failure is reported and counted. A repeated workflow keeps the steps that have succeeded, with their approvals. It
    repeats a changed step and those that follow it, and all steps after a change of how its agents work, for example of `agentType`.
    """

    id: AutomationRunId
    automationId: AutomationId
    status: RunStatus
    cause: RunCause
    plannedAt: Instant
    """Time for which the run was planned, or at which its cause occurred."""
    heldBy: NotRequired[RunHold]
    """Reason why the run does not start although it is the next one. Absent for other runs."""
    needsPerson: NotRequired[bool]
    """True if it is `running`, and its agent waits for an answer, or in a pause that does not end by itself. Only present when a single run is
    read.
    """
    retryOf: NotRequired[AutomationRunId]
    """Run that this one repeats, with the same input. Absent for a first run."""
    retriedBy: NotRequired[AutomationRunId]
    """Run that repeats this one. Absent if there is none."""
    retryable: NotRequired[Literal[True]]
    """Whether `retry` can repeat the run."""
    sessionId: NotRequired[SessionId]
    """Session in which the agent works. Absent before it was created, and for workflows."""
    turnId: NotRequired[TurnId]
    """Turn of the agent. Absent before it was accepted, and for workflows."""
    steps: NotRequired[list[RecordedStep]]
    """Steps of a workflow. Absent for other automations, in lists, and in the responses to `run` and `cancel`."""
    answer: NotRequired[str]
    """Last message of the agent; for a workflow, in the last step. It ends with `…` if it was shortened. Absent if there is no answer, or if
    the caller cannot see a session of the run.
    """
    nothingToReport: NotRequired[Literal[True]]
    """Whether the agent has answered that there is nothing to report."""
    rejected: NotRequired[Literal[True]]
    """Whether the run is `cancelled` because a step was rejected."""
    github: NotRequired[GithubPost]
    """The result at GitHub. Absent unless the run has succeeded and its automation posts there."""
    startedAt: NotRequired[Instant]
    """Start time. Absent if the run has not started."""
    endedAt: NotRequired[Instant]
    """End time. Absent if the run has not ended."""
    cost: NotRequired[Decimal]
    """Cost in credits, whether or not they were charged. Absent if the run has not ended, or if its turns were free."""
    error: NotRequired[RunError]
    """Reason of the failure. Absent for other runs."""


class Automation(TypedDict):
    """Work that an agent does by a schedule, at an event, or on request.

    If several triggers plan the same time, the automation runs once. The end of a turn triggers no run if the work continues by itself, in
    the background or after a usage limit. With the session `own`, another agent, project, `settings`, `git` or `hosts` begin a new session.

    In a prompt, missing values are empty, and placeholders with other names are left alone. Placeholders within the inserted data stay as
    they are. If a prompt would exceed 100,000 characters, the longest data loses its middle, but the prompt's own text is never shortened.

    `NOTHING_TO_REPORT` counts as the first or last line of an answer. It does not count below the last of several headings if another
    section has text.

    A run shuts down its agents when it ends or waits for a decision, unless somebody has the session open or has queued a turn in it. When
    the creator leaves the tenant, the runs are cancelled, and results that still wait are not posted at GitHub.

    At a daily limit, the creator gets one notification, and raising the limit releases the queued runs. Runs that a person starts count too.
    With `overlap: allow`, each working run reserves its `maxCost`, or without one the rest of the day's credits.

    An automation does not trigger itself. These start no run of it:

    - Entries of the journal about its runs, their sessions and their notifications, even if a webhook of the gateway sends them to its URL.
    - Webhooks of GitHub about the results that the gateway has posted for it.
    - Webhooks about its agents' pushes to the project's repository, and about the checks of these commits and of its pull requests. A push
    with the agent's own login is not recognized, and a person's merge of the commit does start a run.
    - Its notifications that return from a chat within two days, unless a person has added to the text.

    Automations can start each other in these ways. Such a chain has each automation once, and ends after three runs.
    """

    id: AutomationId
    name: AutomationName
    agentType: NotRequired[AgentType]
    """Agent that does the work. Absent for the default agent of the project or the gateway."""
    projectId: NotRequired[ProjectId]
    """Project of the sessions."""
    prompt: NotRequired[PromptTemplate]
    """Prompt of each run. Absent for a workflow."""
    steps: NotRequired[AutomationSteps]
    """Steps of a workflow. Absent for other automations."""
    settings: NotRequired[SettingValues]
    """Mode, model and other options of the agent. Absent if the defaults apply."""
    policy: NotRequired[AutomationPolicy]
    """Permissions of its agents, as they were set."""
    effectivePolicy: NotRequired[EffectivePolicy]
    """Permissions that apply to its agents: `policy`, and the defaults for its triggers."""
    session: AutomationSession
    triggers: AutomationTriggers
    maxFailures: NotRequired[FailureCount]
    """Number of failed runs in a row that pause the automation. By default `automationFailures`."""
    maxRunsPerDay: NotRequired[DailyRuns]
    """Maximum number of runs that start on a day in UTC. By default there is no limit."""
    maxCostPerDay: NotRequired[CreditAmount]
    """Maximum cost of the runs of a day in UTC, in credits. The run that exceeds it is stopped and fails; further runs stay `queued` until the
    next day. Like `maxCost`, it requires agents with a price. By default there is no limit.

    It includes the repairs of their landings, and the automatic reviews of their turns. These count on the day on which they spend the
    credits, and are not part of a run's `cost`. At the limit, the landing is held and the review fails.
    """
    overlap: OverlapPolicy
    catchUp: CatchUpPolicy
    timeoutMinutes: TimeoutMinutes
    report: AutomationReport
    github: NotRequired[GithubResults]
    """Results that the gateway posts at GitHub. Absent if there are none."""
    retention: NotRequired[RetentionPolicy]
    """Retention of the sessions of its runs. Absent if only that of the tenant applies."""
    review: NotRequired[AutomationReview]
    """Present if the runs review pull requests."""
    maxCost: NotRequired[CreditAmount]
    """Maximum cost of a run in credits. A run that exceeds it is stopped and fails. Absent if there is no limit."""
    state: AutomationState
    problem: NotRequired[ErrorMessage]
    """Reason why the gateway has paused the automation. Absent if a user did."""
    webhookUrl: NotRequired[str]
    """URL for the requests of the webhook trigger. It contains a secret, so only the creator of the automation receives it, when creating or
    reading the automation, or replacing the URL. Responses that are repeated for an `Idempotency-Key` lack it.
    """
    nextRunAt: NotRequired[Instant]
    """Planned time of the next run. Absent if no run is planned."""
    lastRun: NotRequired[RecordedRun]
    """The latest run. Absent before the first one."""
    createdBy: UserId
    """User who created the automation. It acts for this user, with the permissions that they have at the time."""
    createdAt: Instant
    """Creation time."""
    updatedAt: Instant
    """Time of the last change."""


class AutomationPage(TypedDict):
    """A page of automations, newest first."""

    items: list[Automation]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


WebhookSecret: TypeAlias = str
"""Secret with which a service signs its requests. It is stored encrypted and never returned."""


class AutomationPatch(TypedDict):
    """Request body for changing an automation. Omitted fields stay unchanged."""

    name: NotRequired[AutomationName]
    agentType: NotRequired[Optional[AgentType]]
    """Agent that does the work; null for the default agent."""
    projectId: NotRequired[Optional[ProjectId]]
    """Project of the sessions; null for none."""
    prompt: NotRequired[PromptTemplate]
    """Prompt of each run. Replaces the steps of a workflow."""
    steps: NotRequired[AutomationSteps]
    """All steps of a workflow. They replace the prompt."""
    settings: NotRequired[Optional[SettingValues]]
    """All settings of the agent; null for the defaults."""
    policy: NotRequired[AutomationPolicy]
    """The whole policy: fields that it omits get their defaults. It also applies to runs that are queued."""
    session: NotRequired[AutomationSession]
    triggers: NotRequired[AutomationTriggers]
    """All triggers. Intervals restart."""
    webhookSecret: NotRequired[WebhookSecret]
    """Secret of the webhook trigger."""
    maxFailures: NotRequired[Optional[FailureCount]]
    """Number of failed runs in a row that pause the automation; null for `automationFailures`."""
    maxRunsPerDay: NotRequired[Optional[DailyRuns]]
    """Maximum number of runs that start on a day in UTC; null for no limit."""
    maxCostPerDay: NotRequired[Optional[CreditAmount]]
    """Maximum cost of the runs of a day in UTC, in credits; null for no limit. A new amount is checked like `maxCost`."""
    overlap: NotRequired[OverlapPolicy]
    catchUp: NotRequired[CatchUpPolicy]
    timeoutMinutes: NotRequired[TimeoutMinutes]
    report: NotRequired[AutomationReport]
    github: NotRequired[Optional[GithubResults]]
    """Results that the gateway posts at GitHub, with all fields; null for none."""
    retention: NotRequired[Optional[RetentionPolicy]]
    """The whole retention policy, checked as in `NewAutomation`; null for none. It also applies to earlier runs."""
    review: NotRequired[Optional[AutomationReview]]
    """Makes the runs review pull requests; null for ordinary turns."""
    maxCost: NotRequired[Optional[CreditAmount]]
    """Maximum cost of a run in credits; null for no limit. A new amount is checked as in `NewAutomation`."""


class AutomationRun(TypedDict):
    """The status of an automation run changed, or what it waits for. Sent to the members of the tenant who have `automation:read`."""

    type: Literal["automation_run"]
    runId: Uuid
    """ID of the run."""
    automationId: Uuid
    """ID of the automation."""
    status: Literal["queued", "running", "succeeded", "failed", "cancelled"]
    """The new status."""
    sessionId: NotRequired[SessionId]
    """Session that the run works in."""
    turnId: NotRequired[TurnId]
    """Turn that the run has started."""
    startedAt: NotRequired[Instant]
    """Start time. Absent while the run is queued."""
    endedAt: NotRequired[Instant]
    """End time. Absent until the run has ended."""


class BranchComparison(TypedDict):
    """HEAD of a session, compared with another branch."""

    name: str
    """Name of the other branch, or of a tag."""
    remote: NotRequired[str]
    """Remote of the folder that has it. Absent for a branch of the repository itself."""
    commit: GitObjectId
    """Its newest commit."""
    ahead: Count
    """Number of the session's commits that it lacks."""
    behind: Count
    """Number of its commits that the session lacks."""
    conflicts: NotRequired[list[WorkspacePath]]
    """Files that a merge would conflict in, committed or not, at most 100. Absent if git is too old to find that out: before 2.38."""


class BranchName(TypedDict):
    """The name of a session's branch."""

    name: GitReference
    """Name under which the session's work is pushed, proposed and delivered."""


BranchPattern: TypeAlias = str
"""Name of a branch with placeholders. `{user}` is the part of the creator's email address before the `@`, `{slug}` words of the session's
name or task, and `{id}` the first 8 characters of its ID.
"""


class UnfinishedOperation(TypedDict):
    """An operation of git that has stopped halfway in a workspace."""

    kind: Literal["merge", "rebase", "cherry-pick", "revert", "uncommitted"]
    """Name of the operation; `uncommitted` if only uncommitted changes have conflicts."""
    conflicts: list[WorkspacePath]
    """Files whose conflicts are not marked as resolved, at most 100."""
    hasMarkers: bool
    """Whether some of them contain conflict markers, so that the operation cannot continue."""
    canAbort: bool
    """Whether the state before the operation is known."""
    prompt: str
    """Text of a turn that asks the agent to complete the operation."""


UpdateMethod: TypeAlias = Literal[
    "merge",
    "rebase",
]
"""Way in which a session gets the commits of another branch."""


class BranchState(TypedDict):
    """The state of a session's branch. A session that began without a repository has none of the comparisons."""

    head: Optional[GitObjectId]
    """Commit that is checked out; null if there is none yet."""
    base: NotRequired[BranchComparison]
    """The branch that the work goes to: the base of the open pull request, else the branch that the session began from. For a folder in
    development mode, that of its remote if the remote has it.
    """
    missingBase: NotRequired[str]
    """Name of a base that no longer exists. `base` is then the default branch."""
    folder: NotRequired[BranchComparison]
    """The branch that is checked out in the folder, which a delivery merges into. Absent if it is at the commit of `base`."""
    pushed: NotRequired[BranchComparison]
    """The session's branch at the server. Commits that the session has rebased do not count as `behind`."""
    isPushed: bool
    """Whether the session's branch at the server contains `head`."""
    operation: NotRequired[UnfinishedOperation]
    method: UpdateMethod
    """Default of an update: `rebase` if the user's git has `pull.rebase` in the folder, in development mode; otherwise `merge`."""
    isFetching: NotRequired[bool]
    """True if a fetch is still running, so that a later request may have a newer state. Absent otherwise."""
    warning: NotRequired[ErrorMessage]
    """Reason why the state may be outdated, for example a server that cannot be reached."""


class BranchUpdateReceipt(TypedDict):
    """Result of updating a session's branch."""

    outcome: Literal["updated", "unchanged", "conflicts", "needs_agent", "aborted"]
    """State of the workspace.
    - `updated`: it has the commits, and its uncommitted changes.
    - `unchanged`: it already had them.
    - `conflicts`: the update is unfinished, and files have conflicts.
    - `needs_agent`: nothing has changed, because the gateway cannot do this update, for example a rebase whose commits conflict.
    - `aborted`: the unfinished operation was undone.
    """
    head: GitObjectId
    """Commit that is checked out now."""
    conflicts: list[WorkspacePath]
    """Files that conflict or are in the way, at most 100."""
    prompt: NotRequired[str]
    """Text of a turn that asks the agent to do the rest, such as resolving conflicts or updating submodules. Absent if nothing is left."""
    warning: NotRequired[ErrorMessage]
    """A step that has failed or is left, for example a fetch or the hook `post-merge`."""


class SpendingLimit(TypedDict):
    """Limits for the credits that turns spend or have reserved in a day or month (UTC). A turn belongs to the day on which it was accepted."""

    soft: NotRequired[CreditAmount]
    """Amount above which the journal gets an entry `budget.exceeded`, once in each day or month."""
    hard: NotRequired[CreditAmount]
    """Amount that is not exceeded: turns that would exceed it fail with `BUDGET_EXCEEDED`."""


class SpendingLimits(TypedDict):
    """Limits by day and month."""

    day: NotRequired[SpendingLimit]
    month: NotRequired[SpendingLimit]


class Budget(TypedDict):
    """Budget of a tenant. It applies to the turns of agents that have a price, whether or not they are charged."""

    tenant: NotRequired[SpendingLimits]
    """Limits for the tenant as a whole."""
    eachMember: NotRequired[SpendingLimits]
    """Default limits of each member."""
    members: NotRequired[dict[str, SpendingLimits]]
    """Limits for certain members, by user ID. Each amount replaces only the same amount of `eachMember`. At most `memberLimits`."""
    prices: NotRequired[dict[str, AgentPricing]]
    """Prices that the tenant sets, by agent type, for agents to which the operator has given none. Amounts are not negative, and have at most
    9 digits before the point and 6 after it. A request without this field keeps the stored prices; `{}` removes them.
    """
    rejectUncovered: NotRequired[bool]
    """Whether the turns of uncovered agents fail with `BUDGET_EXCEEDED` for members to whom any limit applies. False if it is absent, also in
    a request.
    """


class ChangeQueuedTurn(TypedDict):
    """Changes the text of a queued turn, or moves the turn within the queue. Fails with `TURN_NOT_QUEUED` and changes nothing if the turn
    has started in the meantime.
    """

    type: Literal["change_queued_turn"]
    ref: NotRequired[Ref]
    """Correlation ID. The reply or error echoes it."""
    sessionId: SessionId
    idempotencyKey: NotRequired[str]
    """Unique key chosen by the client. A message that repeats a successful one with its key within `idempotencyTime` gets the same reply,
    and has no further effect. Fails with `CONFLICT` if the key was used for a different message, and with `OUTCOME_UNKNOWN` if the
    gateway failed while it handled the first one. Requires `idempotencyKeys` in `welcome`. The SDKs set it for you.
    """
    turnId: TurnId
    """The queued turn."""
    text: NotRequired[Prompt]
    """New prompt. By default the prompt stays the same. Attachments always do."""
    position: NotRequired[int]
    """New position in the queue, starting at 1. A position beyond the end moves the turn to the end. Turns that interrupt the running one
    stay at the front. By default the position stays the same.
    """


class ChangedFile(TypedDict):
    """A file that differs between two trees."""

    path: WorkspacePath
    r"""If the path is not UTF-8, its bytes above 127 are written as `\xNN`."""
    oldPath: NotRequired[WorkspacePath]
    """Earlier path of a renamed file."""
    change: Literal["created", "modified", "deleted", "renamed"]
    """Kind of change."""
    mode: Literal["file", "executable", "link", "submodule"]
    """Type of the file; for a deleted one, its earlier type."""
    oldMode: NotRequired[Literal["file", "executable", "link", "submodule"]]
    """Earlier type. Present if it has changed."""
    additions: Count
    """Number of added lines; 0 for a binary file."""
    deletions: Count
    """Number of deleted lines; 0 for a binary file."""
    binary: bool
    """Whether git treats the file as binary."""
    fingerprint: NotRequired[str]
    """Identifies the change of this path, so that a client can remember that it was viewed. It stays the same when the change is committed,
    or other lines of the base change. In the scope `since`, it is that of the scope `branch` if that has the file.
    """
    generated: NotRequired[bool]
    """True for a lock file or a generated file, whose lines a client may fold. Absent otherwise. The name decides, unless `.gitattributes`
    has `linguist-generated`, `gitlab-generated` or `-diff`. Only the attributes of the session's base count, not those that it has changed.
    """
    uncommitted: NotRequired[bool]
    """True if the working file differs from HEAD, so that a pull request would lack that part. Absent otherwise, and for a turn."""
    hook: NotRequired[bool]
    """True if the file is a git hook or configures hooks, and so may run on the machine of whoever checks it out. Absent otherwise."""
    personal: NotRequired[Literal["included", "edited", "settings"]]
    """Present if the change is not, or not only, the work of the session. Absent for a turn, and once a user has committed the file.
    - `included`: the session began with this uncommitted change of a user.
    - `edited`: the same, and the session has changed the file further.
    - `settings`: the file has an agent's local settings, such as `.claude/settings.local.json`.
    """


class CommitSummary(TypedDict):
    """A commit of a session."""

    commit: GitObjectId
    subject: str
    """First line of its message."""


class UnpushedCommits(TypedDict):
    """Commits of a folder that a session builds on, and that the folder's remote lacked when it was last fetched. A push publishes them. Those
    that the session's last push has published do not count.
    """

    count: Count
    """Number of the commits."""
    commits: list[CommitSummary]
    """The newest of them, at most 100."""
    paths: list[WorkspacePath]
    """Files that they change, at most 100. The scope `push` has all of them."""


ChangedFilePage = TypedDict(
    "ChangedFilePage",
    {
        "items": list[ChangedFile],
        "nextCursor": Optional[Cursor],
        "from": GitObjectId,
        "to": GitObjectId,
        "totals": ChangeTotals,
        "checkpoint": GitObjectId,
        "head": Optional[GitObjectId],
        "branch": NotRequired[str],
        "hasUncommitted": bool,
        "onlyPersonalUncommitted": NotRequired[bool],
        "committedPersonal": NotRequired[list[WorkspacePath]],
        "unpushed": NotRequired[UnpushedCommits],
        "commits": list[CommitSummary],
        "skipped": NotRequired[list[SkippedPath]],
        "warning": NotRequired[ErrorMessage],
    },
)
"""A page of the files that differ between two trees, sorted by path."""

CheckName: TypeAlias = str
"""Name of a check of a pull request."""


class CheckSelection(TypedDict):
    """Request body for running checks again."""

    names: NotRequired[list[CheckName]]
    """Names of the checks. By default all that have `canRerun`."""


class ClaimCount(TypedDict):
    """Number of the things of one kind that a gateway owns."""

    kind: str
    """Kind of the claims, for example `session`. New versions of the gateway add kinds."""
    count: Count
    """Number of claims; at least 1."""


ClientEventId: TypeAlias = str
"""Event ID chosen by the sender, to make a retry safe. Within `roomRetention`, a room takes one event of a sender for each value."""

ClientId: TypeAlias = str
"""ID by which an application is registered at an issuer."""


class CommitReceipt(TypedDict):
    """Result of committing."""

    commit: GitObjectId
    tree: GitObjectId
    """Tree of the commit."""
    expectedTree: NotRequired[GitObjectId]
    """Tree that was to be committed. Present if a hook has changed the commit: review the difference before delivering it."""
    omitted: NotRequired[list[WorkspacePath]]
    """The `personal` files that a commit without `paths` has left uncommitted, at most 100. Absent if there are none."""


CompanyName: TypeAlias = str
"""Name of a company on the sign-in page, for example `Acme`."""


class ComparedFilePage(TypedDict):
    """A page of the files that differ between two sides of a comparison, sorted by path."""

    items: list[ChangedFile]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""
    totals: ChangeTotals
    """Size of the changes of all pages."""


SetupCommand: TypeAlias = str
"""Command for the shell."""


class Comparison(TypedDict):
    """Attempts at one task, with the results of each attempt's code on the existing tests and on the tests of every attempt."""

    id: ComparisonId
    sessionId: SessionId
    """Session that the attempts were forked from. The comparison is visible to those who can see this session."""
    name: SessionName
    """Display name of the comparison."""
    text: Prompt
    """Prompt that every attempt received."""
    state: ComparisonState
    needsPerson: NotRequired[bool]
    """True while an attempt is `waiting`."""
    round: int
    """Number of the round that the results belong to. Feedback and retesting each begin a new one."""
    repositoryId: NotRequired[RepositoryId]
    """Registered repository of the session."""
    testCommand: NotRequired[SetupCommand]
    """Test command of this round. Without one, only changes and cost are compared."""
    hint: NotRequired[str]
    """Advice for people, such as how to add a test command."""
    keptSessionId: NotRequired[SessionId]
    """Session of the attempt that was kept."""
    createdBy: UserId
    """User who started the comparison."""
    createdAt: Instant
    """Time of the start."""
    updatedAt: Instant
    """Time of the last change."""
    base: dict[str, Any]
    """The code before the task."""
    attempts: list[Attempt]
    """The attempts, in the order of the request."""


class ComparisonEstimate(TypedDict):
    """Credits and test runs that a comparison needs."""

    reservedCredits: NotRequired[Decimal]
    """Credits that all attempts reserve together. Absent if they reserve none."""
    attempts: list[AttemptEstimate]
    """The attempts, in the order of the request."""
    testRuns: Count
    """Maximum number of test runs: (n + 1)² for n attempts, or 0 without a test command."""
    testCommand: NotRequired[SetupCommand]
    """Test command of the repository."""
    hint: NotRequired[str]
    """Advice for people, such as how to add a test command."""


class NewAttempt(TypedDict):
    """Agent and settings of an attempt to start."""

    agentType: AgentType
    settings: NotRequired[SettingValues]
    """Mode, model and other options of the agent, as in `NewSession`."""
    name: NotRequired[SessionName]
    """Display name of the attempt. By default it is named after its agent."""


class ComparisonEstimateRequest(TypedDict):
    """Request body for estimating a comparison."""

    sessionId: NotRequired[SessionId]
    """Session that the attempts would be forked from."""
    repositoryId: NotRequired[RepositoryId]
    """Repository of a new task. With `sessionId`, any other than that of the session fails with `NOT_FOUND`."""
    projectId: NotRequired[ProjectId]
    """Project of a new task."""
    attempts: list[NewAttempt]
    """Attempts to start. An agent may occur several times."""


class ComparisonPage(TypedDict):
    """A page of comparisons, newest first."""

    items: list[Comparison]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


ConfigScope: TypeAlias = Literal[
    "user",
    "tenant",
    "session",
    "project",
    "device",
]
"""Configuration scopes. Each scope is a namespace of the configuration store within the caller's tenant. User and tenant are
always those of the caller; the parameters `userId` and `tenantId` fail with `INVALID_MESSAGE`. Reading requires the first
permission, writing requires both.
"""

DeviceId: TypeAlias = str
"""Device ID, chosen by the client. Unique among the devices of a user."""

ConfigKey: TypeAlias = str
"""Key of an entry within its scope: 1 to 512 bytes of UTF-8 without control characters or unpaired surrogates, but not `.` or
`..`. The keys `project` in the scope `project` and `device` in the scope `device` can be written only over REST.
"""

ConfigVersion: TypeAlias = int
"""Number of writes to a key, including deletions. As `cas`: the version that the entry must have; 0 means that the entry must
not exist.
"""


class ConfigSetOperation(TypedDict):
    """Batch operation that creates or replaces an entry."""

    op: Literal["set"]
    scope: ConfigScope
    """Configuration scope that the operation applies to."""
    sessionId: NotRequired[SessionId]
    """Required for the scope `session`, invalid for others."""
    projectId: NotRequired[ProjectId]
    """Required for the scope `project`, invalid for others."""
    deviceId: NotRequired[DeviceId]
    """Required for the scope `device`, invalid for others."""
    key: ConfigKey
    value: Any
    """New value: any JSON."""
    cas: NotRequired[ConfigVersion]
    """Version that the entry must have; 0 if it must not exist. Otherwise the batch fails with `VERSION_CONFLICT`."""
    expiresAt: NotRequired[int]
    """Expiry time in Unix milliseconds. By default, the entry does not expire."""


class ConfigDeleteOperation(TypedDict):
    """Batch operation that deletes an entry. Succeeds if the entry does not exist."""

    op: Literal["delete"]
    scope: ConfigScope
    """Configuration scope that the operation applies to."""
    sessionId: NotRequired[SessionId]
    """Required for the scope `session`, invalid for others."""
    projectId: NotRequired[ProjectId]
    """Required for the scope `project`, invalid for others."""
    deviceId: NotRequired[DeviceId]
    """Required for the scope `device`, invalid for others."""
    key: ConfigKey
    cas: NotRequired[ConfigVersion]
    """Version that the entry must have. Otherwise the batch fails with `VERSION_CONFLICT`."""


ConfigOperation: TypeAlias = Union[
    ConfigSetOperation,
    ConfigDeleteOperation,
]
"""An operation of a batch."""


class ConfigBatchParams(TypedDict):
    """Executes several operations atomically. They can belong to different scopes. If one fails, none takes effect."""

    operations: list[ConfigOperation]
    """Operations in the order of their execution."""


class ConfigBatchResult(TypedDict):
    """Result of a batch."""

    versions: list[ConfigVersion]
    """Resulting version for each operation, in the same order. For the deletion of a missing entry: the last version of the key,
    or 0 if it never existed.
    """


class ConfigDeleteParams(TypedDict):
    """Deletes an entry. Succeeds if the entry does not exist."""

    scope: ConfigScope
    """Configuration scope that the operation applies to."""
    sessionId: NotRequired[SessionId]
    """Required for the scope `session`, invalid for others."""
    projectId: NotRequired[ProjectId]
    """Required for the scope `project`, invalid for others."""
    deviceId: NotRequired[DeviceId]
    """Required for the scope `device`, invalid for others."""
    key: ConfigKey
    cas: NotRequired[ConfigVersion]
    """Version that the entry must have. Otherwise fails with `VERSION_CONFLICT`."""


class ConfigDeleted(TypedDict):
    """Result of deleting an entry."""

    deleted: bool
    """False if the entry did not exist."""


class ConfigGetParams(TypedDict):
    """Returns an entry. Fails with `NOT_FOUND` if it does not exist. The result reflects every write acknowledged by the same
    gateway. Writes through other gateways become visible within milliseconds, or within seconds while a node of the store hangs.
    """

    scope: ConfigScope
    """Configuration scope that the operation applies to."""
    sessionId: NotRequired[SessionId]
    """Required for the scope `session`, invalid for others."""
    projectId: NotRequired[ProjectId]
    """Required for the scope `project`, invalid for others."""
    deviceId: NotRequired[DeviceId]
    """Required for the scope `device`, invalid for others."""
    key: ConfigKey


class ConfigItem(TypedDict):
    """An entry of a scope."""

    key: ConfigKey
    value: Any
    """Value of the entry: any JSON."""
    version: ConfigVersion


ConfigKeyPrefix: TypeAlias = str
"""Prefix of a key. Empty for all keys. At most 512 bytes."""


class ConfigListParams(TypedDict):
    """Lists the entries of a scope, sorted by key."""

    scope: ConfigScope
    """Configuration scope that the operation applies to."""
    sessionId: NotRequired[SessionId]
    """Required for the scope `session`, invalid for others."""
    projectId: NotRequired[ProjectId]
    """Required for the scope `project`, invalid for others."""
    deviceId: NotRequired[DeviceId]
    """Required for the scope `device`, invalid for others."""
    prefix: NotRequired[ConfigKeyPrefix]
    """Return only entries whose keys start with this prefix."""
    limit: NotRequired[int]
    """Maximum number of entries to return. A page can contain fewer, even if more pages follow."""
    cursor: NotRequired[str]
    """The `nextCursor` of the previous page. Omit it to get the first page."""


ConfigRevision: TypeAlias = int
"""Revision of the configuration store. Increases with every batch of changes."""


class ConfigPage(TypedDict):
    """A page of a scope's entries."""

    items: list[ConfigItem]
    """Entries of this page."""
    revision: ConfigRevision
    """Revision of the returned entries. Pass it as `since` to `config/subscribe` to receive all later changes."""
    nextCursor: NotRequired[str]
    """Pass it as `cursor` to get the next page. Absent on the last page."""


class ConfigSetParams(TypedDict):
    """Creates or replaces an entry."""

    scope: ConfigScope
    """Configuration scope that the operation applies to."""
    sessionId: NotRequired[SessionId]
    """Required for the scope `session`, invalid for others."""
    projectId: NotRequired[ProjectId]
    """Required for the scope `project`, invalid for others."""
    deviceId: NotRequired[DeviceId]
    """Required for the scope `device`, invalid for others."""
    key: ConfigKey
    value: Any
    """New value: any JSON."""
    cas: NotRequired[ConfigVersion]
    """Version that the entry must have; 0 if it must not exist. Otherwise fails with `VERSION_CONFLICT`, and
    `data.currentVersion` contains the current version.
    """
    expiresAt: NotRequired[int]
    """Expiry time in Unix milliseconds. By default, the entry does not expire."""


class ConfigSubscribeParams(TypedDict):
    """Subscribes to the changes of a scope. Each change is sent exactly once as `config/update`, in the order of revisions,
    regardless of the connection or gateway that made it. With `since`, the changes after that revision are sent first. Updates
    may arrive before the response.

    Subscribing again with `since` restarts the subscription. Subscribing again without `since` leaves it unchanged and returns a
    `revision` up to which all changes have been sent, so that a client can advance its cursor while nothing changes. While the
    caller lacks permission to read the scope, no updates are sent.
    """

    scope: ConfigScope
    """Configuration scope that the operation applies to."""
    sessionId: NotRequired[SessionId]
    """Required for the scope `session`, invalid for others."""
    projectId: NotRequired[ProjectId]
    """Required for the scope `project`, invalid for others."""
    deviceId: NotRequired[DeviceId]
    """Required for the scope `device`, invalid for others."""
    since: NotRequired[ConfigRevision]
    """Revision of the last change that the client knows. Fails with `COMPACTED` if later changes are no longer available."""


class ConfigSubscribed(TypedDict):
    """State of the subscription to a scope."""

    subscribed: bool
    """True if the connection is subscribed now."""
    revision: NotRequired[ConfigRevision]
    """Changes with higher revisions will be sent. With `since`, the changes up to this revision are sent first."""


class ConfigUnsubscribeParams(TypedDict):
    """Ends the subscription to a scope. Updates may still arrive before the response, but not after it."""

    scope: ConfigScope
    """Configuration scope that the operation applies to."""
    sessionId: NotRequired[SessionId]
    """Required for the scope `session`, invalid for others."""
    projectId: NotRequired[ProjectId]
    """Required for the scope `project`, invalid for others."""
    deviceId: NotRequired[DeviceId]
    """Required for the scope `device`, invalid for others."""


class ConfigUpdate(TypedDict):
    """Reports a change of an entry in a subscribed scope."""

    scope: ConfigScope
    """Configuration scope that the operation applies to."""
    sessionId: NotRequired[SessionId]
    """Required for the scope `session`, invalid for others."""
    projectId: NotRequired[ProjectId]
    """Required for the scope `project`, invalid for others."""
    deviceId: NotRequired[DeviceId]
    """Required for the scope `device`, invalid for others."""
    key: ConfigKey
    value: Any
    """New value. Null if the entry was deleted or has expired."""
    version: ConfigVersion
    """Version of the entry after the change."""
    revision: ConfigRevision
    """Revision of the change. Pass the last one as `since` when subscribing again."""
    op: Literal["set", "delete", "expire"]
    """Kind of change: written, deleted, or expired."""
    updatedBy: str
    """ID of the user who made the change. `concordance` if the entry expired."""


class ConfigValue(TypedDict):
    """Value and version of an entry."""

    value: Any
    """Value of the entry: any JSON."""
    version: ConfigVersion
    stale: NotRequired[bool]
    """True if the configuration store is unavailable and the value is the last known one."""


class ConfigWritten(TypedDict):
    """Result of writing an entry."""

    version: ConfigVersion
    """New version of the entry."""


class Connected(TypedDict):
    """Sent after `welcome`. Identifies the connection and announces the heartbeat interval."""

    type: Literal["connected"]
    clientId: Uuid
    """ID of this connection, also written to the gateway's log. Quote it in support requests."""
    heartbeatIntervalMs: int
    """Heartbeat interval in milliseconds. Clients SHOULD treat the connection as lost if nothing arrives for longer than
    this plus a grace period.
    """
    ts: UnixMillis
    """Current time of the server, in Unix milliseconds."""


class ConversationReference(TypedDict):
    """A conversation that was started."""

    seq: Seq
    """`seq` of its `conversation.started`."""
    agentType: AgentType
    """Agent type of the conversation."""


CopyFilePattern: TypeAlias = str
"""Pattern of files, written like a line of `.gitignore`."""

CopyFiles: TypeAlias = list[CopyFilePattern]
"""Patterns of files, written like the lines of `.gitignore`."""

RepositoryOwner: TypeAlias = str
"""Owner of a repository at GitHub: a user or an organization."""

RepositoryName: TypeAlias = str
"""Name of a repository at GitHub."""


class RepositoryReference(TypedDict):
    """A repository at GitHub, as a short form of a `SourceReference`.

    The gateway looks it up through the tenant's GitHub integration, and registers it unless it is registered. That needs no
    `integration:manage`. The new repository is named `owner/name`, has no credential and no commands, and is not trusted. The request fails
    with `INTEGRATION_NOT_CONNECTED` if GitHub is not connected, with `NOT_FOUND` if the repository or `ref` does not exist, and with
    `CONFLICT` if the tenant cannot register more `repositories`.

    If the owner has renamed a registered repository, naming it by its former name updates its location.

    A project or an import can name a repository before GitHub is connected. Its location then has the server `github.invalid`, until it is
    used with a connection.
    """

    owner: RepositoryOwner
    name: RepositoryName
    ref: NotRequired[GitReference]
    """Branch or tag to check out. By default the repository's default branch."""


PullRequestPage: TypeAlias = str
"""URL of the page of a pull request."""


class SourceReference(TypedDict):
    """A registered repository that a session begins with.

    The clone has no stash, and submodules come without their history. Outside of development mode, the only git setting that it gets from a
    folder is `core.hooksPath`, if that names a folder of the repository. Agents fetch and push through a proxy of the gateway. It lets them
    reach only their own repository, and push neither tags nor push options. To a folder's remote they can push only HEAD or one of its
    ancestors. `GH_REPO` names the repository for `gh`, and `gh pr create` needs `--head`.

    In development mode, the agent also gets what it stores by the path of the folder. For Claude Code, that is the user's trust, MCP
    servers, plugins, memory, and the instructions in parent folders. A sandbox gets a copy of the memory. For Codex and Gemini CLI, it is
    the user's trust. `.gemini/.env` is copied only if `copyFiles` names it.
    """

    repositoryId: RepositoryId
    ref: NotRequired[GitReference]
    """Branch or tag to begin from. By default the branch that is checked out in a folder, and otherwise the default branch. In development
    mode, also a branch of a folder's remote, such as `origin/login`. With `pullRequest`, it names the base of that pull request.
    """
    pullRequest: NotRequired[Union[PullRequestNumber, PullRequestPage]]
    """Pull request to begin from, by its number or the URL of its page. For a folder, this requires development mode, and a number refers to
    its remote `upstream` if it has one. Fails with `NOT_FOUND` if it does not exist, and with `INVALID_MESSAGE` for another repository.
    """
    includeUncommitted: NotRequired[bool]
    """If true, the session also gets the uncommitted files of a folder, as they are now. Fails with `INVALID_MESSAGE` for other kinds, with
    `pullRequest`, and if `ref` is not the branch that is checked out.

    It does not get those within submodules or nested repositories, unreadable files, or untracked files above 100 MiB.
    """
    preferUpstream: NotRequired[bool]
    """If true, the session begins from the upstream of a folder's branch if the branch is behind it and has no commits of its own. The folder
    is not changed. It has no effect outside of development mode, nor with `includeUncommitted` or `pullRequest`.

    Merging the work into the folder then also brings the commits of the upstream. Submodules still come from the folder, so one stays
    empty if the folder lacks its new commit.
    """


McpServerValue: TypeAlias = str
"""An argument, or the value of a variable or header, of an MCP server. It is stored encrypted and never returned."""

McpTransport: TypeAlias = Literal[
    "stdio",
    "http",
    "sse",
]
"""Transport of an MCP server: `stdio` for a program, `http` for streamable HTTP, `sse` for HTTP with server-sent events."""


class McpServerConfig(TypedDict):
    """Configuration of a server of the Model Context Protocol. It has either `command` or `url`. A request with other fields here fails with
    `INVALID_MESSAGE`.
    """

    command: NotRequired[str]
    """Program to run on the gateway's machine, in the session's workspace: a path, or a name to look up in `PATH`."""
    args: NotRequired[list[McpServerValue]]
    """Command-line arguments. Only with `command`."""
    env: NotRequired[dict[str, McpServerValue]]
    """Environment variables of the program, by name. Only with `command`."""
    url: NotRequired[str]
    """HTTP or HTTPS URL of the server. Its host must be public, or in a network of `WEBHOOK_ALLOW`."""
    headers: NotRequired[dict[str, McpServerValue]]
    """HTTP headers of each request, by name. Only with `url`."""
    type: NotRequired[McpTransport]
    """Transport of the server. Defaults to `stdio` with `command`, and to `http` with `url`."""


McpServerName: TypeAlias = str
"""Name of an MCP server. Agents use it as the prefix of the server's tools."""


class CreateSession(TypedDict):
    """Creates a session. Its agent starts with the first turn, unless the session was prepared by `PUT /api/v1/prepared-session`."""

    type: Literal["create_session"]
    ref: NotRequired[Ref]
    """Correlation ID. The reply or error echoes it."""
    idempotencyKey: NotRequired[str]
    """Unique key chosen by the client. A message that repeats a successful one with its key within `idempotencyTime` gets the same reply,
    and has no further effect. Fails with `CONFLICT` if the key was used for a different message, and with `OUTCOME_UNKNOWN` if the
    gateway failed while it handled the first one. Requires `idempotencyKeys` in `welcome`. The SDKs set it for you.
    """
    agentType: NotRequired[AgentType]
    """Type of agent to run, as listed in the agent catalogue. Fails with `AGENT_NOT_FOUND` if unknown. Required unless the
    project has a default.
    """
    name: NotRequired[SessionName]
    """Display name of the session. A session without one is named after the first line of its first prompt."""
    visibility: NotRequired[SessionVisibility]
    """Audience of the session. By default the tenant's setting `sessions.defaultVisibility`, or else `tenant`."""
    projectId: NotRequired[ProjectId]
    """Project that the session belongs to. By default it belongs to none."""
    repository: NotRequired[Optional[RepositoryReference]]
    """Short form of `source` for a repository at GitHub. By default the session has the repository of its project; null for none."""
    source: NotRequired[SourceReference]
    """Registered repository of which the session gets its own clone and branch. Excludes `repository`, and replaces that of the project."""
    branchHint: NotRequired[SessionName]
    """Words for the name of the session's branch in place of `name`, such as the first ones of its task."""
    settings: NotRequired[SettingValues]
    """Mode, model and other options of the agent. Each takes precedence over the default of the project, and that over the default of the
    agent catalogue. If the agent does not offer a value, turns fail with `AGENT_FAILED`, and the message names the values on offer.
    """
    metadata: NotRequired[dict[str, Any]]
    """Custom data of the client. The gateway only stores it."""
    instructions: NotRequired[SessionInstructions]
    """Standing instructions for the agent, in addition to its own. They apply to every turn, and cannot be changed later."""
    mcpServers: NotRequired[dict[str, McpServerConfig]]
    """MCP servers of the session by `McpServerName`, in addition to those of its agent. Requires the permission `session:write`. Fails with
    `INVALID_MESSAGE` if the agent cannot use one of them.
    """
    mcpServerNames: NotRequired[list[McpServerName]]
    """Names of the tenant's MCP servers that the session has, in addition to `mcpServers`. Requires the permission `session:write`. Fails
    with `INVALID_MESSAGE` if one of them does not exist, or if the agent cannot use it.
    """


class Credential(TypedDict):
    """A key, token or password for agents and integrations. Its value can be replaced, but never read.

    Running agents that use a changed credential are restarted before their next turn. While the configuration store is unavailable, only
    credentials that the gateway has read before can be used. Redaction also covers the keys of the agent's catalogue entry, and values in
    JSON and URLs.

    Personal credentials and sign-ins belong to one tenant. A member can override the credentials and known provider keys of an agent's
    entry, but no addresses such as `…_BASE_URL`. With a personal key or sign-in, the agent does not receive the tenant's or the operator's
    keys for the same provider. Imported sessions use no personal credentials, except for logs of agents that members import themselves.
    Backups contain sign-ins only with `--include-keys`.

    A session permanently stops being its creator's own work after another member's prompt, guidance, answer, saved file or terminal. The
    same holds once an API key, an automation, a room or a chat channel has directed it, even in the creator's name. Forks of such a session
    are never a member's own work, and neither are imports, except for their own logs. A review or comparison of such work keeps the tenant's
    credentials, even if a member continues in the reviewer's session or keeps an attempt. A turn, a summary or a draft in another member's
    session also uses the tenant's credentials.
    """

    name: CredentialName
    usedBy: list[str]
    """Paths of what uses the credential, for example `agents/claude`, `mcp-servers/docs` or `repositories/{repositoryId}`. Empty if nothing does."""
    lastUsedAt: NotRequired[Instant]
    """Time of the last use, to within 5 minutes. Absent before the first one."""
    updatedAt: Instant
    """Time of the last change."""
    updatedBy: UserId
    """User who made the last change."""


class CredentialPage(TypedDict):
    """A page of credentials, by name."""

    items: list[Credential]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


class CreditBalance(TypedDict):
    """Credits of a tenant.

    Turns from before the first grant are never charged, even if they are still running or queued. A turn that cannot reserve more credits
    ends. However a turn ends, it is charged for what it has used. The short request that names a session is free.

    A model agent reserves what each request may cost. It counts the input at 4 bytes a token, at the price of a cache write if that is
    higher, and an answer of `outputTokens`, or else of 4,000 tokens. If the balance covers only the input, one turn may use the last
    credits. The balance can thus become negative by the cost of one request, or by more if answers are longer than what was reserved. Set
    `outputTokens` to prevent the latter. With an unmetered agent program, it can become negative by the cost of all running requests.

    The key proxy reserves credits as a model agent does, also for the requests of an agent's commands:

    - Parallel requests wait if the credits do not cover all of them. While the gateway restarts, a turn continues as far as its reserved
    credits cover.
    - Requests are not counted if they are open when the agent host is killed or loses its session to another gateway. The agent's `cost` is
    charged only if tokens have no price.
    - A turn without an answered request costs no tokens, unless the agent reports usage. It costs `unreported` if the agent uses a sign-in,
    or if it has sent no request and is not Claude Code, Codex or Gemini CLI, because it may have reached its model in another way.
    - Agents ask for the title of a session late. A request that outlasts a completed turn is therefore charged to that turn. So are two
    further ones within 30 seconds, if the turn's unused reservation would have covered their input. They appear in the ledger and the
    usage tables, but not in the turn's `usage`, and can make the balance negative.
    - Any other request between turns starts a turn of the agent, which is charged. After a stop or a failure, requests are rejected until
    the next prompt.
    - The test of an agent is charged to the member who runs it. It appears in the ledger, but not in the usage tables.
    """

    available: Decimal
    """Credits that new turns can reserve. Negative if a turn has used more than was left."""
    reserved: Decimal
    """Credits reserved for turns that have not ended."""
    charged: bool
    """Whether turns are charged. False until the tenant is granted credits."""
    mayGrant: bool
    """Whether the caller may grant credits."""


class CreditGrant(TypedDict):
    """Credits that were granted."""

    amount: CreditAmount
    note: str
    """Reason of the grant. Empty if none was given."""
    createdAt: Instant
    """Time of the grant."""


Day: TypeAlias = str
"""Day in UTC, for example `2026-12-24`."""


class DeleteSession(TypedDict):
    """Deletes a session permanently, including its log and workspace. A running turn is stopped and the agent is shut down.
    For its creator, `session:delete_own` suffices.
    """

    type: Literal["delete_session"]
    ref: NotRequired[Ref]
    """Correlation ID. The reply or error echoes it."""
    sessionId: SessionId
    idempotencyKey: NotRequired[str]
    """Unique key chosen by the client. A message that repeats a successful one with its key within `idempotencyTime` gets the same reply,
    and has no further effect. Fails with `CONFLICT` if the key was used for a different message, and with `OUTCOME_UNKNOWN` if the
    gateway failed while it handled the first one. Requires `idempotencyKeys` in `welcome`. The SDKs set it for you.
    """


DeliveryKind: TypeAlias = Literal[
    "branch",
    "merge",
    "apply",
]
"""Way in which work gets into the folder of a repository.
- `branch`: the folder gets the session's branch. Its files and its HEAD stay unchanged.
- `merge`: the commit is merged into the branch that is checked out.
- `apply`: the difference since the session began is applied to the working files, without a commit.
"""


class DeliveryReceipt(TypedDict):
    """Result of a delivery."""

    how: DeliveryKind
    branch: NotRequired[str]
    """Branch of the folder that has the work now. Absent for `apply`."""
    commit: NotRequired[GitObjectId]
    """Newest commit of that branch. Absent for `apply`."""
    unchanged: NotRequired[bool]
    """True if the folder already had the work, so that nothing has changed. Absent otherwise."""
    warning: NotRequired[ErrorMessage]
    """Warning that the session's pull request stays open, or that the hook `post-merge` did not run or has failed. The merge is complete."""


class DeliveryWays(TypedDict):
    """The ways in which the work of a session can leave its workspace."""

    ways: list[Literal["pull_request", "push", "merge", "branch", "apply"]]
    """The possible ways, the most useful one first: `pull_request`, `push`, or a `DeliveryKind`. Empty if the session began without a
    repository, works in place, or can no longer use its repository.
    """
    ownLogin: NotRequired[str]
    """Present if a pull request needs the user's own login: the URL to set as `ownLogin` of the repository once they have agreed."""
    landingWays: NotRequired[list[LandingWay]]
    """The ways in which the work can land, with the default first. Absent if there is none. All but `pull_request` need `testCommand`."""
    testCommand: NotRequired[str]
    """The test command of the repository. Absent if it has none."""


class DependencyCheck(TypedDict):
    """Result of checking a dependency of the gateway."""

    name: str
    """Name of the dependency, for example `storage`."""
    status: Literal["ok", "failed"]
    """`failed` if the check reported an error or took longer than 2 seconds."""
    latencyMs: float
    """Duration of the check in milliseconds."""
    required: bool
    """If true, the gateway is not ready without this dependency."""
    reason: NotRequired[ErrorMessage]
    """Cause of the failure, if an operator can fix it: the addresses that were tried and how each of them responded."""


class DetachProcess(TypedDict):
    """Unsubscribes from the screen of a process. The process continues. Succeeds also if the connection is not attached."""

    type: Literal["detach_process"]
    ref: NotRequired[Ref]
    """Correlation ID. The reply or error echoes it."""
    sessionId: SessionId
    processId: ProcessId


PairedDeviceId: TypeAlias = str
"""ID of a paired device."""


class Device(TypedDict):
    """A device of the caller. Stored as the entry `device` in the device's configuration scope."""

    id: DeviceId
    """Device ID, chosen by the client."""
    name: str
    """Display name."""
    platform: NotRequired[str]
    """Platform of the device, for example `ios` or `web`."""
    pushToken: NotRequired[str]
    """Push notification token."""
    capabilities: NotRequired[dict[str, Any]]
    """Capabilities of the device, defined by the client."""
    pairedDeviceId: NotRequired[PairedDeviceId]
    """The paired device that has written this entry. Push messages end when it is revoked."""
    updatedAt: Instant
    """Time of the last change."""


class DevicePage(TypedDict):
    """A page of the caller's devices."""

    items: list[Device]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


class DiffHunk(TypedDict):
    """Changed lines of a file, with the lines around them."""

    oldStart: Count
    """Number of its first line in the earlier file."""
    oldLines: Count
    """Number of its lines in the earlier file."""
    newStart: Count
    """Number of its first line in the new file."""
    newLines: Count
    """Number of its lines in the new file."""
    lines: list[str]
    """Lines as in a unified diff: each begins with a space, `+`, `-` or a backslash, and has no line feed."""


class GroupRole(TypedDict):
    """A rule that gives the people in a group of the company a role."""

    group: str
    """The group as the provider's claim names it, or its `displayName` or `externalId` in SCIM. Case does not matter."""
    role: RoleName


class DirectoryRules(TypedDict):
    """Rules by which the directory behind a single sign-on provider decides about members."""

    required: NotRequired[bool]
    """Whether members must use single sign-on. It needs `emergencyOwner`. API keys are not affected. By default false."""
    emergencyOwner: NotRequired[UserId]
    """ID or email address of the owner who can sign in with a password or passkey although single sign-on is required, and whose role no
    group changes. If they cease to be an owner, the owner who joined first takes their place. Responses have the ID.
    """
    maxAgeMinutes: NotRequired[int]
    """Time after which a sign-in to the tenant ends, however much it is used. By default, `singleSignOnAge` limits single sign-ons."""
    groupRoles: NotRequired[list[GroupRole]]
    """Roles of groups. The first rule that matches applies."""
    groupsClaim: NotRequired[str]
    """Claim of the ID token or of the UserInfo endpoint that lists a person's groups. By default `groups`."""
    groupsScope: NotRequired[str]
    """Further scope that a sign-in requests, if the provider sends groups only then."""
    successor: NotRequired[UserId]
    """ID or email address of the member who gets the automations of people whom the directory deactivates. By default, and if that member
    cannot run them, it is the owner who joined first. Responses have the ID.
    """


class DiscardReceipt(TypedDict):
    """Result of discarding changes."""

    discardId: DiscardId


class DiskSpace(TypedDict):
    """The file system that holds the workspaces."""

    sizeBytes: Count
    """Capacity."""
    freeBytes: Count
    """Space that the gateway can still use."""


GithubTitle: TypeAlias = str
"""Title of an issue or pull request."""

GithubText: TypeAlias = str
"""Text in Markdown."""


class DraftProblem(TypedDict):
    """Reason why a draft has plain texts."""

    code: ErrorCode
    message: ErrorMessage


class Draft(TypedDict):
    """Texts for the work of a session, to be edited and then sent with a commit or a pull request.

    They can quote strangers, so mentions get an invisible space, and a name like `@types/node` becomes code.
    In the message and the title, `closes #1` becomes `closes (#1)`, and
    `[skip ci]` becomes `(skip ci)`.
    """

    message: str
    """Message for a commit of the uncommitted changes."""
    title: GithubTitle
    """Title for a pull request with all changes of the session."""
    body: GithubText
    """Its description in Markdown, which follows the repository's template. It ends with the findings that reviews have reproduced."""
    source: Literal["agent", "plain"]
    """`agent` if a model has written the texts; `plain` if the gateway has derived them from names, commits and files."""
    problem: NotRequired[DraftProblem]
    """Present if the agent could not be asked, or has failed. Absent for an agent that cannot draft."""


EmailAddress: TypeAlias = str
"""Email address."""

FlagName: TypeAlias = str
"""Name of a flag, for example `new-editor`."""


class EnabledFlags(TypedDict):
    """Flags that are on for a tenant."""

    flags: list[FlagName]
    """Names of the flags in alphabetical order."""


EncryptionKeyId: TypeAlias = str
"""Name of a key that encrypts secrets."""

EntryOrder: TypeAlias = Literal[
    "newest",
    "oldest",
]
"""Order of entries."""

EntryTypePrefixes: TypeAlias = list[EntryTypePrefix]
"""Prefixes of the types of entries that a webhook receives."""

Epoch: TypeAlias = str
"""Identifies an incarnation of a session's log. Restoring a log from a backup or forking it creates a new epoch, and so does a crash of
the machine that may have lost events.

By default, a power cut loses no event. With `DATA_SYNC=interval`, clients may have seen events whose numbers are then assigned again.
Every session and room that was opened since the gateway's last start then gets a new epoch. A mere `kill -9` does not cause that.

- A client that resumes with the old epoch gets `resume: "reset"` and all events.
- A client that joins or streams with only `afterSeq` or `Last-Event-ID` gets the same whenever that number is beyond the last event that
survived, also on later reconnects. So always send `epoch`.
- A request for a page of JSON gets the events after `afterSeq`. Compare the `epoch` of the page.
- A reader of the journal whose entry was lost gets `COMPACTED`.
"""


class EventPage(TypedDict):
    """A page of a session's event log."""

    items: list[DurableEvent]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""
    lastSeq: Count
    """Sequence number of the newest event in the log. 0 if the log is empty."""
    epoch: Epoch
    """Epoch of the log that `seq` and `lastSeq` refer to."""


class Events(TypedDict):
    """Reply to `get_events`."""

    type: Literal["events"]
    ref: NotRequired[Ref]
    """The `ref` of the message that this event answers. Absent if that message had none, and in announcements."""
    sessionId: SessionId
    events: list[DurableEvent]
    """Events of the log in order, identical to those sent live. Limited to `eventsPageBytes`."""
    lastSeq: Count
    """`seq` of the newest event of the log; 0 if the log is empty."""
    hasMore: bool
    """True if the log has events after the last one of this page."""


class ExpiredSession(TypedDict):
    """A session that a retention policy would archive or delete."""

    id: SessionId
    name: SessionName
    action: Literal["archive", "delete"]
    """Effect of the policy on the session."""
    lastUsedAt: Instant
    """Time from which its days are counted."""


JobId: TypeAlias = str
"""ID of a job, assigned by the gateway."""

TransferState: TypeAlias = Literal[
    "queued",
    "running",
    "done",
    "failed",
    "cancelled",
]
"""State of an export or import."""

ExportExtent: TypeAlias = Literal[
    "tenant",
    "sessions",
    "session",
]
"""Extent of an export."""


class UploadedFile(TypedDict):
    """An uploaded file. It belongs to the tenant, and its content never changes."""

    id: FileId
    name: str
    """File name, without folders and control characters."""
    mimeType: str
    """Media type, for example `image/png`. Determined from the content, otherwise as declared by the client."""
    size: Count
    """Size in bytes."""
    hash: ContentHash
    createdBy: UserId
    """User who uploaded the file."""
    createdAt: Instant
    """Time of the upload."""
    expiresAt: NotRequired[Instant]
    """Time at which the file is deleted or, if it is deleted already, removed permanently. Absent if it stays until somebody deletes it."""
    deletedAt: NotRequired[Instant]
    """Time at which the file was deleted. Present only in the list of deleted files."""


TransferKind: TypeAlias = Union[
    str,
    Literal["sessions"],
    Literal["projects"],
    Literal["files"],
    Literal["skills"],
    Literal["automations"],
    Literal["settings"],
    Literal["roles"],
    Literal["rooms"],
    Literal["repositories"],
]
"""Kind of the items that are exported or imported. New versions of the gateway add kinds."""


class TransferCount(TypedDict):
    """Numbers of the items of one kind."""

    kind: TransferKind
    done: Count
    """Items that were exported or imported. In a dry run, those that would be."""
    existing: Count
    """Items that were not imported because the tenant has them already."""
    failed: Count
    """Items that were left out because of an error."""


class TransferReport(TypedDict):
    """Result of an export."""

    counts: list[TransferCount]
    """Numbers of items, for each kind of which there are any."""
    bytes: Count
    """Size of the content before compression, in bytes."""
    contentHash: NotRequired[ContentHash]
    """Hash of all entries of the archive except the lists of members and credentials. Two tenants with the same content have the same hash.
    Absent for conversations of other products.
    """
    errors: Count
    """Number of problems with the severity `error`."""
    warnings: Count
    """Number of problems with the severity `warning`."""


class Export(TypedDict):
    """An export into a ZIP archive."""

    id: JobId
    """ID of the export or import, and of its job. Cancel the job to stop it."""
    state: TransferState
    progress: float
    """Finished share of the work, from 0 to 1."""
    message: NotRequired[str]
    """Current step of the work. Absent unless the state is `queued` or `running`."""
    error: NotRequired[str]
    """Reason for which it has failed, or for which it waits for another attempt."""
    createdAt: Instant
    """Time of the request."""
    endedAt: NotRequired[Instant]
    """Time at which it ended."""
    what: ExportExtent
    sessionId: NotRequired[SessionId]
    """The session to export. Required if `what` is `session`, and not allowed otherwise."""
    file: NotRequired[UploadedFile]
    """The archive: an uploaded file that only the caller can read. Present when the state is `done`."""
    expiresAt: NotRequired[Instant]
    """Time at which the archive is deleted, or was deleted because the caller has `keptExports` newer ones."""
    report: NotRequired[TransferReport]
    """Present when the state is `done`."""


class ExportPage(TypedDict):
    """A page of exports, newest first."""

    items: list[Export]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


class FacetCount(TypedDict):
    """Number of results that have a value."""

    value: str
    """Value of the field."""
    count: Count
    """Number of the results."""


class FailedCheck(TypedDict):
    """A failed check of a pull request."""

    id: FeedbackId
    name: str
    """Name of the check."""
    status: Literal["new", "sent"]
    """Whether the agent has received it."""
    url: NotRequired[str]
    """Page with the details."""
    log: NotRequired[str]
    """Its annotations, followed by the lines of its log around the failure or else by its description. Colours and recognizable secrets are
    removed. Absent if the gateway can read none of these.
    """


class FeedbackSelection(TypedDict):
    """Request body for sending feedback to the agent."""

    ids: NotRequired[list[FeedbackId]]
    """Threads and checks to send, whatever their status. By default those that are `new`."""


class FileContent(TypedDict):
    """Reply to `read_file` and `file_at_iteration`."""

    type: Literal["file_content"]
    ref: NotRequired[Ref]
    """The `ref` of the message that this event answers. Absent if that message had none, and in announcements."""
    sessionId: SessionId
    path: WorkspacePath
    content: str
    """Content of the file, encoded as given by `encoding`."""
    encoding: Literal["utf8", "base64"]
    """`utf8` for text, `base64` for everything else and for large text that JSON escapes would make longer than base64."""
    size: Count
    """Size in bytes."""
    hash: ContentHash
    iteration: NotRequired[Iteration]
    """The version, if this is a stored one."""


class FileContents(TypedDict):
    """Content of a file."""

    path: WorkspacePath
    content: str
    """Content of the file, encoded as given by `encoding`."""
    encoding: Literal["utf8", "base64"]
    """`utf8` for text, `base64` for everything else and for large text that JSON escapes would make longer than base64."""
    size: Count
    """Size in bytes."""
    hash: ContentHash
    iteration: NotRequired[Iteration]
    """The version, if this is a stored one."""


class FileDiff(TypedDict):
    """The difference of one file."""

    hunks: list[DiffHunk]
    """Empty if the file is binary or too large."""
    binary: bool
    """Whether git treats the file as binary."""
    tooLarge: NotRequired[bool]
    """True if a version exceeds `fileBytes` or `diffLines`. Absent otherwise."""
    oldContent: NotRequired[str]
    """Earlier text. Absent if the file did not exist, is binary or is too large."""
    newContent: NotRequired[str]
    """New text. Absent if the file was deleted, is binary or is too large."""
    assumedEncoding: NotRequired[Literal["ISO-8859-1"]]
    """Encoding in which lines that are not UTF-8 were read. It keeps all bytes distinct, but may show wrong characters. Absent for UTF-8."""


class FileEntry(TypedDict):
    """An entry of a folder."""

    path: WorkspacePath
    type: Literal["file", "directory", "link"]
    """Type of the entry. Symlinks are not followed."""
    size: Count
    """Size in bytes; 0 for a directory."""
    modifiedAt: Instant
    """Time of the last modification."""
    iteration: NotRequired[Iteration]
    """Newest stored version of the file. Absent if none is stored."""


class FileIteration(TypedDict):
    """A stored version of a file."""

    iteration: Iteration
    timestamp: UnixMillis
    """Time at which the version was stored, in Unix milliseconds."""
    size: Count
    """Size in bytes."""
    hash: ContentHash


class FileHistory(TypedDict):
    """Reply to `file_history`."""

    type: Literal["file_history"]
    ref: NotRequired[Ref]
    """The `ref` of the message that this event answers. Absent if that message had none, and in announcements."""
    sessionId: SessionId
    path: WorkspacePath
    iterations: list[FileIteration]
    """Stored versions of the file, oldest first. If they exceed `listBytes`, only the newest ones."""


class FileIterationPage(TypedDict):
    """A page of the stored versions of a file, oldest first."""

    items: list[FileIteration]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


class FileLink(TypedDict):
    """A link by which anybody can download a file without a token."""

    url: str
    """URL of the content. Treat it as a secret."""
    token: str
    """Last segment of the URL, for clients that reach the gateway at another address."""
    expiresAt: Instant
    """Time at which the link stops working."""


class FileList(TypedDict):
    """Reply to `list_files`."""

    type: Literal["file_list"]
    ref: NotRequired[Ref]
    """The `ref` of the message that this event answers. Absent if that message had none, and in announcements."""
    sessionId: SessionId
    path: WorkspacePath
    """Path of the folder, relative to the workspace; empty for the workspace itself."""
    entries: list[FileEntry]
    """Entries of the folder, sorted by path. Limited to `listedFiles` entries and `listBytes`."""


class FilePage(TypedDict):
    """A page of the files and folders in a workspace folder, sorted by path."""

    items: list[FileEntry]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


class FileUsage(TypedDict):
    """Storage that counts against the quota of the tenant. All sizes are in bytes."""

    quotaBytes: Count
    """Maximum of `totalBytes`: the tenant's setting `files.quotaBytes`, 10 GiB by default, unless the operator allows less."""
    totalBytes: NotRequired[Count]
    """Size of everything that counts against the quota: files, imported sessions and room history. If absent, it equals `usedBytes`."""
    usedBytes: Count
    """Size of all files, including deleted files and unfinished uploads. Archives of exports are not counted."""
    deletedBytes: Count
    """Part of `usedBytes` for deleted files that can still be restored."""
    reservedBytes: Count
    """Part of `usedBytes` that is reserved for unfinished resumable uploads."""
    importedSessionBytes: NotRequired[Count]
    """Part of `totalBytes` for imported sessions, each with its size at the import."""
    roomHistoryBytes: NotRequired[Count]
    """Part of `totalBytes` for the history of rooms. It follows new events within seconds."""
    files: Count
    """Number of counted files, without deleted ones."""


class FileVersion(TypedDict):
    """Version of a file: the one to restore or, in the response, the new one with the same content."""

    path: str
    """Path of the file, relative to the workspace."""
    iteration: Iteration
    """Number of the version, as listed by `GET /api/v1/sessions/{sessionId}/files/history`."""


FindingNumber: TypeAlias = int
"""Number of a finding within its review."""


class FindingRun(TypedDict):
    """Result of a finding's test on one version of the files."""

    outcome: Literal["failed", "passed", "incompatible", "inconclusive"]
    """- `failed`: a test of the file has failed, by an assertion or by an error from the tested code.
    - `passed`: it has run and passed.
    - `incompatible`: it names something that these files do not have.
    - `inconclusive`: it does not load, fails because of an error in the test, is flaky, or has not run.
    """
    message: NotRequired[ErrorMessage]
    """Reason why the test has neither failed nor passed. After a fix, also a warning that other tests now fail."""
    output: str
    """Output of the test command. Of a long one, the part that the test has added; gaps are marked."""


class FindingTest(TypedDict):
    """The reviewer's test of a finding, with its results.

    A test is one new file of at most 16,000 characters. The failure of another test does not count. The file runs alone if the test command
    calls a known runner, directly or through a script of the root's `package.json`. The whole command runs instead if the file gives no
    result alone. With Mocha, one whole run also checks each failure, because other files can have hooks that the test needs.

    A test runs up to six times. One that takes more than 30 seconds runs less often, but at least twice. The whole command runs only twice,
    unless its output names the test as failed. A test that a linter rejects before the runner starts has no result.
    """

    path: WorkspacePath
    source: str
    """Content of the file, as the reviewer wrote it."""
    onWork: NotRequired[FindingRun]
    """Result on the reviewed work, without the reviewer's other edits. Absent until it has run."""
    onBase: NotRequired[FindingRun]
    """Result on the files before the work: `passed` for a regression, `failed` if the base fails it too, `incompatible` for a fault in new
    code. Present only for a reproduced finding.
    """
    onFix: NotRequired[FindingRun]
    """Result on the files after the author's turn, or at the last retest.

    A rewind of the fix opens the finding again.
    """


class Finding(TypedDict):
    """A claim, with the gateway's evidence for it."""

    number: FindingNumber
    path: str
    """File that the claim is about, relative to the repository."""
    line: NotRequired[int]
    """Line in the reviewed version of the file. Absent for the whole file."""
    severity: Literal["high", "medium", "low"]
    """`high`: wrong results, lost data or a vulnerability in ordinary use. `medium`: a fault in rare cases. `low`: style and clarity."""
    claim: str
    """The fault and the case in which it occurs, in one to three sentences."""
    proof: Literal["pending", "reproduced", "not_reproduced", "unchecked"]
    """- `pending`: its test has not run yet.
    - `reproduced`: its test fails in every run on the reviewed work. The test can still expect the wrong thing.
    - `not_reproduced`: its test passes.
    - `unchecked`: it has no test with a result, and `message` has the reason.
    """
    message: NotRequired[ErrorMessage]
    """Reason why the finding is unchecked."""
    status: Literal["open", "dismissed", "sent", "fixed", "still_failing"]
    """- `open`: nobody has decided on it.
    - `dismissed`: a user has dismissed it.
    - `sent`: the author has received it. It stays so unless it was reproduced and its test has a new result.
    - `fixed`: the reviewer's test now passes.
    - `still_failing`: the reviewer's test still fails.
    """
    test: NotRequired[FindingTest]


FindingNumbers: TypeAlias = list[FindingNumber]
"""Findings of one review."""


class FindingsToDismiss(TypedDict):
    """Request body for dismissing findings."""

    numbers: FindingNumbers
    dismissed: NotRequired[bool]
    """False undoes a dismissal."""


ReviewNote: TypeAlias = str
"""Text of a user that accompanies a review or its findings."""


class FindingsToSend(TypedDict):
    """Request body for sending findings to the author."""

    numbers: NotRequired[FindingNumbers]
    """The findings. By default all reproduced ones that are neither dismissed nor fixed."""
    text: NotRequired[ReviewNote]
    """Text that precedes them in the prompt."""


class Flag(TypedDict):
    """A switch that is on for a share of the tenants."""

    name: FlagName
    percentage: float
    """Share of the tenants for which the flag is on, in percent. A hash of the flag's name and the tenant's ID selects them, so raising the
    percentage switches the flag off for none.
    """
    description: NotRequired[str]
    """Purpose of the flag."""
    onFor: NotRequired[list[TenantId]]
    """Tenants for which the flag is on, whatever the percentage."""
    offFor: NotRequired[list[TenantId]]
    """Tenants for which the flag is off, whatever the percentage."""


class FlagSet(TypedDict):
    """All flags of the gateway."""

    flags: list[Flag]
    """Flags with different names. Responses order them by name."""


class FlagsChanged(TypedDict):
    """The flags that are on for the caller's tenant have changed. Sent to all connections of the tenant."""

    type: Literal["flags_changed"]
    flags: list[FlagName]
    """Names of the flags in alphabetical order."""


class Folder(TypedDict):
    """A folder on the gateway's machine."""

    path: str
    """Absolute path of the folder."""
    isRepository: bool
    """Whether it is the top folder of a git repository."""


class FolderPage(TypedDict):
    """A page of folders, sorted by path."""

    items: list[Folder]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


class Fork(TypedDict):
    """Request body for forking a session.

    With a repository, the fork gets its own branch and no pull request. A fork of the whole session includes changes made since the last
    turn. A fork at an event without a checkpoint gets the commit of that time, with the stored versions of files. Newer commits of the
    origin, other branches, the stash, and changes inside submodules are not forked. With another agent, the fork keeps the files,
    instructions and MCP servers, but has the settings and credentials of a new session.

    A fork of the whole conversation of Claude Code or Codex continues from the agent's own copy, with all tool calls. That requires that the
    original has had no further turn when the fork's agent starts, and that a personal session is forked by its creator. In all other cases,
    the first prompt includes the conversation as text.

    A private home is deleted with its session, and a rewind removes the conversations of a known agent from it. The job
    `agent.delete_copies` deletes the other copies that are no longer needed. Codex keeps a copy for as long as a fork uses it. The copies of
    OpenCode are deleted only if `acp` is among the `args` of its entry.
    """

    seq: NotRequired[int]
    """Sequence number of the last event to copy. By default, the whole log is copied. Among several turns from one run of the agent's
    terminal interface, the copy continues to the end of the last one.
    """
    name: NotRequired[SessionName]
    """Name of the new session. By default that of the original session."""
    agentType: NotRequired[AgentType]
    """Agent type of the new session. By default that of the original session."""
    settings: NotRequired[SettingValues]
    """Mode, model and other options of the agent, as in `NewSession`. Those of the original session also apply if the agent is the same."""
    source: NotRequired[SourceReference]
    """Registered repository to clone for the new session, for example to continue an imported conversation on its code. Fails with
    `INVALID_MESSAGE` if the workspace of the original session has any files.
    """
    mcpServerNames: NotRequired[list[McpServerName]]
    """Names of the tenant's MCP servers that the new session has, as in `NewSession`. By default those of the original session."""


WorkspaceState: TypeAlias = Literal[
    "full",
    "reduced",
    "noSetup",
    "noGit",
    "inPlace",
    "busy",
    "failed",
]
"""Whether the space of a workspace can be freed, or why not."""


class WorkspaceCount(TypedDict):
    """Number of the workspaces in one state."""

    state: WorkspaceState
    count: Count
    """At least 1."""


class FreedStorage(TypedDict):
    """Result of freeing space."""

    freedBytes: Count
    """Bytes by which the workspaces have shrunk."""
    workspaces: list[WorkspaceCount]
    """States of the selected workspaces afterwards."""


GatewayId: TypeAlias = str
"""ID of a gateway. Each start of its process has a new one."""


class GatewayReference(TypedDict):
    """Identifies a gateway for programs and for people."""

    id: GatewayId
    name: str
    """Host name and public port, for example `gateway-1:8080`. A later gateway can have the same name."""


class GatewayClaim(TypedDict):
    """Something that a gateway owns. A session that nobody has used for a minute has no owner."""

    kind: str
    """Kind, for example `session`. New versions of the gateway add kinds."""
    id: str
    """Identifies it among those of its kind; for a session, the session's ID."""
    tenantId: Optional[TenantId]
    """Null if it belongs to no tenant."""
    owner: GatewayReference
    """The gateway that owns it."""


class GatewayClaimPage(TypedDict):
    """A page of claims, ordered by kind and ID."""

    items: list[GatewayClaim]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


class WaitingTurnCount(TypedDict):
    """Turns that a further worker with certain labels would start."""

    labels: list[WorkerLabel]
    """Labels of their agent and their repository, sorted."""
    count: Count
    """Number of turns; at least 1."""


class GatewayLoad(TypedDict):
    """Capacity and load of a gateway of a cluster, as of its last heartbeat."""

    slots: Count
    """Maximum number of agents that it runs at once; 0 for a front."""
    usedSlots: Count
    """Number of slots that are not free for a further turn."""
    waitingTurns: list[WaitingTurnCount]
    """Turns of its sessions that wait for a worker or a slot, ordered by labels."""


GatewayState: TypeAlias = Literal[
    "serving",
    "draining",
    "silent",
]
"""State of a running gateway."""

GatewayRole: TypeAlias = Union[
    str,
    Literal["all"],
    Literal["front"],
    Literal["worker"],
]
"""Work of a gateway in a cluster: a `front` serves clients, a `worker` runs sessions, `all` does both. Later versions may add others. The
public port of a worker serves only `/health`, `/ready` and `/metrics`.

- A resumable upload continues at any front. The front that gets its last request needs room for the whole file.
- An export runs on any gateway, which needs room for the archive and two sessions.
- While the bucket is unavailable, requests for uploads, skills and exports fail with `OBJECTS_UNAVAILABLE`, and their jobs are retried.
- A preview returns status 503 while its worker does not answer, and 410 once its session has moved.
- A sign-out of an agent or a revoked host applies to all workers before the request is answered, with a wait of at most 10 seconds. A
worker that was down removes its copies when it starts.
- A worker removes its copy of a session after `workspaceIdle`, or when the session has changed elsewhere.

An export loads each session that has a repository on a worker, to take a checkpoint. If no worker fits, the archive has the session's
files, and the export reports if their repository is incomplete. An editor that provides files or terminals by ACP loses them when its
front ends. An AG-UI run is not stopped by that, even with `whenDisconnected`.
"""


class GatewayStatus(TypedDict):
    """A running gateway."""

    id: GatewayId
    name: str
    """Host name and public port, for example `gateway-1:8080`. A later gateway can have the same name."""
    address: Optional[str]
    """URL at which other gateways reach it. Null for a gateway without `DATABASE_URL`, which has its data to itself."""
    version: str
    """Version of the program."""
    state: GatewayState
    startedAt: Instant
    """Time at which its process started."""
    lastBeatAt: Instant
    """Time at which it last reported to the database that it is alive. The current time for a gateway without `DATABASE_URL`."""
    owns: list[ClaimCount]
    """Numbers of its claims, ordered by kind."""
    runningTurns: NotRequired[Count]
    """Number of the turns that it runs. Absent if the gateway does not answer."""
    role: NotRequired[GatewayRole]
    """Absent for a gateway without `DATABASE_URL`."""
    labels: NotRequired[list[WorkerLabel]]
    """Its `WORKER_LABELS`. Absent for a gateway without `DATABASE_URL`."""
    load: NotRequired[GatewayLoad]
    """Absent for a gateway without `DATABASE_URL`, and for one that is starting."""
    unstoredSessions: NotRequired[list[SessionId]]
    """Sessions with changes that are only on its disk, because the bucket fails; the first 1,000 by ID. Absent if there are none."""
    isDrainBlocked: NotRequired[bool]
    """True if `DRAIN_TIME` is over, and it keeps running because of `unstoredSessions`; absent otherwise."""
    isDrained: NotRequired[bool]
    """Whether the drain of a gateway without `DATABASE_URL` is complete. The gateway then exits within 2 seconds, so poll more often than
    that. Absent in a cluster, where the takeovers show how a gateway has ended.
    """


class GatewayPage(TypedDict):
    """A page of running gateways, ordered by name."""

    items: list[GatewayStatus]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


class GetEvents(TypedDict):
    """Returns events of the session's log, oldest first."""

    type: Literal["get_events"]
    ref: NotRequired[Ref]
    """Correlation ID. The reply or error echoes it."""
    sessionId: SessionId
    afterSeq: NotRequired[Count]
    """Return events after this `seq`; 0 starts at the beginning of the log."""
    limit: NotRequired[int]
    """Maximum number of events to return."""


class GetFileAtIteration(TypedDict):
    """Reads a stored version of a file."""

    type: Literal["file_at_iteration"]
    ref: NotRequired[Ref]
    """Correlation ID. The reply or error echoes it."""
    sessionId: SessionId
    path: str
    """Path of the file, relative to the workspace."""
    iteration: Iteration
    """Version to read, as listed by `file_history`. Fails with `ITERATION_NOT_FOUND` if unknown."""


class GetFileHistory(TypedDict):
    """Lists the stored versions of a file, oldest first. Deleted files keep their versions. Files that `file_changed` does
    not report have none.
    """

    type: Literal["file_history"]
    ref: NotRequired[Ref]
    """Correlation ID. The reply or error echoes it."""
    sessionId: SessionId
    path: str
    """Path of the file, relative to the workspace."""


class GetHistory(TypedDict):
    """Returns the messages of the conversation. Pages go from newest to oldest; messages within a page are in chronological
    order.
    """

    type: Literal["get_history"]
    ref: NotRequired[Ref]
    """Correlation ID. The reply or error echoes it."""
    sessionId: SessionId
    beforeSeq: NotRequired[int]
    """Return only messages before this `seq`: the `nextBeforeSeq` of the previous page. Omit it for the newest messages."""
    limit: NotRequired[int]
    """Maximum number of messages to return."""


GhAccount: TypeAlias = str
"""User name of an account in `gh`."""

GitFilterName: TypeAlias = str
"""Name of a filter of git, as in `filter=NAME` of `.gitattributes`."""


class GithubBranch(TypedDict):
    """A branch of a repository."""

    name: GitReference
    commit: str
    """Hash of its latest commit."""


class GithubBranchPage(TypedDict):
    """A page of branches."""

    items: list[GithubBranch]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


GithubLogin: TypeAlias = str
"""Name of an account at GitHub."""


class GithubComment(TypedDict):
    """A comment on an issue or pull request."""

    author: GithubLogin
    body: str
    """Text in Markdown."""
    createdAt: str
    """Creation time."""
    url: str
    """Page at GitHub."""


class GithubCommentPage(TypedDict):
    """A page of comments, the oldest first."""

    items: list[GithubComment]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


class GithubIssue(TypedDict):
    """An issue of a repository."""

    number: GithubNumber
    title: str
    """Title in plain text."""
    body: str
    """Text in Markdown. Empty if there is none."""
    author: GithubLogin
    createdAt: str
    """Creation time."""
    url: str
    """Page at GitHub."""
    state: Literal["open", "closed"]
    """Whether it still has to be resolved."""
    labels: list[str]
    """Names of its labels."""
    comments: Count
    """Number of comments."""


class GithubIssuePage(TypedDict):
    """A page of issues, the newest first."""

    items: list[GithubIssue]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


class GithubPullRequest(TypedDict):
    """A pull request of a repository."""

    number: GithubNumber
    title: str
    """Title in plain text."""
    body: str
    """Text in Markdown. Empty if there is none."""
    author: GithubLogin
    createdAt: str
    """Creation time."""
    url: str
    """Page at GitHub."""
    state: Literal["open", "closed", "merged"]
    """Whether it is open, or how it has ended."""
    draft: bool
    """Whether it is not ready for review yet."""
    head: str
    """Branch with the changes."""
    base: str
    """Branch that the changes are for."""


class GithubPullRequestPage(TypedDict):
    """A page of pull requests, the newest first."""

    items: list[GithubPullRequest]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


class GithubRepository(TypedDict):
    """A repository that the tenant's token or GitHub App has access to."""

    owner: RepositoryOwner
    name: RepositoryName
    description: str
    """Empty if there is none."""
    private: bool
    """Whether only some people at GitHub can see it."""
    defaultBranch: GitReference
    """Branch that a session begins with unless it names another one."""
    url: str
    """Page of the repository at GitHub."""


class GithubRepositoryPage(TypedDict):
    """A page of repositories, those with the latest pushes first."""

    items: list[GithubRepository]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


class Guidance(TypedDict):
    """Request body for sending guidance to the running turn."""

    content: Prompt
    """Text of the guidance."""


class Health(TypedDict):
    """Result of the liveness probe."""

    status: Literal["ok"]


class Heartbeat(TypedDict):
    """Keep-alive, sent to authenticated connections every `heartbeatIntervalMs`."""

    type: Literal["heartbeat"]
    ts: UnixMillis
    """Current time of the server, in Unix milliseconds."""


class HistoryToolCall(TypedDict):
    """Summary of a tool call in the conversation."""

    toolCallId: ToolCallId
    toolName: str
    """Name of the tool."""
    title: NotRequired[str]
    """Human-readable title of the tool call."""
    status: Literal["pending", "completed", "failed"]
    """Outcome of the tool call; `pending` if the turn ended before it."""
    inBackground: NotRequired[bool]
    """As in `tool_result`: true if the call has only started work that continues in the background."""


class HistoryMessage(TypedDict):
    """A message of the conversation."""

    seq: Seq
    """Position in the log: `seq` of the event that carries a user's message, or of the event that ended the agent's turn."""
    turnId: TurnId
    role: Literal["user", "agent"]
    """Author of the message."""
    writtenBy: NotRequired[Literal["gateway"]]
    """`gateway` for a prompt that the gateway has written on behalf of a user."""
    text: str
    """Text of the message."""
    separatedText: NotRequired[str]
    """Text of an agent's message for display: an empty line separates the texts before and after a tool call, question or permission
    request. Absent if it equals `text`.
    """
    ts: UnixMillis
    """Time of the message, in Unix milliseconds."""
    attachments: NotRequired[list[Media]]
    """Files sent with a user's message."""
    toolCalls: NotRequired[list[HistoryToolCall]]
    """Tool calls of an agent's turn. If they exceed `listBytes`, only the last ones."""
    stopReason: NotRequired[Literal["end_turn", "max_tokens", "max_turn_requests", "refusal", "stopped", "error"]]
    """End of an agent's turn: the `stopReason` of `turn_complete`, `stopped` for a stopped turn, `error` for a failed
    one.
    """
    isPaused: NotRequired[bool]
    """True if a usage limit has interrupted the turn, and its work was left to a later turn. `stopReason` is then `error`."""
    emptyReason: NotRequired[ErrorMessage]
    """As in `turn_complete`: present if the prompt led to nothing."""
    isUntaken: NotRequired[bool]
    """True for guidance that the agent has not taken. It has become a later prompt, or has returned to its author."""


class History(TypedDict):
    """Reply to `get_history`."""

    type: Literal["history"]
    ref: NotRequired[Ref]
    """The `ref` of the message that this event answers. Absent if that message had none, and in announcements."""
    sessionId: SessionId
    messages: list[HistoryMessage]
    """One page of the conversation in chronological order. Limited to `listBytes`, but never empty while there are older
    messages.
    """
    nextBeforeSeq: Optional[Seq]
    """Pass it as `beforeSeq` to get the messages before this page. Null if there are none."""
    lastSeq: NotRequired[Count]
    """`seq` of the newest event of the log; 0 if the log is empty. A server of the core profile may omit it."""
    epoch: NotRequired[Epoch]
    """Epoch of the log, for a `join_session` that continues after this page. A server of the core profile may omit it."""


HoldingKind: TypeAlias = Union[
    str,
    Literal["turn"],
    Literal["terminal"],
    Literal["automation"],
    Literal["webhook"],
    Literal["apiKey"],
    Literal["invitation"],
    Literal["credential"],
    Literal["agentSignIn"],
    Literal["mcpConnection"],
    Literal["application"],
    Literal["integration"],
    Literal["strangers"],
    Literal["roomAgents"],
    Literal["landing"],
    Literal["autoMerge"],
    Literal["mcpServer"],
    Literal["hostGrant"],
    Literal["privateSession"],
    Literal["privateRoom"],
]
"""Kind of thing that acts in a member's name."""


class Holding(TypedDict):
    """Something that acts in a member's name."""

    kind: HoldingKind
    id: str
    """Identifies it among those of its kind."""
    name: NotRequired[str]
    """Name for people. Absent if it has none besides its ID."""
    sessionId: NotRequired[SessionId]
    """Session that it belongs to, if there is one."""
    outcome: Literal["stopped", "deleted", "transferred", "kept"]
    """Effect of the removal of the member. Something that is `transferred` stays switched off until somebody switches it on. A landing that
    is `stopped` does not end: it is held until somebody else approves it.
    """


class HoldingPage(TypedDict):
    """A page of what acts in a member's name, sorted by kind."""

    items: list[Holding]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


HostAndPort: TypeAlias = str
"""One name or address with its port, such as `registry.example.com:443`."""

HostGrantScope: TypeAlias = Literal[
    "session",
    "repository",
]
"""Extent of a host grant: one session, or all sessions of a repository."""


class HostGrant(TypedDict):
    """A host that a member has permitted in sandboxes. It ends with the membership, and is neither forked nor exported."""

    id: Uuid
    """ID of the grant."""
    host: HostAndPort
    scope: HostGrantScope
    repositoryName: NotRequired[str]
    """With the scope `repository`: its name when the host was permitted."""
    isActive: bool
    """False while the operator's settings, or the restrictions of the session, exclude the host."""
    createdBy: UserId
    """The member who has permitted the host."""
    createdAt: Instant
    """Time at which the host was permitted."""


class HostGrantPage(TypedDict):
    """A page of host grants, ordered by host."""

    items: list[HostGrant]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


ImportFormat: TypeAlias = Union[
    str,
    Literal["diminuendo"],
    Literal["chatgpt"],
    Literal["claude"],
    Literal["claude-code"],
    Literal["codex"],
]
"""Origin of an imported file. New versions of the gateway add formats."""


class OmittedParts(TypedDict):
    """Parts of conversations that were omitted for one reason."""

    reason: str
    """Kind of the parts, for example `messages of other branches`."""
    count: Count
    """Number of parts."""


class ImportReport(TypedDict):
    """Result of an import."""

    counts: list[TransferCount]
    """Numbers of items, for each kind of which there are any."""
    bytes: Count
    """Size of the content before compression, in bytes."""
    contentHash: NotRequired[ContentHash]
    """Hash of all entries of the archive except the lists of members and credentials. Two tenants with the same content have the same hash.
    Absent for conversations of other products.
    """
    errors: Count
    """Number of problems with the severity `error`."""
    warnings: Count
    """Number of problems with the severity `warning`."""
    format: ImportFormat
    sessionIds: list[SessionId]
    """The first 100 sessions that were imported. Empty in a dry run."""
    suggestedInvitations: list[ArchivedMember]
    """Members of the exported tenant who are not members here. The import invites nobody."""
    missingCredentials: list[CredentialName]
    """Credentials of the exported tenant that are missing here. An archive never contains their values."""
    omitted: list[OmittedParts]
    """Parts of other products' conversations that have no counterpart in a session."""


class Import(TypedDict):
    """An import of an uploaded file."""

    id: JobId
    """ID of the export or import, and of its job. Cancel the job to stop it."""
    state: TransferState
    progress: float
    """Finished share of the work, from 0 to 1."""
    message: NotRequired[str]
    """Current step of the work. Absent unless the state is `queued` or `running`."""
    error: NotRequired[str]
    """Reason for which it has failed, or for which it waits for another attempt."""
    createdAt: Instant
    """Time of the request."""
    endedAt: NotRequired[Instant]
    """Time at which it ended."""
    fileId: FileId
    """The imported file."""
    fileName: str
    """Name of the imported file."""
    dryRun: bool
    """Whether nothing is changed."""
    report: NotRequired[ImportReport]
    """Present when the state is `done`."""


class ImportPage(TypedDict):
    """A page of imports, newest first."""

    items: list[Import]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


class InboxChange(TypedDict):
    """Number of items that a request has changed."""

    changed: Count
    """Number of changed items."""


class InboxChanged(TypedDict):
    """Several items in the inbox of the caller have changed. Read it again. Sent to all connections of the person."""

    type: Literal["inbox_changed"]
    unread: Count
    """Number of items in the inbox that are neither read nor closed."""


InboxItemId: TypeAlias = str
"""ID of an item of an inbox, assigned by the gateway."""

NotificationKind: TypeAlias = Union[
    str,
    Literal["request"],
    Literal["turnEnded"],
    Literal["turnFailed"],
    Literal["filesLost"],
    Literal["jobDead"],
    Literal["webhookDisabled"],
    Literal["automationFailed"],
    Literal["budgetExceeded"],
    Literal["approval"],
    Literal["landingHeld"],
    Literal["report"],
    Literal["diskLow"],
    Literal["test"],
]
"""Kinds of events that people are notified of. New versions of the gateway add kinds."""


class InboxEntry(TypedDict):
    """A notification in the inbox of a person."""

    itemId: InboxItemId
    """ID of the item."""
    kind: NotificationKind
    title: str
    """Title of the item: the name of what it is about, for example of the session."""
    text: str
    """The question of the agent, or what has happened. The report of an automation is Markdown."""
    subject: str
    """Path of the resource that the item is about, for example `sessions/{sessionId}`."""
    sessionId: NotRequired[SessionId]
    """Session that the item refers to."""
    requestId: NotRequired[RequestId]
    """The question or permission request that waits. Only for `request`."""
    runId: NotRequired[Uuid]
    """Automation run that created the item."""
    createdAt: Instant
    """Creation time."""
    readAt: Optional[Instant]
    """Time at which the person has read it; null if they have not."""
    closedAt: Optional[Instant]
    """Time at which nothing was left to do, because somebody has answered or the agent stopped waiting. Null while it is open."""
    archivedAt: Optional[Instant]
    """Time at which the person has archived it; null if they have not."""


class InboxItem(TypedDict):
    """A new item arrived in the inbox of the caller, or an item has changed. Sent to all connections of the person."""

    type: Literal["inbox_item"]
    itemId: InboxItemId
    """ID of the item."""
    kind: NotificationKind
    title: str
    """Title of the item: the name of what it is about, for example of the session."""
    text: str
    """The question of the agent, or what has happened. The report of an automation is Markdown."""
    subject: str
    """Path of the resource that the item is about, for example `sessions/{sessionId}`."""
    sessionId: NotRequired[SessionId]
    """Session that the item refers to."""
    requestId: NotRequired[RequestId]
    """The question or permission request that waits. Only for `request`."""
    runId: NotRequired[Uuid]
    """Automation run that created the item."""
    createdAt: Instant
    """Creation time."""
    readAt: Optional[Instant]
    """Time at which the person has read it; null if they have not."""
    closedAt: Optional[Instant]
    """Time at which nothing was left to do, because somebody has answered or the agent stopped waiting. Null while it is open."""
    archivedAt: Optional[Instant]
    """Time at which the person has archived it; null if they have not."""
    unread: Count
    """Number of items in the inbox that are neither read nor closed."""


class InboxPage(TypedDict):
    """A page of an inbox, newest items first."""

    items: list[InboxEntry]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""
    unread: Count
    """Number of items that are neither read nor closed, on all pages."""


IntegrationName: TypeAlias = str
"""Name of a service that tenants can connect, for example `github`."""


class IntegrationFailure(TypedDict):
    """The latest failure of a connection."""

    message: ErrorMessage
    at: Instant
    """Time of the failure."""


LinearName: TypeAlias = str
"""Name of a label or a state in Linear."""


class Integration(TypedDict):
    """A service that the tenant can connect."""

    name: IntegrationName
    connected: bool
    """Whether the tenant has connected the service. The other fields are absent otherwise."""
    account: NotRequired[str]
    """Account that the gateway uses at the service."""
    connectedBy: NotRequired[UserId]
    """Member who connected the service."""
    connectedAt: NotRequired[Instant]
    """Time at which the service was connected."""
    failure: NotRequired[IntegrationFailure]
    """The latest failure. Absent if the connection has worked since."""
    url: NotRequired[str]
    """URL of the service's API, for an installation of one's own such as GitHub Enterprise Server. By default the public service."""
    appId: NotRequired[str]
    """App ID or client ID of a GitHub App. The gateway then acts as this App, with `privateKey` in place of `token`."""
    agentType: NotRequired[AgentType]
    """Agent of the sessions that people start at the service. By default that of the project, or the default one of the gateway."""
    projectId: NotRequired[ProjectId]
    """Project of these sessions."""
    strangers: NotRequired[UserId]
    """Member with whose permissions people act who are not members of the tenant. The caller must have all of these permissions. By default,
    such people are rejected.
    """
    pullRequests: NotRequired[bool]
    """If true, the gateway commits and pushes the changes of these sessions after each finished turn, and opens a pull request. It acts for
    the member who has sent the last prompt. Private sessions and those of direct messages are excluded. By default, only people open
    pull requests.
    """
    label: NotRequired[LinearName]
    """Name of a label in Linear. Issues that have it are for the agent, like those that are assigned to the gateway's user."""
    workingState: NotRequired[LinearName]
    """State in Linear to which an issue moves when the agent begins to work. By default it stays."""
    doneState: NotRequired[LinearName]
    """State in Linear to which an issue moves when the agent has answered. A session with a repository must also have an open pull request.
    By default the issue stays.
    """


class IntegrationPage(TypedDict):
    """A page of integrations, by name."""

    items: list[Integration]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


IntegrationSecret: TypeAlias = str
"""Secret of a connection. It is stored encrypted and never returned."""

InvitationId: TypeAlias = str
"""ID of an invitation, assigned by the gateway."""


class Invitation(TypedDict):
    """An invitation to become a member of the tenant."""

    id: InvitationId
    email: NotRequired[EmailAddress]
    """Address that the invitation is for. Absent if everybody with the token can accept it."""
    role: RoleName
    """Role of the new member."""
    createdBy: UserId
    """User who invited."""
    createdAt: Instant
    """Creation time."""
    expiresAt: Instant
    """Time at which the invitation expires."""


class InvitationPage(TypedDict):
    """A page of the invitations that can be accepted, newest first."""

    items: list[Invitation]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


class InvitationToken(TypedDict):
    """Request body for accepting an invitation."""

    token: str
    """The invitation's token."""


class InvitationWithToken(TypedDict):
    """An invitation with its token, which the gateway does not store and returns only this once."""

    id: InvitationId
    email: NotRequired[EmailAddress]
    """Address that the invitation is for. Absent if everybody with the token can accept it."""
    role: RoleName
    """Role of the new member."""
    createdBy: UserId
    """User who invited."""
    createdAt: Instant
    """Creation time."""
    expiresAt: Instant
    """Time at which the invitation expires."""
    token: str
    """Token that accepts the invitation."""
    link: str
    """Address of the page that accepts the invitation."""
    mailed: bool
    """Whether the gateway's SMTP server has accepted an email with the link to `email`. If not, pass the link on to the invited person."""


IssuerUrl: TypeAlias = str
"""HTTP URL of an OpenID Connect issuer, without query and fragment."""

JobType: TypeAlias = str
"""Kind of work of a job, for example `webhook.deliver`. New versions of the gateway add types."""

JobState: TypeAlias = Literal[
    "queued",
    "running",
    "done",
    "failed",
    "dead",
    "cancelled",
]
"""State of a job."""

JobPriority: TypeAlias = Literal[
    "high",
    "normal",
    "low",
]
"""Urgency of a job. Of the jobs that are due, the more urgent ones run first."""


class Job(TypedDict):
    """Work that the gateway does in the background, such as a delivery or the run of an automation.

    A failed job is retried after 5 seconds, and then with exponential backoff. It is dead at once if further attempts are useless, for
    example because a resource was deleted. A dead job is retried after 1 minute, 10 minutes and 1 hour, and then the journal gets
    `job.dead`. If the gateway was killed soon after a job began, four times in a row, the job waits first, so that it cannot cause a crash
    loop. Jobs are removed 30 days after their end, and recurring ones, such as the clock of an automation, at once.

    Each gateway runs a limited number of jobs at a time, and one tenant gets at most half of them. Test runs of comparisons and reviews have
    their own limit of four for each gateway, and two for one tenant. Jobs of the type `turn.call` have no limit and take no slot. A draining
    gateway takes no more jobs. It hands over the runs of automations at once, and their turns continue.
    """

    id: JobId
    type: JobType
    state: JobState
    priority: JobPriority
    attempts: Count
    """Number of attempts that have begun."""
    progress: float
    """Finished share of the work, from 0 to 1."""
    message: NotRequired[str]
    """Current step of the work, or the reason why the job waits. Absent if there is none."""
    error: NotRequired[str]
    """Reason for which the last attempt failed. Absent if it did not fail."""
    userId: NotRequired[UserId]
    """User on whose behalf the job runs. Absent if there is none."""
    runAt: NotRequired[Instant]
    """Time of the next attempt. Absent if there is none, or if it depends on the end of another job."""
    createdAt: Instant
    """Time at which the job was added."""
    startedAt: NotRequired[Instant]
    """Time at which the last attempt began. Absent before the first one."""
    endedAt: NotRequired[Instant]
    """Time at which the job ended."""


class JobPage(TypedDict):
    """A page of jobs, newest first."""

    items: list[Job]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


class JobRetry(TypedDict):
    """Request body for running dead jobs again."""

    type: JobType
    """Type of the jobs."""


RoomEventFilter: TypeAlias = str
"""Name of an event in a room, or `*` for any."""

RoomSubscriptions: TypeAlias = list[RoomEventFilter]
"""Names of the events that a client receives; `*` for all."""


class JoinRoom(TypedDict):
    """Joins a room. After `room_joined`, the events after `afterSeq` follow, then `room_synced`, then live events. No event that the client
    subscribes to is lost or sent twice in between, except that droppable ones are not replayed. A client that is rejected receives nothing of the room.

    Fails with `ROOM_NOT_FOUND` for a private room that the caller may not see, with `ROOM_FULL` if it holds `maxSize` other people, and with
    `JOIN_DENIED` for the inbox of another member.
    """

    type: Literal["join_room"]
    ref: NotRequired[Ref]
    """Correlation ID. The reply or error echoes it."""
    roomId: RoomAddress
    afterSeq: NotRequired[Count]
    """Sequence number of the last event that the client has received. Without it, only new events follow."""
    epoch: NotRequired[Epoch]
    """Epoch of the log that `afterSeq` refers to."""
    events: NotRequired[RoomSubscriptions]
    """Names of the events to receive; the room's `defaultSubscriptions` by default."""


class JoinSession(TypedDict):
    """Subscribes the connection to the events of a session. After the reply, the events after `afterSeq` follow in order
    and each exactly once, then `session_synced`, then live events. Without `afterSeq` nothing is replayed, so
    `session_synced` follows at once. Joining a session again restarts from the given cursor.

    If the log cannot be read, an `error` with this `messageType` and without `ref` takes the place of `session_synced`,
    and the connection is no longer subscribed. Fails with `INVALID_STATE` if the connection has already joined
    `joinedSessions` other sessions.
    """

    type: Literal["join_session"]
    ref: NotRequired[Ref]
    """Correlation ID. The reply or error echoes it."""
    sessionId: SessionId
    afterSeq: NotRequired[Count]
    """`seq` of the last event that the client has; 0 replays the whole log. Omit it to receive only live events."""
    epoch: NotRequired[Epoch]
    """`epoch` of the log that `afterSeq` refers to. Clients that store a cursor SHOULD send it: if the log has another
    epoch, all events are replayed from 1 (`resume: "reset"`), so that a client never mixes the events of two logs.
    Without it, the same happens if `afterSeq` may be the number of an event that a power cut has lost.
    """


class JournalEntry(TypedDict):
    """An entry of the tenant's journal. It is an event in the structured JSON format of CloudEvents 1.0."""

    specversion: Literal["1.0"]
    """Version of the CloudEvents specification."""
    id: Uuid
    """Unique ID of the entry."""
    source: str
    """Path of the tenant, `/tenants/{tenantId}`."""
    type: str
    """Kind of the entry, for example `session.created`. New versions of the gateway add types. `JournalData` lists them."""
    subject: str
    """Path of the resource, for example `sessions/{sessionId}`."""
    time: Instant
    """Time of the event."""
    data: dict[str, Any]
    """Data, defined by the type in `JournalData`."""
    sequence: EntrySequence
    actor: str
    """Originator: `user:{userId}`, `key:{keyId}`, `operator:{name}`, `agent:{agentType}`, `directory:{provider}`, or `system` for the gateway."""
    correlationid: NotRequired[str]
    """ID by which the gateway's log identifies the request: its `X-Request-Id`, or the `clientId` of a connection."""
    address: NotRequired[str]
    """IP address of the client. Only for callers with `audit:read`."""


class JournalPage(TypedDict):
    """A page of the tenant's journal."""

    items: list[JournalEntry]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


JournalPosition: TypeAlias = str
"""Position in a journal: the `sequence` of an entry, and after a colon its `id`. The `id` can be omitted. With it, the gateway notices that
another entry has this number, because the journal was restored from a backup. 0 is the position before the oldest entry.
"""

JournalStreamEvent: TypeAlias = Union[
    JournalEntry,
    ServerShutdown,
]
"""An event of the journal's stream."""


class UnreadableSecret(TypedDict):
    """A stored secret that cannot be decrypted."""

    tenantId: str
    """Tenant that the secret belongs to."""
    subject: str
    """Path of the resource that the secret belongs to, for example `credentials/GITLAB_TOKEN`."""
    message: str
    """Explanation with the ID of the missing key."""


class KeyRotation(TypedDict):
    """Result of a rotation of the encryption key.

    A gateway also does not join its cluster if it has a needed key with another value. That check does not cover credentials in the store of
    `CONCORDANCE_URL`, or a key that has encrypted nothing yet. `LOST_ENCRYPTION_KEYS` exempts keys from it.
    """

    keyId: EncryptionKeyId
    """ID of the current key."""
    reencrypted: Count
    """Number of secrets that were encrypted with the current key, instead of an earlier one."""
    unreadable: Count
    """Number of secrets that keep an earlier key, because it is missing."""
    examples: list[UnreadableSecret]
    """Up to 100 of the unreadable secrets."""


LandingTask: TypeAlias = str
"""Prompt for work that is approved in advance."""

LandingJob: TypeAlias = str
"""Name that groups the landings of one plan: one line, without spaces at its ends."""


class LandingFinding(TypedDict):
    """A finding of a review, and its effect on a landing."""

    reviewId: ReviewId
    number: FindingNumber
    path: str
    """File that the claim is about, relative to the repository."""
    line: NotRequired[int]
    """Line in the reviewed version of the file. Absent for the whole file."""
    severity: Literal["high", "medium", "low"]
    """`high`: wrong results, lost data or a vulnerability in ordinary use. `medium`: a fault in rare cases. `low`: style and clarity."""
    claim: str
    """The fault and the case in which it occurs, in one to three sentences."""
    effect: Literal["listed", "pending", "fixed", "blocking"]
    """- `listed`: it is unchecked and about approved work, so it blocks nothing.
    - `pending`: it is reproduced, and its test still has to run on the merge.
    - `fixed`: its test no longer fails on the merge.
    - `blocking`: it keeps the work from landing. Approving the held landing dismisses it.
    """


class LandingQueue(TypedDict):
    """The place of a landing among the others of its repository and base. It names only sessions that the caller may read."""

    ahead: Count
    """Number of the landings that the gateway tests or merges before it."""
    batchSize: NotRequired[Count]
    """Number of the landings in its present test run or merge, including itself. Absent if it is in none."""
    testedWith: list[SessionId]
    """The other sessions of that run or merge."""
    waitsFor: list[SessionId]
    """Sessions whose landings it waits for: one that repairs the same files, one that goes first after a failure, or those under test."""
    testsEndAt: NotRequired[Instant]
    """Estimated end of the test run that it is in or waits for, from the duration of the last one. It can be in the past."""


class LandingStep(TypedDict):
    """An entry in the history of a landing."""

    at: Instant
    """Time of the step."""
    kind: Literal[
        "approved",
        "task",
        "rejected",
        "passed",
        "failed",
        "flaky",
        "fixed",
        "repair",
        "review",
        "pushed",
        "rerun",
        "waiting",
        "held",
        "ended",
    ]
    """Kind of the step. `flaky` is a failure that did not repeat, and `fixed` a result of the fix command or of a merge with a fork."""
    text: ErrorMessage
    """Description for people."""
    output: NotRequired[str]
    """Excerpt of the output of a failed test run or fix command. Lists of landings omit it."""


class Landing(TypedDict):
    """Approved work on its way into the base."""

    id: LandingId
    state: LandingState
    reason: NotRequired[HoldReason]
    """Present while it is held or waiting."""
    message: NotRequired[ErrorMessage]
    """Explanation for people: why it waits, repairs, is held or has stopped. After the merge, a warning. It can quote the agent, so show it as plain text."""
    round: Count
    """Number of the repairs that have begun since the last approval, without those that only an overtaking landing has made necessary."""
    maxRounds: Count
    """Maximum of `round`."""
    sessionId: SessionId
    repositoryId: RepositoryId
    subject: str
    """First line of the message of its commits. Until its task is done, that is by default the name of the session."""
    task: NotRequired[LandingTask]
    """Prompt of its task. Lists of landings omit it."""
    job: NotRequired[LandingJob]
    after: NotRequired[list[SessionId]]
    """Sessions whose work has to land first. It omits one that not all readers of this session may read."""
    waitsFor: NotRequired[SessionId]
    """The earlier session that `message` names as the cause of a wait or a hold. It can be a predecessor of one in `after`."""
    changesTests: NotRequired[list[ChangeableTests]]
    """Tests and their settings that the work may change."""
    isTaskDue: NotRequired[bool]
    """True while the agent has not completed its task. Approving the held landing then approves no files, and lets the agent work."""
    isApprovedInAdvance: NotRequired[bool]
    """True if the work is approved in advance, and no person has approved its files since."""
    isUnread: NotRequired[bool]
    """True if it goes without a reviewer, so that neither a person nor an agent reads its code."""
    newTests: NotRequired[dict[str, Any]]
    """Present once the tests that work approved in advance adds or changes have run without its other changes."""
    way: LandingWay
    base: str
    """Branch that gets the work."""
    approvedCheckpoint: GitObjectId
    """Checkpoint of the last approval. Until the merge, the scope `since` of the session's changes shows what has changed since. With
    `isApprovedInAdvance`, no person has read these files either, so show all changes of the session.
    """
    commit: NotRequired[GitObjectId]
    """Commit of the base that has the tested files. Present once it has landed, unless others have merged the work."""
    repaired: NotRequired[dict[str, Any]]
    """Present if it has landed with repairs since the last approval: the trees without and with them, for a diff or patch of the session."""
    unread: NotRequired[dict[str, Any]]
    """Present while its task or its repairs have new code that nobody has read. A diff or patch of the session between the two trees shows only that."""
    findings: NotRequired[list[LandingFinding]]
    """The findings of the session's reviews that concern it, without dismissed ones. Absent if there are none."""
    discardId: NotRequired[DiscardId]
    """The discard by which a stop or a rejection has last undone a repair. Undoing that discard restores the repair."""
    reviewer: NotRequired[AgentType]
    """Agent that reads the new code of its task and its repairs. Absent if a person has to, or with `isUnread`."""
    lacksFixCommand: NotRequired[bool]
    """True if it is held for conflicts or new code that a `fixCommand` could probably have handled, and the repository had none."""
    continuesOnRetry: NotRequired[bool]
    """True if a retry lets it continue at once: it has `retryAt`, or is held as `blocked`, `setup_failed` or `not_run`."""
    needsPerson: NotRequired[bool]
    """True if it is not held, but cannot continue without a person. Its agent or reviewer waits for an answer, its pull request for a review,
    or an earlier task is held or not landing. `message` has the reason.
    """
    queue: NotRequired[LandingQueue]
    """Present in reads and lists while it is queued, or has its turn to be tested and merged."""
    retryAt: NotRequired[Instant]
    """Present while it is waiting, except for other tasks: the time at which the gateway tries again, unless the cause ends earlier."""
    pullRequestUrl: NotRequired[str]
    """Page of its pull request."""
    repairs: Count
    """Number of all its repairs."""
    usage: NotRequired[TurnUsage]
    """Tokens and cost of its task, its repairs and their reviews. Absent if the agents have reported none."""
    steps: list[LandingStep]
    """Its last 100 steps, oldest first."""
    approvedBy: UserId
    """User who has last approved it or rejected its repair, and for whom the gateway merges."""
    createdAt: Instant
    """Time of the first approval."""
    updatedAt: Instant
    """Time of the last change."""


class LandingApproval(TypedDict):
    """Request body for approving the files of a session."""

    tree: NotRequired[GitObjectId]
    """Tree of the working files that was reviewed: `to` of the changes. By default the present files are approved."""


class LandingPage(TypedDict):
    """A page of landings."""

    items: list[Landing]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


class LandingRejection(TypedDict):
    """Request body for rejecting the repair of a held landing."""

    comment: str
    """Tells the agent what was wrong with the repair, or what to do instead."""


class LandingReview(TypedDict):
    """Request body for letting a reviewer read the new code of a held landing."""

    reviewer: NotRequired[AgentType]
    """Agent that reads it, and the new code of further repairs. By default the landing's reviewer, or else the default of `NewReview`."""


class LeaveRoom(TypedDict):
    """Leaves a room. Has no effect if the connection has not joined it."""

    type: Literal["leave_room"]
    ref: NotRequired[Ref]
    """Correlation ID. The reply or error echoes it."""
    roomId: RoomAddress


class LeaveSession(TypedDict):
    """Unsubscribes the connection from a session. Has no effect if the connection has not joined it."""

    type: Literal["leave_session"]
    ref: NotRequired[Ref]
    """Correlation ID. The reply or error echoes it."""
    sessionId: SessionId


LedgerEntryKind: TypeAlias = Literal[
    "grant",
    "reservation",
    "release",
    "spending",
]
"""Kind of a ledger entry."""


class LedgerEntry(TypedDict):
    """An entry of the ledger. The balance is the sum of all entries."""

    id: Seq
    """Number of the entry."""
    kind: LedgerEntryKind
    amount: Decimal
    """Credits; negative if they were taken from the balance."""
    sessionId: NotRequired[SessionId]
    """Session of the turn."""
    turnId: NotRequired[TurnId]
    """Turn that the entry belongs to."""
    userId: NotRequired[UserId]
    """User who ran the turn, or who granted the credits. Absent if unknown."""
    note: NotRequired[str]
    """Note of a grant."""
    createdAt: Instant
    """Time of the entry."""


class LedgerPage(TypedDict):
    """A page of the ledger, newest entry first."""

    items: list[LedgerEntry]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


class ListFiles(TypedDict):
    """Lists a folder of the session's workspace."""

    type: Literal["list_files"]
    ref: NotRequired[Ref]
    """Correlation ID. The reply or error echoes it."""
    sessionId: SessionId
    path: NotRequired[WorkspacePath]
    """Path of the folder, relative to the workspace; empty for the workspace itself."""
    depth: NotRequired[int]
    """Number of folder levels to list. 1 lists only the direct entries of the folder."""


class ListSessions(TypedDict):
    """Lists the tenant's sessions, most recently updated first. One that is updated before its page is read follows after all others."""

    type: Literal["list_sessions"]
    ref: NotRequired[Ref]
    """Correlation ID. The reply or error echoes it."""
    includeArchived: NotRequired[bool]
    """If true, archived sessions are included."""
    projectId: NotRequired[ProjectId]
    """Return only sessions of this project."""
    query: NotRequired[str]
    """Return only sessions whose name contains each word of this text. Case and accents do not matter."""
    cwd: NotRequired[str]
    """Return only sessions opened over `/acp` for exactly this folder. `/` also matches sessions without a folder."""
    limit: NotRequired[int]
    """Maximum number of sessions to return."""
    cursor: NotRequired[Cursor]
    """The `nextCursor` of the previous page. Omit it to get the first page."""


class ListedModel(TypedDict):
    """A language model that a provider offers."""

    model: str
    """Name of the model, as the endpoint knows it."""
    title: str
    """Display name."""
    contextTokens: NotRequired[Count]
    """Maximum number of tokens that the model can process in one request. Absent if the provider does not list it."""


class ManageMembers(TypedDict):
    """Lists, adds or removes members of the tenant, or changes their roles. The reply lists the members after the change.
    Only an owner can add, change or remove an owner, and the last owner cannot be removed or demoted (`LAST_OWNER`).
    An API key, or a member with a custom role, must have all permissions of the role that is assigned, and of the member
    who is changed or removed. `remove` does the same as `DELETE /api/v1/members/{userId}`.
    """

    type: Literal["manage_members"]
    ref: NotRequired[Ref]
    """Correlation ID. The reply or error echoes it."""
    idempotencyKey: NotRequired[str]
    """Unique key chosen by the client. A message that repeats a successful one with its key within `idempotencyTime` gets the same reply,
    and has no further effect. Fails with `CONFLICT` if the key was used for a different message, and with `OUTCOME_UNKNOWN` if the
    gateway failed while it handled the first one. Requires `idempotencyKeys` in `welcome`. The SDKs set it for you.
    """
    action: Literal["list", "add", "set_role", "remove"]
    """Operation to perform. `list` changes nothing."""
    userId: NotRequired[UserId]
    """ID or email address of the user to add, change or remove. Required unless `action` is `list`."""
    role: NotRequired[Role]
    """Role to assign. `add` and `set_role` require either `role` or `customRole`."""
    customRole: NotRequired[RoleName]
    """Custom role to assign, in place of `role`. The caller must have all of its permissions."""


class MarkedText(TypedDict):
    """A piece of a text. Joined, the pieces are plain text, which clients have to escape."""

    text: str
    """Characters of the piece."""
    marked: bool
    """Whether the piece matches a word of the query."""


class McpAuthorization(TypedDict):
    """A started sign-in at an MCP server."""

    url: str
    """Address to open in the member's browser. The browser returns to `/settings/mcp-servers/{name}` of the gateway's console."""
    expiresAt: Instant
    """Time until which the sign-in can be completed."""


class McpAuthorizationResponse(TypedDict):
    """The query parameters with which the browser has returned from the sign-in at an MCP server."""

    code: str
    """Authorization code."""
    state: str
    """Value that identifies the sign-in."""
    iss: NotRequired[str]
    """Issuer of the code. Required if the authorization server announces this parameter."""


class McpConnection(TypedDict):
    """A member's connection to an MCP server of the tenant that has `oauth`.

    The member has 15 minutes to consent. Like the server, its authorization server needs HTTPS except on loopback, and must be public or in
    `WEBHOOK_ALLOW`. An agent program gets a URL on its loopback, where a proxy adds the token. Its requests wait while the gateway restarts.
    No connection is used in a session of an API key, an automation, a room or a chat channel, in one that somebody else has directed, or by
    a reviewer or attempt on the work of others.

    - Tokens are encrypted and backed up like personal keys. The gateway renews a token once for all sessions and gateways.
    - While the authorization server is down, calls fail once the token has expired, but the connection stays.
    - Connecting again replaces the former tokens. They are also revoked, unless the client ID stays the same, because the provider might
    then end the new tokens too.
    - When a member is removed, their sessions lose the tokens at once. The job `member.revoke_mcp_connection` revokes and deletes them. If
    it still fails after a day, it only deletes them.
    - A new client secret keeps the tokens. Existing connections keep using the stored issuer, even if the server names another.
    """

    name: McpServerName
    """Name of the server."""
    status: Literal["disconnected", "connected", "expired"]
    """`expired` if the gateway cannot renew the token, so that the member has to connect again. A revocation shows after the next use."""


class McpConnectionPage(TypedDict):
    """A page of connections, by name."""

    items: list[McpConnection]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


class McpOAuth(TypedDict):
    """OAuth settings of an MCP server, without the secret."""

    clientId: NotRequired[str]
    """ID of a client that is registered at the authorization server, with the gateway's `/settings/mcp-servers/{name}` as its redirect URI.
    By default the gateway registers one for each sign-in.
    """
    scope: NotRequired[str]
    """Scopes to request, separated by spaces. By default those that the server announces. `offline_access` is added if it is supported."""
    issuer: NotRequired[str]
    """Issuer identifier of the only authorization server at which members can sign in. By default that of the first connection. A request
    without this field keeps the stored issuer, unless it has another origin in `url` and does not repeat the stored `clientId`.
    """
    hasClientSecret: bool
    """Whether a secret is stored for the client."""


class McpOAuthConfig(TypedDict):
    """OAuth settings of an MCP server. Most servers need none of the fields. A request with other fields fails with `INVALID_MESSAGE`."""

    clientId: NotRequired[str]
    """ID of a client that is registered at the authorization server, with the gateway's `/settings/mcp-servers/{name}` as its redirect URI.
    By default the gateway registers one for each sign-in.
    """
    clientSecret: NotRequired[str]
    """Secret of the client. Only with `clientId`. It is stored encrypted and never returned."""
    scope: NotRequired[str]
    """Scopes to request, separated by spaces. By default those that the server announces. `offline_access` is added if it is supported."""
    issuer: NotRequired[str]
    """Issuer identifier of the only authorization server at which members can sign in. By default that of the first connection. A request
    without this field keeps the stored issuer, unless it has another origin in `url` and does not repeat the stored `clientId`.
    """


class McpRequest(TypedDict):
    """A JSON-RPC request or notification of the Model Context Protocol."""

    jsonrpc: Literal["2.0"]
    """Version of JSON-RPC."""
    id: NotRequired[Union[str, int]]
    """ID that the response repeats. Absent for a notification."""
    method: str
    """Name of the method, such as `initialize`, `tools/list` or `tools/call`."""
    params: NotRequired[dict[str, Any]]
    """Parameters of the method."""


class McpResponse(TypedDict):
    """A JSON-RPC response of the Model Context Protocol."""

    jsonrpc: Literal["2.0"]
    """Version of JSON-RPC."""
    id: Optional[Union[str, int]]
    """ID of the request; null if it could not be read."""
    result: NotRequired[dict[str, Any]]
    """Result of the method. That of a tool that failed has `isError`, and the problem details as its content."""
    error: NotRequired[dict[str, Any]]
    """Error of the protocol, with `code` and `message`."""


class McpServer(TypedDict):
    """An MCP server, without the parts of its configuration that may be secret.

    A server that an editor passes replaces all others of its name, and is not stored. The demonstrations and agents on Podium cannot use
    servers. For a model agent without the tool `run`, only the agents file and editors can name a program as a server. `--mcp-config`
    expands placeholders for environment variables, also with a default after `:-`, but the API and the agents file do not. Ordinary values,
    such as that of `NODE_ENV=production`, are not removed from the agent's output.

    The gateway speaks version 2026-07-28 of MCP and the earlier ones. An agent program has to support the server's version itself, and
    manages its own connections. The gateway tests each server before it starts an agent program, so a server's program starts twice. It
    retries a remote server that has failed with a backoff of up to 15 seconds, unless the server has denied access, and restarts the agent
    between turns once the server works.

    A model agent retries a failed server for up to 10 seconds in each turn, and reconnects a lost one at the next call or turn. It repeats a
    call only if the server has rejected its session with status 404 or 400. It closes the connection to a server whose message exceeds
    `jsonValues` or `frameBytes`, or 10 MiB for a program.
    """

    name: McpServerName
    type: McpTransport
    source: Literal["catalogue", "agent", "session"]
    """Level at which the server is set: `catalogue` in the agents file, `agent` for all of the tenant's sessions with an agent, `session` for
    one session. A server replaces one of the same name from an earlier level.
    """
    ofTenant: NotRequired[bool]
    """True if the session has chosen this server of the tenant. Its source is then `session`. Absent otherwise."""
    command: NotRequired[str]
    """Program of the server, without its arguments; for the source `catalogue` also without its folder. Absent if the server has a URL."""
    origin: NotRequired[str]
    """Scheme, host and port of the server's URL. Absent if the server is a program."""
    secretNames: list[str]
    """Names of the server's environment variables or headers."""


class McpServerPage(TypedDict):
    """A page of MCP servers, by name."""

    items: list[McpServer]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


class Member(TypedDict):
    """A member of a tenant.

    An address is confirmed by the link in the email at sign-up, by a password reset by email, by an invitation for this address, by an
    operator's link for an owner, by the company's directory, or by an identity provider that does not report it as unverified. A member who
    accepts an invitation keeps their role. Commits and exports omit an unconfirmed address.

    A password reset by email gives the owner of an address the account that has claimed it. Unless that account has two-factor
    authentication, the reset therefore deletes its passkeys. It also deletes the API keys, devices, preferences and notifications that the
    account has in tenants where the address is unconfirmed.
    """

    userId: UserId
    email: NotRequired[str]
    """Email address. Absent if unknown."""
    emailUnverified: NotRequired[bool]
    """True if nobody has confirmed `email`, which may belong to somebody else. It then names no member and gets no notifications. Absent otherwise."""
    role: Role
    """Predefined role."""
    customRole: NotRequired[RoleName]
    """Custom role, which decides the permissions. `role` is then the most privileged predefined role that grants nothing beyond
    it, or `viewer`. Absent for a predefined role.
    """
    createdAt: Instant
    """Time at which the user became a member."""
    updatedAt: Instant
    """Time of the last change of the role or email address."""


class MemberList(TypedDict):
    """Reply to `manage_members`."""

    type: Literal["member_list"]
    ref: NotRequired[Ref]
    """The `ref` of the message that this event answers. Absent if that message had none, and in announcements."""
    members: list[Member]
    """Members of the tenant in the order in which they joined. Limited to `listBytes`."""


class MemberPage(TypedDict):
    """A page of members, sorted by user ID."""

    items: list[Member]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


class MemberPatch(TypedDict):
    """Request body for changing a member."""

    role: RoleName
    """Predefined or custom role."""


class MessagePage(TypedDict):
    """A page of a session's messages, in chronological order. The first page contains the newest messages."""

    items: list[HistoryMessage]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""
    filesLost: NotRequired[FilesLost]
    """The last loss of files in the part of the log that this page covers; the first page reaches to its end. Absent if there is none."""


class ModelList(TypedDict):
    """The language models of a provider.

    For Azure, these are the models that a resource can deploy, not its deployments.
    """

    items: list[ListedModel]
    """Up to 1,000 models, the newest first if the provider lists dates. Omits models that are known not to answer prompts."""
    truncated: bool
    """True if the provider has further models."""


class ModelListRequest(TypedDict):
    """Request body for listing the models of a provider."""

    api: Literal["openai", "openai-responses", "anthropic", "gemini", "azure", "openrouter", "ollama", "llama.cpp"]
    """Provider or protocol of the endpoint, as in the agent's entry. An Ensemble gateway has no list."""
    url: NotRequired[str]
    """Base URL of the endpoint, as in the agent's entry. Its host must be public, or in a network of `INTEGRATION_NETWORKS`."""
    apiKey: NotRequired[str]
    """Value of the provider's key. It is not stored. Without this field and `credential`, no key is sent."""
    credential: NotRequired[CredentialName]
    """Name of the tenant's credential that has the key. Excludes `apiKey`."""


class NewAgent(TypedDict):
    """Request body for adding or replacing an agent. Other fields, such as `passEnv` and `sandbox`, fail with `INVALID_MESSAGE`."""

    api: NotRequired[Literal["ensemble", "openai", "openai-responses", "anthropic", "gemini", "azure", "openrouter", "ollama", "llama.cpp"]]
    """Provider or protocol of the model's endpoint. Required with `model`."""
    url: NotRequired[str]
    """Base URL of the model's endpoint. Defaults to the provider's own address. Its host must be public, or in a network of
    `INTEGRATION_NETWORKS`.
    """
    model: NotRequired[AgentModelName]
    """Name of the model, as the endpoint knows it."""
    deployment: NotRequired[str]
    """Name of the model's deployment, for `azure` only."""
    contextTokens: NotRequired[int]
    """Maximum number of tokens that the model can process in one request."""
    outputTokens: NotRequired[int]
    """Maximum number of tokens in one answer of the model."""
    reasoningEffort: NotRequired[ReasoningEffort]
    """Reasoning effort of sessions that choose none."""
    models: NotRequired[list[ModelChoice]]
    """Models that a session can choose instead of `model`."""
    apiKey: NotRequired[CredentialName]
    """Name of the tenant's credential with the key of the model's endpoint. Without it no key is sent."""
    secretHeaders: NotRequired[dict[str, CredentialName]]
    """Further HTTP headers of each request to the model. Each names a credential of the tenant."""
    tools: NotRequired[list[Literal["files", "run", "mcp"]]]
    """Tools of a model. Defaults to all of them. Without a sandbox, only `files` is available outside of development mode."""
    instructions: NotRequired[str]
    """Instructions for the model, in addition to those of the gateway."""
    programId: NotRequired[str]
    """ID of a program that the gateway lists."""
    command: NotRequired[str]
    """Program that speaks the Agent Client Protocol: a path, or a name to look up in `PATH`."""
    args: NotRequired[list[AgentValue]]
    """Command-line arguments. Only with `command`."""
    authMethod: NotRequired[str]
    """ID of the authentication method to use if the agent requires authentication. Only with `command`."""
    env: NotRequired[dict[str, AgentValue]]
    """Environment variables of a program. They are not encrypted: use `credentials` for secrets."""
    credentials: NotRequired[list[CredentialName]]
    """Names of the tenant's credentials that the agent receives as environment variables."""
    title: NotRequired[AgentTitle]
    """Display name. Defaults to the name of a listed program, else to the agent type."""
    description: NotRequired[str]
    """Description shown to users."""
    defaultSettings: NotRequired[SettingValues]
    """Mode, model and other options of sessions for which neither a user nor a project has chosen them."""
    workerLabels: NotRequired[WorkerLabels]
    default: NotRequired[bool]
    """Whether this is the tenant's default agent. If several are marked, the one that was written last is used."""
    key: NotRequired[str]
    """Key of the model's endpoint. It is stored as the credential that `apiKey` names, by default `AGENT_{TYPE}_KEY`, and never returned."""
    keys: NotRequired[dict[str, AgentSecret]]
    """Secrets by `CredentialName`. They are stored as credentials, added to `credentials`, and never returned."""
    pricing: NotRequired[AgentPricing]
    """Price of the agent's turns, which is stored in `prices` of the budget. Requires `billing:write`. Without it, a stored price stays."""
    test: NotRequired[bool]
    """True to test the agent with its new keys first, which takes up to 25 seconds and requires `session:create`. If it does not answer, the
    request fails with `CONFLICT` and stores nothing.
    """


class NewAnswer(TypedDict):
    """Request body for answering a question or permission request."""

    requestId: RequestId
    """The question or permission request to answer."""
    answers: NotRequired[dict[str, Any]]
    """Answers to a question, by the names of its fields."""
    optionId: NotRequired[OptionId]
    """The chosen option. Required for a permission request, unless it is dismissed."""
    dismissed: NotRequired[bool]
    """If true, declines the question or rejects the permission request."""


class NewApiKey(TypedDict):
    """Request body for creating an API key."""

    name: ApiKeyName
    permissions: list[Permission]
    """Permissions of the key. The caller must have all of them. Whatever its permissions are, a key cannot manage API keys and roles."""
    allowedAddresses: NotRequired[list[AddressRange]]
    """Addresses from which the key can be used. Everywhere by default."""
    expiresAt: NotRequired[Rfc3339Time]
    """Time at which the key expires. By default it does not expire."""


class NewAutomation(TypedDict):
    """Request body for creating an automation."""

    name: AutomationName
    agentType: NotRequired[AgentType]
    """Agent that does the work. By default that of the project, or the default agent of the gateway."""
    projectId: NotRequired[ProjectId]
    """Project of the sessions."""
    prompt: NotRequired[PromptTemplate]
    """Prompt of each run. Required unless there are `steps`."""
    steps: NotRequired[AutomationSteps]
    """Steps of a workflow, in place of `prompt`. They have their own sessions for each run, whatever `session` is."""
    settings: NotRequired[SettingValues]
    """Mode, model and other options of the agent, with which each run begins. They take precedence over those of the project. If the agent does
    not offer a value, runs fail, and the message names the values on offer.
    """
    policy: NotRequired[AutomationPolicy]
    session: NotRequired[AutomationSession]
    triggers: NotRequired[AutomationTriggers]
    webhookSecret: NotRequired[WebhookSecret]
    """Secret of the webhook trigger. Required for every scheme except `none`."""
    overlap: NotRequired[OverlapPolicy]
    """By default `queue` if a trigger is an event or a webhook, because each of these brings its own work; otherwise `skip`."""
    maxFailures: NotRequired[FailureCount]
    """Number of failed runs in a row that pause the automation. By default `automationFailures`."""
    maxRunsPerDay: NotRequired[DailyRuns]
    """Maximum number of runs that start on a day in UTC. By default there is no limit."""
    maxCostPerDay: NotRequired[CreditAmount]
    """Maximum cost of the runs of a day in UTC, in credits. The run that exceeds it is stopped and fails; further runs stay `queued` until the
    next day. Like `maxCost`, it requires agents with a price. By default there is no limit.

    It includes the repairs of their landings, and the automatic reviews of their turns. These count on the day on which they spend the
    credits, and are not part of a run's `cost`. At the limit, the landing is held and the review fails.
    """
    catchUp: NotRequired[CatchUpPolicy]
    timeoutMinutes: NotRequired[TimeoutMinutes]
    report: NotRequired[AutomationReport]
    github: NotRequired[GithubResults]
    """Results that the gateway posts at GitHub. By default none."""
    retention: NotRequired[RetentionPolicy]
    """Retention of the sessions of its runs, unless a person has continued or changed them. That of the tenant applies in any case.
    Requires new sessions for each run, and the permissions to archive or delete them.
    """
    review: NotRequired[AutomationReview]
    """Makes the runs review pull requests."""
    maxCost: NotRequired[CreditAmount]
    """Maximum cost of a run in credits, whether or not they are charged. By default there is no limit. Fails with `INVALID_MESSAGE` if
    an agent of the automation has no price.
    """


NewBranchUpdate = TypedDict(
    "NewBranchUpdate",
    {
        "action": NotRequired[Literal["start", "continue", "abort"]],
        "from": NotRequired[Literal["base", "folder", "pushed"]],
        "method": NotRequired[UpdateMethod],
        "skipHooks": NotRequired[bool],
        "skipSigning": NotRequired[bool],
    },
)
"""Request body for updating a session's branch."""


class NewCommit(TypedDict):
    """Request body for committing files of the workspace."""

    message: str
    """Message of the commit."""
    tree: GitObjectId
    """Tree of the working files that was reviewed: `to` of the changes."""
    paths: NotRequired[list[WorkspacePath]]
    """Files with uncommitted changes to commit. By default all but the `personal` ones. A renamed file needs both of its paths."""
    omitPersonal: NotRequired[bool]
    """Whether a commit without `paths` leaves all `personal` files uncommitted, as it does by default. If false, it leaves out only an agent's
    local settings. True fails with `INVALID_MESSAGE` together with `paths`.
    """
    skipHooks: NotRequired[bool]
    """If true, no hook runs."""
    skipSigning: NotRequired[bool]
    """If true, the gateway creates no signature and accepts unsigned commits, although the user's git has `commit.gpgSign`."""


class NewComparison(TypedDict):
    """Request body for starting a comparison."""

    text: Prompt
    """Text of the prompt."""
    attachments: NotRequired[list[Attachment]]
    """Files sent with the text."""
    seq: NotRequired[int]
    """Sequence number of the last event that the attempts begin with. By default, they begin with the whole log."""
    attempts: list[NewAttempt]
    """Attempts to start. An agent may occur several times."""
    permissions: NotRequired[Literal["ask", "allow", "reject"]]
    """Policy for the agents' permission requests, as in `TurnRequest`."""


class NewConversation(TypedDict):
    """Request body for starting a new conversation in a session."""

    summary: NotRequired[ConversationSummary]
    """Summary that the agent receives in place of the earlier turns. By default it receives nothing of them."""
    agentType: NotRequired[AgentType]
    """Agent type of the session from now on. By default it keeps its agent, mode and options. Another agent starts with the settings of a new
    session. Choosing one needs `session:create`, and in a tenant that restricts approvals the right to approve.

    The home folder stays, without the former agent's conversations and sign-in. A personal session stays personal. A session never uses
    personal keys if others have directed it, or if its first agent takes none.
    """
    settings: NotRequired[SettingValues]
    """Mode, model and other options of another agent, as in `NewSession`. Fails with `INVALID_MESSAGE` if the agent stays."""


class NewCredential(TypedDict):
    """Request body for creating or replacing a credential."""

    value: str
    """Value of the credential, without null characters. It is stored encrypted and never returned. Agents receive it before their next turn."""


class NewDelivery(TypedDict):
    """Request body for bringing work into the folder of a repository."""

    commit: GitObjectId
    """A commit of the session. For `apply` it can also be a checkpoint."""
    how: NotRequired[DeliveryKind]
    """Way of the delivery."""
    replaces: NotRequired[GitObjectId]
    """For `branch`: the commit of the folder's branch that may be replaced although `commit` does not contain it."""
    expectedBase: NotRequired[GitObjectId]
    """For `merge`: the commit at which the folder's branch must be, for example the tested one. Otherwise the delivery fails with `CONFLICT`."""
    skipHooks: NotRequired[bool]
    """If true, no hook runs."""
    skipSigning: NotRequired[bool]
    """If true, the gateway creates no signature and accepts unsigned commits, although the user's git has `commit.gpgSign`."""


class NewDevice(TypedDict):
    """Request body for creating or replacing a device."""

    name: str
    """Display name."""
    platform: NotRequired[str]
    """Platform of the device, for example `ios` or `web`."""
    pushToken: NotRequired[str]
    """Push notification token."""
    capabilities: NotRequired[dict[str, Any]]
    """Capabilities of the device, defined by the client."""


NewDiscard = TypedDict(
    "NewDiscard",
    {
        "from": GitObjectId,
        "to": GitObjectId,
        "path": str,
        "oldPath": NotRequired[str],
        "hunk": NotRequired[HunkRange],
        "ignoreWhitespace": NotRequired[bool],
    },
)
"""Request body for discarding the changes of a file."""


class NewDraft(TypedDict):
    """Request body for drafting the texts of a commit and of a pull request."""

    plain: NotRequired[bool]
    """If true, no agent is asked, and the response comes at once: with an earlier draft of the same state, or else with plain texts."""
    paths: NotRequired[list[WorkspacePath]]
    """Files with uncommitted changes that the commit will have. By default all but the `personal` ones that the session has not edited."""


class NewExport(TypedDict):
    """Request body for an export."""

    what: ExportExtent
    sessionId: NotRequired[SessionId]
    """The session to export. Required if `what` is `session`, and not allowed otherwise."""


class NewFileLink(TypedDict):
    """Request body for signing a link."""

    expiresInSeconds: NotRequired[int]
    """Time for which the link is valid, in seconds."""


class NewGithubComment(TypedDict):
    """Request body for commenting on an issue or pull request."""

    body: str
    """Text in Markdown."""


class NewGithubIssue(TypedDict):
    """Request body for creating an issue."""

    title: GithubTitle
    body: NotRequired[GithubText]
    """Text in Markdown."""


class NewGithubPullRequest(TypedDict):
    """Request body for creating a pull request from a branch that is at GitHub."""

    title: GithubTitle
    body: NotRequired[GithubText]
    """Text in Markdown."""
    head: GitReference
    """Branch with the changes."""
    base: GitReference
    """Branch that the changes are for."""
    draft: NotRequired[bool]
    """Whether it is not ready for review yet."""


class NewGrant(TypedDict):
    """Request body for granting credits."""

    amount: CreditAmount
    note: NotRequired[str]
    """Reason of the grant, for example the number of an invoice."""


class NewHostGrant(TypedDict):
    """Request body for permitting a host."""

    host: HostAndPort
    scope: HostGrantScope


class NewImport(TypedDict):
    """Request body for an import.

    Logs of Claude Code and Codex, and tar archives of them, may be compressed with gzip or Zstandard. The logs of the gateway's own sessions
    are skipped, and a fork in a log becomes another session. A session includes what precedes a compaction. It lacks tokens and costs,
    rewound turns, context that the program added, encrypted reasoning, long output that is stored beside the log, and lines that are damaged
    or above 64 MiB.

    A log without a title is named after its first request, or after the heading of the plan that it implements. `metadata.importedFrom` has
    the product, the original ID, the folder and the branch. The session's `instructions` name the changed files, and contain the summary of
    the last compaction and the first request of a long session. It can use the caller's personal keys and sign-ins, unless an API key has
    imported it.

    The session gets the registered repository that contains the agent's folder, which may be one of its worktrees. Otherwise it gets the one
    at the remote that a log of Codex names, or else the only one with the name of that folder. The next turn clones the log's branch if that
    existed at the import, else the branch of its worktree, else the default branch.
    """

    fileId: FileId
    """An uploaded file: an archive of a gateway, the export of ChatGPT or Claude as ZIP or JSON, or a log of Claude Code or Codex, or a ZIP
    or tar archive of such logs. If the caller has uploaded it and no prompt has used it, only they can read it from now on, also after a
    dry run.
    """
    dryRun: NotRequired[bool]
    """Whether to check everything and change nothing."""
    copyExisting: NotRequired[bool]
    """Whether a session that the tenant has already is imported again, with a new ID. By default it is skipped."""
    agentType: NotRequired[AgentType]
    """Agent that continues conversations of other products. By default one that runs the program which has written a log, else that of
    sessions which are created without one.
    """
    visibility: NotRequired[SessionVisibility]
    """Audience of the imported sessions. By default `private` for conversations of ChatGPT and Claude and for logs of Claude Code and
    Codex, and otherwise the setting of the tenant. Sessions that are private in an archive stay private.
    """


class NewIntegration(TypedDict):
    """Request body for connecting a service. Secrets that are omitted stay unchanged, settings that are omitted are reset."""

    token: NotRequired[IntegrationSecret]
    """Access token of the service. Required for a new connection, and for another `url`, unless `appId` is given."""
    privateKey: NotRequired[str]
    """Private key of the GitHub App that `appId` names: the content of its `.pem` file. It is stored encrypted and never returned."""
    appToken: NotRequired[IntegrationSecret]
    """App-level token of Slack, by which the gateway receives events without a public address."""
    signingSecret: NotRequired[IntegrationSecret]
    """Secret with which Slack or Linear signs the requests that it sends to the gateway."""
    url: NotRequired[str]
    """URL of the service's API, for an installation of one's own such as GitHub Enterprise Server. By default the public service."""
    appId: NotRequired[str]
    """App ID or client ID of a GitHub App. The gateway then acts as this App, with `privateKey` in place of `token`."""
    agentType: NotRequired[AgentType]
    """Agent of the sessions that people start at the service. By default that of the project, or the default one of the gateway."""
    projectId: NotRequired[ProjectId]
    """Project of these sessions."""
    strangers: NotRequired[UserId]
    """Member with whose permissions people act who are not members of the tenant. The caller must have all of these permissions. By default,
    such people are rejected.
    """
    pullRequests: NotRequired[bool]
    """If true, the gateway commits and pushes the changes of these sessions after each finished turn, and opens a pull request. It acts for
    the member who has sent the last prompt. Private sessions and those of direct messages are excluded. By default, only people open
    pull requests.
    """
    label: NotRequired[LinearName]
    """Name of a label in Linear. Issues that have it are for the agent, like those that are assigned to the gateway's user."""
    workingState: NotRequired[LinearName]
    """State in Linear to which an issue moves when the agent begins to work. By default it stays."""
    doneState: NotRequired[LinearName]
    """State in Linear to which an issue moves when the agent has answered. A session with a repository must also have an open pull request.
    By default the issue stays.
    """


class NewInvitation(TypedDict):
    """Request body for inviting somebody.

    With an external identity provider, the person's token has to confirm the invited address.
    """

    email: NotRequired[EmailAddress]
    """Address of the invited person. The invitation confirms it. By default, everybody with the token can accept the invitation."""
    role: RoleName
    """Role of the new member. The caller must have all of its permissions, also when the invitation is accepted. Only owners invite owners."""
    expiresInHours: NotRequired[int]
    """Time until the invitation expires, in hours."""


class NewKeyRotation(TypedDict):
    """Request body for a rotation of the encryption key."""

    allTenants: NotRequired[bool]
    """Whether to rotate the key for all tenants of the gateway. Only operators can do this."""


class NewLanding(TypedDict):
    """Request body for starting a landing."""

    tree: NotRequired[GitObjectId]
    """Tree of the working files that was reviewed: `to` of the changes. By default the present files are approved."""
    confirmUnread: NotRequired[GitObjectId]
    """Tree of the working files, to confirm that the caller has read what is left of an earlier landing's repair. Without it, such a session
    fails with `CONFLICT` and a detail for `/body/confirmUnread`: `must be TO to approve the changes since FROM`. A diff or patch of the
    session between these two trees shows the unread changes.
    """
    task: NotRequired[LandingTask]
    """Prompt for work that is approved in advance. The agent gets it on the newest commit of the base. All changes of the session then count
    as new code that no person has read. It excludes `tree` and `confirmUnread`.
    """
    after: NotRequired[list[SessionId]]
    """Sessions whose work has to land first, also in other repositories. A merged pull request counts too. Fails with `INVALID_MESSAGE`
    if the caller cannot read one, or if one waits for this session.
    """
    job: NotRequired[LandingJob]
    """Groups it with the other landings of a plan. Three tasks of one job work at a time. By default that of a stopped landing before it."""
    way: NotRequired[LandingWay]
    """One of `landingWays` of the session's ways to deliver; by default the first."""
    maxRounds: NotRequired[int]
    """Maximum number of the agent's turns, for conflicts, failures and comments together."""
    maxCost: NotRequired[CreditAmount]
    """Credits that its task, its repairs and their reviews may cost together. Fails with `INVALID_MESSAGE` if an agent has no price."""
    maxMinutes: NotRequired[int]
    """Minutes for which the agent may work in each turn, without waits for a person or a usage limit. By default 120 for work that is approved
    in advance, and otherwise unlimited.
    """
    reviewer: NotRequired[AgentType]
    """Agent that reads the code that no person has read, which then lands if it finds nothing. By default that of the repository's
    `autoReview`. Without either, the session's own agent reads work that is approved in advance, in a new session. The new code of any
    other repair then holds the landing.
    """
    skipReview: NotRequired[bool]
    """Only for work that is approved in advance: if true, no reviewer reads it, and it lands with `isUnread`. All other checks apply."""
    changesTests: NotRequired[list[ChangeableTests]]
    """Only for work that is approved in advance: existing tests and their settings that it may change or delete. All others have to pass on
    the new code as they were. It never permits a change of hooks or CI files.
    """
    permissions: NotRequired[Literal["routine", "ask", "allow", "reject"]]
    """Answer to those requests for permission that the session's mode and rules leave open during a task or a repair.
    - `routine`: allows edits of ordinary files in the working tree, the commands of git that only read, and the repository's accepted
    commands, matched exactly. Anything else waits for a person, including edits of `.git`, hooks, agents' settings, and symlinks that
    lead out. It acts like `ask` if the landing's approver may not approve requests, or if an agent without a sandbox gets comments of
    a pull request.
    - `ask`: waits for a person.
    - `allow`: allows each request once.
    - `reject`: rejects each request.
    """
    stopBeforeMerge: NotRequired[bool]
    """Only for a pull request: if true, it stays open once its checks have passed.

    Such a landing does not need `credential:manage`.
    """
    allowNoChecks: NotRequired[bool]
    """Only for a pull request: if true, it is merged even if no check appears. That requires a test command."""
    bots: NotRequired[list[ReviewerName]]
    """Only for a pull request: accounts whose comments the agent gets, in addition to those of people with write access.

    If the token may not read the access of a commenter, the landing is held once.
    """
    commitMessage: NotRequired[str]
    """Message of the commits. By default the gateway drafts one without asking the agent, in the style of the repository."""
    title: NotRequired[GithubTitle]
    """Only for a pull request: its title. By default an open one keeps its texts, and a new one gets those of the commit."""
    body: NotRequired[GithubText]
    """Only for a pull request: its description in Markdown. Without `commitMessage`, a new one gets a drafted description by default."""
    skipHooks: NotRequired[bool]
    """If true, no hook runs."""
    skipSigning: NotRequired[bool]
    """If true, the gateway creates no signature and accepts unsigned commits, although the user's git has `commit.gpgSign`."""


class NewMember(TypedDict):
    """Request body for adding a member."""

    userId: UserId
    """ID of the user, or the email address of a former member."""
    role: RoleName
    """Predefined or custom role."""


class NewPairingLink(TypedDict):
    """Request body for pairing a device."""

    url: NotRequired[str]
    """HTTPS address of the user's own tunnel, without a path. By default, the gateway sets up `tailscale serve`."""


ProjectName: TypeAlias = str
"""Display name of a project."""


class NewProject(TypedDict):
    """Request body for creating a project."""

    name: ProjectName
    description: NotRequired[str]
    """Description of the project."""
    metadata: NotRequired[dict[str, Any]]
    """Custom data of the client. The gateway only stores it. Empty by default."""
    agentType: NotRequired[AgentType]
    """Agent type of new sessions, unless they name another one. Fails with `AGENT_NOT_FOUND` if the catalogue does not contain it."""
    repository: NotRequired[RepositoryReference]
    """Short form of `source` for a repository at GitHub."""
    source: NotRequired[SourceReference]
    """Registered repository of new sessions, unless they name another one. Excludes `repository`."""
    settings: NotRequired[SettingValues]
    """Mode, model and other options of new sessions, unless they choose other values, or another agent than the project names."""


class NewPush(TypedDict):
    """Request body for pushing a commit."""

    commit: GitObjectId
    """A commit of the session."""
    replaces: NotRequired[GitObjectId]
    """The commit of the branch at the server that may be replaced although `commit` does not contain it."""
    skipHooks: NotRequired[bool]
    """If true, no hook runs."""
    skipSigning: NotRequired[bool]
    """If true, the gateway creates no signature and accepts unsigned commits, although the user's git has `commit.gpgSign`."""
    pushBack: NotRequired[bool]
    """If true, pushes to `source.head` instead of the session's own branch. Fails with `INVALID_MESSAGE` if the session has none."""


RepositoryTitle: TypeAlias = str
"""Display name of a repository."""

TestPaths: TypeAlias = list[CopyFilePattern]
"""Patterns of test files, written like the lines of `.gitignore`."""

TestTimeLimit: TypeAlias = int
"""Time limit of one run of a test command, in milliseconds."""

UnneededFilters: TypeAlias = list[GitFilterName]
"""Filters of git without which the files of a repository may be committed. Otherwise, a commit, an update, a delivery, a push or a landing
fails with `INVALID_STATE` if it adds or changes a file whose filter the session cannot run. A filter that the session can run is used
all the same.
"""


class NewRepository(TypedDict):
    """Request body for registering a repository."""

    kind: Literal["folder", "git", "github", "gitlab", "gitea"]
    """See `RepositoryKind`."""
    location: str
    """Absolute path of a folder on the gateway's machine, or URL of the repository without a user name and password."""
    name: NotRequired[RepositoryTitle]
    """Display name. By default the last part of `location`."""
    credential: NotRequired[CredentialName]
    """Credential of the tenant with the token for the server, or with `USER:PASSWORD`. The caller also needs `credential:manage`. Without it,
    `github` uses the tenant's integration if that is for the same server.
    """
    isTrusted: NotRequired[bool]
    """Whether agents and git may use the repository's own hooks, MCP servers and similar settings. True by default."""
    setupCommand: NotRequired[SetupCommand]
    """Command that runs in each new clone before its first turn, such as `npm ci`."""
    copyFiles: NotRequired[CopyFiles]
    """Ignored files of a folder that each new clone gets, such as `.env`."""
    runCommand: NotRequired[SetupCommand]
    """Command that starts the application for a preview, such as `npm run dev`."""
    fixCommand: NotRequired[SetupCommand]
    """Command that updates lock files, formats code and runs generators, such as `npm install && npm run format`. A landing runs it on a fresh
    copy before a repair and after one, with the time limit of a test run, and commits the files that it writes.
    """
    branchPattern: NotRequired[BranchPattern]
    """Name of the branch of each new session. By default `diminuendo/{slug}-{id}`."""
    testCommand: NotRequired[SetupCommand]
    """Command that runs the tests and exits with 0 if they pass, such as `npm test`."""
    testPaths: NotRequired[TestPaths]
    """Files that belong to the tests; all others are code. If absent or empty, those of common layouts, such as `tests/` and `*.test.*`."""
    testTimeLimitMs: NotRequired[TestTimeLimit]
    """Time after which a run of `testCommand` is stopped, in milliseconds. By default 10 minutes."""
    workerLabels: NotRequired[WorkerLabels]
    unneededFilters: NotRequired[UnneededFilters]


class NewReview(TypedDict):
    """Request body for starting a review."""

    agentType: NotRequired[AgentType]
    """Agent that reviews. By default that of the repository's `autoReview`, else another one than the author if one is set up."""
    settings: NotRequired[SettingValues]
    """Mode, model and other options of the reviewer, as in `NewSession`."""
    text: NotRequired[ReviewNote]
    """Further instructions for the reviewer, such as what to look at."""
    permissions: NotRequired[Literal["ask", "allow", "reject"]]
    """Policy for the reviewer's permission requests, as in `TurnRequest`. By default `allow` if the caller may approve requests, else `ask`."""
    maxCost: NotRequired[CreditAmount]
    """Credits beyond which the reviewer is stopped. Fails with `INVALID_MESSAGE` if it has no price."""


class NewRole(TypedDict):
    """Request body for creating or replacing a role."""

    description: NotRequired[str]
    """Purpose of the role."""
    permissions: list[Permission]
    """Permissions that the role grants. The caller must have all of them."""


RoomId: TypeAlias = str
"""ID of a room, chosen by its creator and unique within the tenant. `.` and `..` are not allowed."""

RoomName: TypeAlias = str
"""Display name of a room."""

RoomDescription: TypeAlias = str
"""Description of the purpose of a room or an event."""

RoomCapacity: TypeAlias = int
"""Maximum number of people in a room at the same time. Each counts once, whatever the number of connections."""

RoomVisibility: TypeAlias = Literal[
    "public",
    "private",
]
"""Audience of a room."""

RoomMembers: TypeAlias = list[UserId]
"""Users who are invited to a private room."""

RoomJoinHistory: TypeAlias = int
"""Number of stored events that clients receive when they join, of all names together; 0 for none."""


class RoomHistory(TypedDict):
    """Storage of the events of a name. Without it, events are kept for `roomRetention`, so that clients can resume."""

    enabled: bool
    """Whether the room stores these events."""
    limit: int
    """Number of newest events that the room stores."""


class RoomEventDefinition(TypedDict):
    """An event that a room accepts."""

    name: RoomEventFilter
    """Name of the event, unique in the room; `*` for all names without their own definition."""
    description: NotRequired[RoomDescription]
    schema: NotRequired[dict[str, Any]]
    """JSON Schema (draft 2020-12) that `data` has to match. `format` is not checked. References and the keywords `pattern`,
    `patternProperties` and `uniqueItems` fail with `INVALID_MESSAGE`, because checking them can take very long. So does a new schema with a
    misspelt constraint, or with unknown keywords and no constraint but `type`.
    """
    history: NotRequired[RoomHistory]
    """Storage of these events."""
    backendOnly: NotRequired[bool]
    """Whether the event is reserved for the backend; false by default. Only the room's agents, callers with `room:manage`, and its creator
    with `room:create` can send it. For all others, including visitors, it fails with `FORBIDDEN`.
    """
    droppable: NotRequired[bool]
    """Whether the event may be lost so that it does not delay others, like the position of a cursor; false by default. Slow clients skip it,
    replays and pages omit it, and a connection has a separate `triggersPerWindow` for such events. Fails with `INVALID_MESSAGE` if it has a
    `history`, or if an agent names it.
    """


RoomEventDefinitions: TypeAlias = list[RoomEventDefinition]
"""Events that a room accepts. An empty list rejects all."""

RoomEventName: TypeAlias = str
"""Name of an event in a room."""


class VisitorBudget(TypedDict):
    """Limits on the turns that the visitors of a room start together, on a day in UTC. Further turns fail with `BUDGET_EXCEEDED`. A turn that
    also answers a member does not count.
    """

    maxTurnsPerDay: int
    """Maximum number of turns."""
    maxCostPerDay: NotRequired[CreditAmount]
    """Maximum cost in credits; unlimited by default. The turn that exceeds it is stopped. Fails with `INVALID_MESSAGE` if the agent has no price."""


class RoomAgent(TypedDict):
    """An agent that takes part in a room. Events become turns of its session, and its answers events from `agent:` and its type."""

    agentType: AgentType
    """Agent type, unique in the room. Fails with `AGENT_NOT_FOUND` if the catalogue does not contain it."""
    events: list[RoomEventFilter]
    """Names of the events that start a turn; `*` for all. Droppable events and those of agents start none. With `visitors`, `*` stands only
    for the events of visitors and those named `answerEvent`, so that an answer cannot reveal other events of members. Name those to add them.
    """
    answerEvent: RoomEventName
    """Name of the event that contains an answer. The room has to accept it, with data that has only a `text`."""
    instructions: NotRequired[str]
    """Text that the agent receives in each turn, before the events."""
    visitors: NotRequired[VisitorBudget]
    """Lets events of visitors start turns, within this budget. Without it, the agent does not receive their events."""


RoomAgents: TypeAlias = list[RoomAgent]
"""Agents that take part in a room. Changing them requires `session:create` and `session:write`. In a private room, their sessions are
private to the user for whom they work.
"""


class NewRoom(TypedDict):
    """Request body for creating a room."""

    id: RoomId
    name: RoomName
    description: NotRequired[RoomDescription]
    maxSize: NotRequired[RoomCapacity]
    """Maximum number of people; unlimited by default."""
    visibility: NotRequired[RoomVisibility]
    """Audience of the room; `public` by default."""
    members: NotRequired[RoomMembers]
    """Users who are invited, if the room is private."""
    defaultSubscriptions: NotRequired[RoomSubscriptions]
    """Events that clients receive unless they choose others; all by default."""
    syncHistoryOnJoin: NotRequired[RoomJoinHistory]
    """Number of stored events that clients receive when they join; none by default."""
    events: NotRequired[RoomEventDefinitions]
    """Events that the room accepts; any by default, without storing them."""
    agents: NotRequired[RoomAgents]
    """Agents that take part; none by default."""


class NewRoomEvent(TypedDict):
    """An event that a client sends to a room."""

    event: RoomEventName
    """Name of the event. Fails with `EVENT_NOT_ALLOWED` if the room does not define it, and with `FORBIDDEN` if `backendOnly` excludes the caller."""
    data: NotRequired[Any]
    """Content of the event; null by default. Fails with `VALIDATION_FAILED` if it does not match the schema of the event."""
    meta: NotRequired[dict[str, Any]]
    """Additional data, which no schema checks."""
    clientEventId: NotRequired[ClientEventId]


VisitorId: TypeAlias = str
"""ID of a visitor in your application. Others in their rooms see it, and the journal records it with a revocation."""


class RoomGrant(TypedDict):
    """Rights of a visitor in a room, which may be private, and need not exist yet. If the room exists when the token is issued, they end with
    its deletion: requests for a later room with the same ID fail with `ROOM_NOT_FOUND`. Otherwise they apply to any room with this ID.
    """

    roomId: RoomId
    send: list[RoomEventFilter]
    """Names of the events that the visitor may send; `*` for all. Others fail with `FORBIDDEN`."""
    receive: list[RoomEventFilter]
    """Names of the events that the visitor may receive, live or stored; `*` for all."""
    presence: NotRequired[bool]
    """Whether the visitor learns who else is in the room; false by default."""


class NewRoomToken(TypedDict):
    """Request body for issuing a room token."""

    visitorId: VisitorId
    rooms: list[RoomGrant]
    """Rooms of the visitor, each named once. They have to fit into `roomTokenBytes`. Requests for any other fail with `ROOM_NOT_FOUND`."""
    expiresInSeconds: NotRequired[int]
    """Time for which the token is valid, in seconds."""


class NewSession(TypedDict):
    """Request body for creating a session."""

    agentType: NotRequired[AgentType]
    """Agent type to run, as listed by `GET /api/v1/agents`. Required unless the project has a default."""
    name: NotRequired[SessionName]
    """Display name of the session. A session without one is named after the first line of its first prompt."""
    visibility: NotRequired[SessionVisibility]
    """Audience of the session. By default the tenant's setting `sessions.defaultVisibility`, or else `tenant`."""
    projectId: NotRequired[ProjectId]
    """Project that the session belongs to."""
    repository: NotRequired[Optional[RepositoryReference]]
    """Short form of `source` for a repository at GitHub. By default the session has the repository of its project; null for none."""
    source: NotRequired[SourceReference]
    """Registered repository of which the session gets its own clone and branch. Excludes `repository`, and replaces that of the project."""
    branchHint: NotRequired[SessionName]
    """Words for the name of the session's branch in place of `name`, such as the first ones of its task."""
    settings: NotRequired[SettingValues]
    """Mode, model and other options of the agent. Each takes precedence over the default of the project, and that over the default of the
    agent catalogue. If the agent does not offer a value, turns fail with `AGENT_FAILED`, and the message names the values on offer.
    """
    metadata: NotRequired[dict[str, Any]]
    """Custom data of the client. The gateway only stores it."""
    instructions: NotRequired[SessionInstructions]
    """Standing instructions for the agent, in addition to its own. They apply to every turn, and cannot be changed later.

    Members who can read the session can see them, and forks and exports keep them. Language models and agents on Podium receive them as a
    system message, and ACP agents with their first prompt. The demo agents ignore them.
    """
    mcpServers: NotRequired[dict[str, McpServerConfig]]
    """MCP servers of the session by `McpServerName`, in addition to those of its agent. Requires the permission `session:write`. Fails with
    `INVALID_MESSAGE` if the agent cannot use one of them.
    """
    mcpServerNames: NotRequired[list[McpServerName]]
    """Names of the tenant's MCP servers that the session has, in addition to `mcpServers`. Requires the permission `session:write`. Fails
    with `INVALID_MESSAGE` if one of them does not exist, or if the agent cannot use it.
    """
    prepareSetup: NotRequired[bool]
    """If true, preparing the session may also run the saved set-up command of its repository. Its effects outside of the workspace remain if
    the session is discarded, and it may see a provisional name of the branch. Creating a session ignores this field.
    """


TcpPort: TypeAlias = int
"""Number of a TCP port."""


class NewSessionPreview(TypedDict):
    """Request body for opening a preview. It has either `port` or `path`."""

    port: NotRequired[TcpPort]
    """Port of an HTTP server of the session. It does not have to listen yet."""
    page: NotRequired[str]
    """With `port`: the path to which the link leads, with its query and fragment. By default `/`."""
    path: NotRequired[str]
    """File to show, relative to the workspace. Its page can load the other files of the workspace, except for hidden ones.

    An address that ends with `/` leads to `index.html`. Symlinks that leave the workspace are not served.
    """


TerminalColumns: TypeAlias = int
"""Width of a terminal, in characters."""

TerminalRows: TypeAlias = int
"""Height of a terminal, in lines."""


class NewSessionProcess(TypedDict):
    """Request body for starting a process."""

    command: NotRequired[str]
    """Command for the shell, on one line. By default the shell is interactive."""
    isAgent: NotRequired[bool]
    """Opens the terminal interface of the session's agent with its conversation, in place of `command`, or returns the one that is running.
    Until it ends, turns fail with `INVALID_STATE`, and changes such as a rewind with `TURN_IN_PROGRESS`. The session then gets its turns.
    Fails with `FORBIDDEN` unless the session's creator calls a single gateway in development mode from its machine, and with
    `TURN_IN_PROGRESS` if a turn is running or queued. Fails with `INVALID_STATE` during a landing, with prices or restrictions, and for
    agents other than Claude Code and Codex.

    After a rewind, a fork or an import, the agent receives the end of the conversation as text, and does not show it. Trusting the
    folder in the agent does not bring back files that lack consent. The session gets only the names of pasted images. In an editor's
    folder, it does not get a conversation that was started with `/clear` or `/new`. If the gateway is stopped or killed, the session gets
    the turns after the next start. A paired device can neither open nor use this process.

    If a log of the agent cannot be read, the session also gets a failed turn, whose `turnId` is the ID of the process.
    """
    columns: NotRequired[TerminalColumns]
    rows: NotRequired[TerminalRows]


class NewSignInProvider(TypedDict):
    """Request body for creating or replacing a single sign-on provider."""

    company: NotRequired[CompanyName]
    """Name on the sign-in page. By default the name of the provider."""
    issuer: IssuerUrl
    """The provider's issuer. The gateway finds its endpoints by OpenID Connect Discovery."""
    clientId: ClientId
    """ID of the gateway at the provider."""
    clientSecret: NotRequired[str]
    """Secret of the gateway at the provider. It is stored encrypted and never returned. Can be omitted if the provider exists with this
    issuer and client ID: it then keeps its secret.
    """
    role: NotRequired[RoleName]
    """Role of people who sign in for the first time. The caller must have all of its permissions. By default, people need an invitation."""


TenantName: TypeAlias = str
"""Display name of a tenant. It has no control characters, and no white space at its ends."""

TenantNote: TypeAlias = str
"""Text about a tenant that only operators see, for example the reason of a suspension."""


class NewTenant(TypedDict):
    """Request body for creating a tenant."""

    id: TenantId
    name: NotRequired[TenantName]
    """Display name. The ID by default."""
    note: NotRequired[TenantNote]
    """Empty by default."""


class NewTurn(TypedDict):
    """Request body for running a turn. The fields are those of the message `run_turn`."""

    text: Prompt
    """Text of the prompt."""
    writtenBy: NotRequired[Literal["gateway"]]
    """Set it to `gateway` when passing on a prompt that the gateway has written, such as that for conflicts. Clients then show it as such."""
    clientTurnId: NotRequired[ClientTurnId]
    """Turn ID chosen by the client. A turn that is sent again with the same ID is not run again."""
    whenBusy: NotRequired[Literal["reject", "queue", "interrupt"]]
    """Behaviour if another turn is running or queued: fail with `TURN_IN_PROGRESS`, queue the turn, or stop the running turn and
    run this one next.
    """
    whenLimited: NotRequired[Literal["wait", "fail"]]
    """Behaviour at a usage limit of the agent.
    - `wait` (default): wait while the limit is known to be reached. If it ends the turn, the session pauses and continues the work later.
    - `fail`: send the turn to the agent even if the session is paused. If it fails, its work is not continued. Other turns still wait.
    """
    attachments: NotRequired[list[Attachment]]
    """Files sent with the text."""


class NewUndo(TypedDict):
    """Request body for undoing a discard."""

    overwrite: NotRequired[bool]
    """If true, later edits of the file that are in the way are discarded first. That is a further discard, which can be undone."""


WebhookUrl: TypeAlias = str
"""URL that receives POST requests, without a user name and fragment."""

WebhookDescription: TypeAlias = str
"""Description of the purpose of a webhook."""


class NewWebhook(TypedDict):
    """Request body for creating a webhook."""

    url: WebhookUrl
    types: EntryTypePrefixes
    description: NotRequired[WebhookDescription]


NotificationChannel: TypeAlias = Literal[
    "inbox",
    "email",
    "push",
    "webhook",
]
"""Way to reach a person."""


class NotificationChannels(TypedDict):
    """Channels of each kind of notification. A kind that is missing has its default: none for `turnEnded`, `inbox` and `push` for
    `turnFailed`, and otherwise all channels.
    """

    request: NotRequired[list[NotificationChannel]]
    """An agent waits for an answer or a permission."""
    turnEnded: NotRequired[list[NotificationChannel]]
    """A turn of the person ended while nobody had the session open."""
    jobDead: NotRequired[list[NotificationChannel]]
    """A job failed permanently."""
    webhookDisabled: NotRequired[list[NotificationChannel]]
    """A webhook was disabled."""
    automationFailed: NotRequired[list[NotificationChannel]]
    """A run of an automation failed."""
    budgetExceeded: NotRequired[list[NotificationChannel]]
    """A soft limit of the budget was exceeded."""
    approval: NotRequired[list[NotificationChannel]]
    """An automation waits for a decision."""
    report: NotRequired[list[NotificationChannel]]
    """An automation reports a result."""
    filesLost: NotRequired[list[NotificationChannel]]
    """A session may have lost files."""
    turnFailed: NotRequired[list[NotificationChannel]]
    """A turn of the person has failed, even if somebody has the session open. If `turnEnded` applies too, the person gets one notification
    of that kind, by the channels of both.
    """
    landingHeld: NotRequired[list[NotificationChannel]]
    """A landing that the person has approved is held."""


QuietHours = TypedDict(
    "QuietHours",
    {
        "from": TimeOfDay,
        "to": TimeOfDay,
        "exceptRequests": NotRequired[bool],
    },
)
"""Hours in which emails, push messages and webhooks wait. The inbox is always up to date."""


class NotificationSettings(TypedDict):
    """Notification settings of a person. Stored as the preference `notifications`.

    A `request` goes to the owners of the tenant if the person who started the turn has left it. Any answer closes all notifications about
    the request. `turnFailed` is sent after the same delay as a request. The sessions of an automation send it only for pauses, because a
    failed run has its own notification.

    `landingHeld` goes to the member who approved the landing last, and is closed when somebody continues the landing, or it ends. If that
    member can no longer continue it, it goes to the creator of the session, or else to the owners who can see the session. The turns of its
    task, its repairs and its reviewers notify only of requests and pauses. Waiting for other tasks notifies nobody.

    The approvers of a `job` get one `report` when each of its landings has ended, is held, or waits behind a held one of that job. It covers
    the sessions that they can see. A member gets none if their own stop has brought the job to rest.

    Emails show HTML in the reports and questions of automations as text, and images as links. Like webhooks, push services must be public or
    in a network of `WEBHOOK_ALLOW`.
    """

    channels: NotRequired[NotificationChannels]
    """Channels by kind of notification."""
    quietHours: NotRequired[QuietHours]
    timeZone: NotRequired[TimeZone]
    """Time zone of the quiet hours."""
    webhookUrl: NotRequired[str]
    """URL that receives a `WebhookNotification` for each notification, for example an incoming webhook of a chat. Addresses in private networks
    fail, unless the operator permits them.
    """


class NotificationTest(TypedDict):
    """Request body for a test."""

    channel: NotificationChannel


class NotificationTestResult(TypedDict):
    """Result of a test."""

    recipients: Count
    """Number of recipients that have accepted the notification: of devices for `push`, otherwise 1."""


class OperatorStatus(TypedDict):
    """Authority of the caller above tenants."""

    isOperator: bool
    """Whether the caller can use the endpoints for operators."""


class OwnerInvitation(TypedDict):
    """Link by which the first member joins a tenant as its owner."""

    link: str
    """URL to pass on. It works once."""
    expiresAt: Instant
    """Time at which the link stops working."""


class PairedDevice(TypedDict):
    """A browser that may use the gateway's port for tunnels, with the rights of the gateway's user.

    It cannot pair other devices, open previews, or use an agent that is open in a terminal. Neither can it create or change API keys, room
    tokens, invitations, tenants, single sign-on, integrations or webhooks. No key or token replaces its cookie. The gateway stores only a
    hash of that cookie, and backups omit it. Devices and the port stay the same after a restart.
    """

    id: PairedDeviceId
    name: str
    """Browser and system, for example `Safari on iPhone`."""
    origin: str
    """Origin of the tunnel through which it was paired."""
    createdAt: Instant
    """Time of the pairing."""


class PairedDevicePage(TypedDict):
    """A page of paired devices."""

    items: list[PairedDevice]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


class PairingLink(TypedDict):
    """A link that pairs one browser."""

    link: str
    """Secret URL of a page. Opening it changes nothing; its button pairs the browser and invalidates the link."""
    expiresAt: Instant
    """End of the link's validity, after `pairingTime`. A restart of the gateway also ends it."""


class PathMatches(TypedDict):
    """Results of a search by path."""

    paths: list[str]
    """Up to `pathMatches` relative paths, the best match first. Paths of folders end with `/`."""
    incomplete: NotRequired[bool]
    """True if there are more than `searchedPaths` files and folders, so that some were not searched."""


PathQuery: TypeAlias = str
"""Part of a path. A path matches if it contains these characters in this order, in upper or lower case."""


class PauseEnd(TypedDict):
    """Request body for ending a pause."""

    agentType: NotRequired[AgentType]
    """Agent that takes over the files, with excerpts of the conversation as its summary. By default the agent stays."""


PermissionRuleScope: TypeAlias = Union[
    str,
    Literal["command"],
    Literal["prefix"],
    Literal["tool"],
    Literal["call"],
]
"""Extent of a permission rule: `command` for exactly one command, `prefix` for the commands that begin with some words, `tool` for a tool,
skill or host, `call` for exactly one call of a tool.

A prefix also allows its commands after a `cd` within the workspace, and before `head`, `tail`, `wc` or `grep`. It does not allow them
with redirections, substitutions, variables or other commands. Files that an agent writes never create a rule.
"""


class PermissionRule(TypedDict):
    """Something that a member has always allowed to an agent in a repository."""

    id: Uuid
    """ID of the rule."""
    repositoryId: RepositoryId
    repositoryName: str
    """Name of the repository when the rule was created."""
    agentType: AgentType
    scope: PermissionRuleScope
    pattern: str
    """The command, prefix, tool or call. `.` stands for the workspace."""
    createdAt: Instant
    """Time of the answer."""


class PermissionRulePage(TypedDict):
    """A page of permission rules, newest first."""

    items: list[PermissionRule]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


class Ping(TypedDict):
    """Checks that the connection is alive."""

    type: Literal["ping"]
    ref: NotRequired[Ref]
    """Correlation ID. The reply or error echoes it."""
    ts: NotRequired[float]
    """Time on the client's clock, for measuring latency. The reply returns it as `clientTs`."""


class PlannedRuns(TypedDict):
    """Planned times of runs."""

    items: list[Instant]
    """Planned times, the next one first."""


class Pong(TypedDict):
    """Reply to `ping`."""

    type: Literal["pong"]
    ref: NotRequired[Ref]
    """The `ref` of the message that this event answers. Absent if that message had none, and in announcements."""
    ts: UnixMillis
    """Current time of the server, in Unix milliseconds."""
    clientTs: NotRequired[float]
    """The `ts` of the `ping`, unchanged."""


class PortsUpdated(TypedDict):
    """A program of a session has begun or ceased to listen on a port. Sent to the connections that have joined the session and may use its
    processes. The list of the session's processes has the current ports.
    """

    type: Literal["ports.updated"]
    sessionId: SessionId
    ports: list[TcpPort]
    """At most `sessionPorts` ports, in ascending order."""


class Preferences(TypedDict):
    """Preferences of the caller. `config/*` on `/acp` accesses the same entries in the scope `user`."""

    preferences: dict[str, Any]
    """Values of any JSON type by key."""


class PreferencesPatch(TypedDict):
    """Request body for changing the caller's preferences."""

    preferences: dict[str, Any]
    """New values by key, at most `configPatchKeys`. Null deletes a key; omitted keys stay unchanged."""


class PrivateSession(TypedDict):
    """A private session as administrators see it: without its name and its content.

    The tenant's setting `sessions.defaultVisibility` applies to new sessions that name no `visibility`. Over `/acp`, a client sets
    `visibility` in the `_meta` of `session/new`. While the configuration store is unavailable, the value that the gateway read last applies.
    If it has read none, new sessions are private. These sessions ignore the setting:

    - Forks and imports of a private session, and imported logs and conversations of other products, are private.
    - A direct message to the bot in Slack is private. Its thread shows nothing while its member lacks `session:read`.
    - The session of a thread in Slack or Linear is visible to the tenant if the service confirms that the thread is public, and cannot
    become private while it does. Otherwise it is private, and each member who writes or clicks in the thread is added to its `members`.
    - The session of an agent in a private room is private. If it becomes visible to the tenant, the next turn starts a new session.
    - The session of an automation, or of an agent in a public room, is visible to the tenant. If it becomes private, a running turn
    publishes no answer or pull request, and the next one starts a new session.

    An API key sees what its member sees. Of a private session, webhooks get only `session.opened`, and the audit log omits the entries that
    have names or texts. Runs of automations in it show others only their status and cost. After it is deleted, administrators see its
    uploaded files under their IDs, so that they can delete them. The audit log has the type, size and hash of every upload.

    An attempt that was restricted separately gains no readers from its session until it is made visible to the tenant, but still loses them.
    When the session is deleted, or exported and imported, its attempts become independent sessions with the readers that they had.
    """

    id: SessionId
    agentType: AgentType
    archived: bool
    """True if the session is archived. It then accepts no turns."""
    createdAt: Instant
    """Creation time."""
    updatedAt: Instant
    """Time of the last change to the session or of the last event in its log, whichever is later. A `session_state` with
    `deactivating` or `inactive`, `sandbox.removed`, `checkpoint.created`, `files_unstored` and `files_stored` do not count, so sessions
    keep their order when the gateway restarts or somebody reads their changes. Archiving by a retention policy does not count either.
    """
    createdBy: UserId
    """User who created the session."""
    members: NotRequired[SessionMembers]
    """Users who are invited. Absent if there are none."""
    excludesCreator: NotRequired[bool]
    """True for a private session whose creator sees it only if they are among `members`; absent otherwise. They were removed from the tenant,
    or have lost access to the session `attemptOf`.
    """
    usage: SessionUsage


class PrivateSessionPage(TypedDict):
    """A page of private sessions, sorted by ID."""

    items: list[PrivateSession]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


class TurnFile(TypedDict):
    """A file that a turn has changed."""

    path: WorkspacePath
    change: Literal["created", "modified", "deleted"]
    """Change over the turn and its corrections."""
    iteration: Iteration
    """Version of the file afterwards. For a deleted file, its last version."""


class TurnResult(TypedDict):
    """Result of a turn, including its corrections."""

    sessionId: SessionId
    turnId: TurnId
    """The turn with the prompt. Corrections are further turns of the session."""
    status: Literal["completed", "running", "failed"]
    """`running` only with status 202; text, usage and the lists are then empty. `failed` only in the field `turn` of an error."""
    acceptedAt: Instant
    """Time at which the gateway accepted the turn. `timeLimitMs` counts from it."""
    text: str
    """Last message of the agent: what it wrote after its last tool call or request, or else the last text before. A note replaces its middle if
    it exceeds `eventBytes`.
    """
    output: NotRequired[Any]
    """The JSON value in the last message, which matches `outputSchema`. Present if the request has a schema and `status` is `completed`."""
    stopReason: NotRequired[Literal["end_turn", "max_tokens", "max_turn_requests", "refusal"]]
    """Reason why the agent ended the turn.
    - `end_turn`: the agent finished.
    - `max_tokens`: the token limit was reached.
    - `max_turn_requests`: the limit of model requests in one turn was reached.
    - `refusal`: the agent declined to continue.
    """
    corrections: Count
    """Number of corrections that the agent was asked for."""
    usage: TurnUsage
    """Sum of the usage of the turn and its corrections. A cost in another currency than the first one is not included."""
    changedFiles: list[TurnFile]
    """Changed files as reported by `file_changed`, ordered by path. Omits a file that was created and deleted again."""
    rejectedPermissions: list[str]
    """Titles of the permission requests that were rejected or left unanswered."""


class ProblemDetails(TypedDict):
    """Problem details of an error (RFC 9457)."""

    type: str
    """Always `about:blank`. Use `code` to distinguish errors."""
    title: str
    """Name of the HTTP status, for example `Not Found`."""
    status: int
    """HTTP status code."""
    code: ErrorCode
    """Identifies the kind of error. Clients should rely on it and not on `detail`."""
    detail: ErrorMessage
    """Human-readable error message."""
    instance: str
    """ID of the request, as in the header `X-Request-Id`."""
    details: NotRequired[list[ErrorDetail]]
    """Invalid fields of the request. Each `path` begins with `/body`, `/query`, `/path` or `/headers`."""
    retryAfterMs: NotRequired[Count]
    """Time to wait before retrying, in milliseconds."""
    turn: NotRequired[TurnResult]
    """Result so far, if `POST /api/v1/turns` fails after its turn was accepted."""


class ProcessNotice(TypedDict):
    """A notice of the sandbox in which a process runs."""

    title: str
    """Summary in plain text."""
    description: NotRequired[str]
    """Details or advice in plain text."""
    code: NotRequired[str]
    """Kind of a notice that the gateway itself adds, for clients that act on it. `HOST_NOT_PERMITTED`: the session's sandbox has rejected a
    connection, and `description` explains how it can be permitted. A turn has one such notice for each of at most five hosts, and one
    without `host` for all further ones. `NOT_IN_SANDBOX`: a program may have failed because the sandbox lacks a variable or a service of
    the gateway's machine. `LEFT_OUT`: the agent works without files or commands of its repository, for lack of consent.
    """
    host: NotRequired[str]
    """The destination of a rejected connection, as `host:port`."""
    isGrantable: NotRequired[bool]
    """True if members could permit `host` when it was rejected. The host grants of the session say whether the caller can do so now."""


class ProcessScreen(TypedDict):
    """Output of a process, sent to the connections that are attached to it. It is not part of the event log. A connection that reads too slowly
    receives a new snapshot in place of the output that it has missed. The gateway answers the queries for the terminal's attributes, modes and
    cursor position, so clients must not.
    """

    type: Literal["process.screen"]
    sessionId: SessionId
    processId: ProcessId
    data: str
    """Output with the escape sequences of xterm. Empty if only the size has changed."""
    columns: TerminalColumns
    """Width for which the output was written."""
    rows: TerminalRows
    """Height for which the output was written."""
    snapshot: NotRequired[bool]
    """True if `data` draws the whole screen and its scrollback. Reset the terminal before writing it."""


class SessionProcess(TypedDict):
    """A shell or command that runs on a terminal in the workspace of a session."""

    id: ProcessId
    command: NotRequired[str]
    """The command line. Absent for an interactive shell."""
    isAgent: NotRequired[bool]
    """True for the terminal interface of the session's agent. Only the session's creator can use it."""
    createdBy: UserId
    """User who started it, or in whose turn the agent did."""
    createdAt: UnixMillis
    """Time of its start."""
    exitCode: NotRequired[Optional[int]]
    """Absent while it runs. 128 and the number of the signal if one ended it; null if its terminal or sandbox was killed."""
    notices: NotRequired[list[ProcessNotice]]
    """Reports of the sandbox about the network while it ran, oldest first: at most five rejected hosts, and one notice for all further
    ones. The processes of a session share their network, so another one may be the cause.
    """


class ProcessesUpdated(TypedDict):
    """A process of a session has started, exited or been removed. Sent to the connections that have joined the session and may use its processes."""

    type: Literal["processes.updated"]
    sessionId: SessionId
    processes: list[SessionProcess]
    """All processes of the session, oldest first."""


class Project(TypedDict):
    """A project groups sessions. Stored as the entry `project` in the project's configuration scope."""

    id: ProjectId
    name: ProjectName
    description: str
    """Description of the project. Empty if none was given."""
    metadata: dict[str, Any]
    """Custom data of the client. The gateway only stores it."""
    agentType: NotRequired[AgentType]
    """Agent type of new sessions, unless they name another one."""
    source: NotRequired[SourceReference]
    """Registered repository of new sessions, unless they name another one."""
    settings: NotRequired[SettingValues]
    """Mode, model and other options of new sessions, unless they choose other values, or another agent than the project names."""
    createdAt: Instant
    """Creation time."""
    createdBy: UserId
    """User who created the project."""
    updatedAt: Instant
    """Time of the last change."""


class ProjectPage(TypedDict):
    """A page of projects, sorted by ID."""

    items: list[Project]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


class ProjectPatch(TypedDict):
    """Request body for changing a project. Omitted fields stay unchanged."""

    name: NotRequired[ProjectName]
    description: NotRequired[str]
    """New description of the project."""
    metadata: NotRequired[dict[str, Any]]
    """Custom data of the client. Replaces the previous data as a whole."""
    agentType: NotRequired[Optional[AgentType]]
    """New agent type of new sessions; null for none. Fails with `AGENT_NOT_FOUND` if the catalogue does not contain it."""
    repository: NotRequired[Optional[RepositoryReference]]
    """Short form of `source` for a repository at GitHub; null for none."""
    source: NotRequired[Optional[SourceReference]]
    """New registered repository of new sessions; null for none. Excludes `repository`."""
    settings: NotRequired[Optional[SettingValues]]
    """New mode, model and other options of new sessions; null for none. Replaces the previous ones as a whole."""


class ProviderDirectory(TypedDict):
    """The directory behind a single sign-on provider: its rules, and the URLs at which it reaches the gateway."""

    required: NotRequired[bool]
    """Whether members must use single sign-on. It needs `emergencyOwner`. API keys are not affected. By default false."""
    emergencyOwner: NotRequired[UserId]
    """ID or email address of the owner who can sign in with a password or passkey although single sign-on is required, and whose role no
    group changes. If they cease to be an owner, the owner who joined first takes their place. Responses have the ID.
    """
    maxAgeMinutes: NotRequired[int]
    """Time after which a sign-in to the tenant ends, however much it is used. By default, `singleSignOnAge` limits single sign-ons."""
    groupRoles: NotRequired[list[GroupRole]]
    """Roles of groups. The first rule that matches applies."""
    groupsClaim: NotRequired[str]
    """Claim of the ID token or of the UserInfo endpoint that lists a person's groups. By default `groups`."""
    groupsScope: NotRequired[str]
    """Further scope that a sign-in requests, if the provider sends groups only then."""
    successor: NotRequired[UserId]
    """ID or email address of the member who gets the automations of people whom the directory deactivates. By default, and if that member
    cannot run them, it is the owner who joined first. Responses have the ID.
    """
    logoutUrl: str
    """URL to register at the provider for OpenID Connect Back-Channel Logout."""
    scimUrl: str
    """Base URL of the SCIM 2.0 endpoints."""
    hasScimToken: bool
    """Whether the SCIM endpoints accept a token."""


class PullRequestComment(TypedDict):
    """A comment on a pull request."""

    author: str
    """Name of the account at the server."""
    isBot: NotRequired[bool]
    """True if the account is that of a program. Absent otherwise."""
    body: str
    """Text in Markdown, without HTML comments. The middle of a very long one is omitted."""


class PullRequestThread(TypedDict):
    """A comment on lines with its replies, the text of a review, or a comment on the whole pull request."""

    id: FeedbackId
    status: Literal["new", "sent", "resolved", "note"]
    """- `new`: it waits to be sent to the agent.
    - `sent`: the agent has received it, except for later answers of the pull request's author or through the gateway.
    - `resolved`: somebody has resolved it, or dismissed the review.
    - `note`: it is sent only on request. That applies to an approval, a general comment of a bot, an answer of the pull request's author
    or through the gateway, and comments before an approval, unless their writer still requests changes.
    """
    review: NotRequired[Literal["approved", "changesRequested"]]
    """Result of the review whose text this is. Absent for other threads."""
    path: NotRequired[str]
    """File that it is about. Absent if it is about the whole pull request."""
    line: NotRequired[int]
    """Last line that it is about: in the newest commit of the pull request if the gateway finds it there, else as the server reports it."""
    startLine: NotRequired[int]
    """First line of a range."""
    side: NotRequired[Literal["old", "new"]]
    """Version of the file that the lines are counted in: `old` is that of the base. Present with `line`."""
    quote: NotRequired[str]
    """Start of the text that `line` had when the thread began. Absent if it is unknown."""
    outdated: NotRequired[bool]
    """True if the line has changed since. Absent otherwise."""
    canResolve: NotRequired[bool]
    """True if it is open, and the gateway can resolve it. Absent otherwise."""
    url: NotRequired[str]
    """Page of the thread."""
    comments: list[PullRequestComment]
    """The comments, oldest first."""


class PullRequestFeedback(TypedDict):
    """Reviewers' comments and failed checks of a pull request. Other people have written all their texts.

    Comments that the token cannot read are left out. A reviewer's reply makes a thread new again.
    """

    threads: list[PullRequestThread]
    """The threads, including resolved ones."""
    checks: list[FailedCheck]
    """Failed checks of the newest commit. At most 10 have a `log`."""


class PullRequestMerge(TypedDict):
    """Request body for merging the pull request of a session."""

    commit: GitObjectId
    """The commit that the caller has reviewed, which must be the newest of the pull request."""
    method: NotRequired[MergeMethod]
    """One of `merge.methods` of the pull request; by default the first."""
    auto: NotRequired[bool]
    """If true and the server does not allow the merge yet, turns on its automatic merge. That requires `merge.autoMerge`. The next push of
    the session to the branch turns it off. So does a rewind that undoes a pushed commit, which fails with `CONFLICT` if it stays on.
    Removing the member does not: their approval of the commit stands, as in a merge queue.
    """


class PullRequestProposal(TypedDict):
    """Request body for creating or updating the pull request of a session."""

    commit: GitObjectId
    """A commit of the session."""
    replaces: NotRequired[GitObjectId]
    """The commit of the branch at the server that may be replaced although `commit` does not contain it."""
    skipHooks: NotRequired[bool]
    """If true, no hook runs."""
    skipSigning: NotRequired[bool]
    """If true, the gateway creates no signature and accepts unsigned commits, although the user's git has `commit.gpgSign`."""
    title: GithubTitle
    body: NotRequired[GithubText]
    """Text in Markdown. Unchanged if it is omitted."""
    base: NotRequired[GitReference]
    """Branch that the changes are for. By default the one that the session began from. Unchanged if it is omitted."""
    draft: NotRequired[bool]
    """Whether it is not ready for review yet. Unchanged if it is omitted."""


class PurgeProgress(TypedDict):
    """Progress of a purge."""

    step: str
    """Name of the step that is running, for example `sessions`. New versions of the gateway add steps."""
    error: NotRequired[str]
    """Reason for which the last attempt of the step failed. The gateway repeats it. Absent if it did not fail."""


class PushReceipt(TypedDict):
    """Result of a push."""

    commit: GitObjectId
    """The commit of the request, or its signed copy."""
    branch: str
    """Branch at the server that has the commit."""


class QueuedTurn(TypedDict):
    """A turn that waits for other turns to end."""

    turnId: TurnId
    clientTurnId: NotRequired[ClientTurnId]
    """The `clientTurnId` of the `run_turn` message, if it had one."""
    text: str
    """The prompt."""
    userId: UserId
    """User who sent the prompt."""
    writtenBy: NotRequired[Literal["gateway"]]
    """`gateway` if the gateway has written the prompt on behalf of `userId`. A change of the text removes it."""
    attachments: NotRequired[list[Media]]
    """Files that were sent with the prompt."""
    truncated: NotRequired[bool]
    """True if the text is cut and the attachments are omitted, because the queued turns exceed `listBytes`."""


class QueuedTurnPatch(TypedDict):
    """Request body for changing a queued turn. Omitted fields stay unchanged."""

    text: NotRequired[Prompt]
    """New prompt."""
    position: NotRequired[int]
    """New position in the queue, starting at 1. A position beyond the end moves the turn to the end."""


class ReachableChannels(TypedDict):
    """State of the channels by which the caller can be reached."""

    email: Optional[str]
    """Address that emails are sent to; null if there is no SMTP server, or the person has no confirmed address."""
    pushDevices: Count
    """Number of browsers that have registered for push messages."""
    pushKey: str
    """Public key (VAPID) with which browsers register, in URL-safe Base64."""


class ReadFile(TypedDict):
    """Reads the current content of a file in the session's workspace."""

    type: Literal["read_file"]
    ref: NotRequired[Ref]
    """Correlation ID. The reply or error echoes it."""
    sessionId: SessionId
    path: str
    """Path of the file, relative to the workspace."""


class Readiness(TypedDict):
    """Result of the readiness probe."""

    status: Literal["ok", "failed"]
    """`failed` if a required dependency is unavailable."""
    checks: list[DependencyCheck]
    """Results for the individual dependencies."""


class RecordedRunPage(TypedDict):
    """A page of runs, newest first."""

    items: list[RecordedRun]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


RemoteAddress: TypeAlias = str
"""Web address of a remote, such as `https://github.com/acme/shop`."""


class RenameSession(TypedDict):
    """Renames a session."""

    type: Literal["rename_session"]
    ref: NotRequired[Ref]
    """Correlation ID. The reply or error echoes it."""
    sessionId: SessionId
    idempotencyKey: NotRequired[str]
    """Unique key chosen by the client. A message that repeats a successful one with its key within `idempotencyTime` gets the same reply,
    and has no further effect. Fails with `CONFLICT` if the key was used for a different message, and with `OUTCOME_UNKNOWN` if the
    gateway failed while it handled the first one. Requires `idempotencyKeys` in `welcome`. The SDKs set it for you.
    """
    name: SessionName
    """New display name of the session."""


class Repository(TypedDict):
    """A git repository that sessions can begin with. The gateway keeps a mirror of it, from which each session gets its own clone."""

    id: RepositoryId
    name: RepositoryTitle
    kind: RepositoryKind
    location: str
    """Real path of the folder, or URL of the repository."""
    credential: NotRequired[CredentialName]
    """Credential of the tenant with the token for the server."""
    ownLogin: NotRequired[RemoteAddress]
    """Web address of the folder's remote for which the gateway's user has agreed that pull requests use their own login."""
    ownLoginAccount: NotRequired[GhAccount]
    """Account of `gh` that the user has chosen for `ownLogin`. Absent if the active one is used."""
    isTrusted: NotRequired[bool]
    """False until somebody agrees that agents and git use the repository's own hooks, MCP servers and similar settings. Meanwhile only an
    agent uses them in which the gateway's user has trusted the folder. Absent means true.

    Consent belongs to the project, which is recognized by its first commits. If the folder has another project, this becomes false, and the
    trust that agents have recorded stops counting. The repository also loses its commands, `copyFiles`, `ownLogin`, `acceptedVersions`,
    permission rules and permitted hosts.

    An agent in which the user has marked the folder as untrusted never uses them. OpenCode records no trust.

    Until then, git uses the user's global settings and hooks, but only the harmless settings of a folder's own `.git/config`. This has the
    following effects:
    - A push fails if the folder sets `core.sshCommand`, a credential helper, a proxy or a URL rewrite, because it could reach another
    server or use another account. The same holds for a remote that needs a helper such as `ext::`, or whose path is relative or inside
    the folder.
    - A commit, a push or an update fails if one of its hooks was left out, unless the request has `skipHooks`.
    - Signing fails if the folder names a signing program, unless the request has `skipSigning`.
    - A delivery by `merge` or `apply` fails if settings other than aliases, `hook.*` and `core.hooksPath` were left out. A branch can
    still be delivered.
    """
    acceptedVersions: NotRequired[AcceptedVersions]
    """Versions of pull requests that people have accepted, newest first."""
    setupCommand: NotRequired[SetupCommand]
    """Command that runs in each new clone before its first turn, such as `npm ci`."""
    copyFiles: NotRequired[CopyFiles]
    """Ignored files of a folder that each new clone gets, such as `.env`."""
    runCommand: NotRequired[SetupCommand]
    """Command that starts the application for a preview, such as `npm run dev`."""
    fixCommand: NotRequired[SetupCommand]
    """Command that updates lock files, formats code and runs generators, such as `npm install && npm run format`. A landing runs it on a fresh
    copy before a repair and after one, with the time limit of a test run, and commits the files that it writes.
    """
    branchPattern: NotRequired[BranchPattern]
    """Name of the branch of each new session. By default `diminuendo/{slug}-{id}`."""
    testCommand: NotRequired[SetupCommand]
    """Command that runs the tests and exits with 0 if they pass, such as `npm test`."""
    testPaths: NotRequired[TestPaths]
    """Files that belong to the tests; all others are code. If absent or empty, those of common layouts, such as `tests/` and `*.test.*`."""
    testTimeLimitMs: NotRequired[TestTimeLimit]
    """Time after which a run of `testCommand` is stopped, in milliseconds. By default 10 minutes."""
    workerLabels: NotRequired[WorkerLabels]
    unneededFilters: NotRequired[UnneededFilters]
    autoReview: NotRequired[AutoReview]
    """Present if finished work is reviewed automatically."""
    state: Literal["mirroring", "ready", "failed"]
    """`mirroring` until the mirror is complete. Sessions can be created before. If it has `failed`, the next session tries again."""
    progress: NotRequired[int]
    """Progress of mirroring in percent."""
    message: NotRequired[ErrorMessage]
    """Reason why mirroring has failed. If the state is `ready`: why the mirror could not be brought up to date."""
    defaultBranch: NotRequired[str]
    """Branch that sessions begin from by default. Absent while it is unknown."""
    uncommittedFiles: NotRequired[Count]
    """Number of files of a folder that differ from its HEAD or are untracked. Only present when a single repository is read."""
    uncommittedPaths: NotRequired[list[str]]
    """Paths of the first 100 of `uncommittedFiles`."""
    createdBy: UserId
    """User who registered the repository."""
    createdAt: Instant
    """Time of the registration."""


class RepositoryBranch(TypedDict):
    """A branch of a repository."""

    name: str
    """Name of the branch."""
    commit: GitObjectId


class RepositoryBranchPage(TypedDict):
    """A page of branches, sorted by name."""

    items: list[RepositoryBranch]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


class RepositoryPage(TypedDict):
    """A page of repositories, newest first."""

    items: list[Repository]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


class RepositoryPatch(TypedDict):
    """Request body for changing a repository. Omitted fields stay unchanged, and null removes a field."""

    name: NotRequired[RepositoryTitle]
    """New display name."""
    location: NotRequired[str]
    """New path or URL, which is checked like that of a new repository of the same kind. Existing sessions then fetch from it, and push and
    deliver to it. If the repository keeps a credential, the caller also needs `credential:manage`.

    If it has another project, or cannot be fetched within 5 seconds, the repository loses its consent as described for `isTrusted`. The
    other fields of the request still apply.

    In existing clones, the last 20 former URLs lead to the new location too. The gateway keeps following a pull request if it has the same
    number there.
    """
    credential: NotRequired[Optional[CredentialName]]
    """New credential. The caller also needs `credential:manage`."""
    ownLogin: NotRequired[Optional[RemoteAddress]]
    """Web address of a remote of the folder, such as `https://github.com/acme/shop`. It agrees that pull requests there use the token that the
    gateway's user has in `gh`, `glab` or git's credential helper, until the remote or `location` changes. Null withdraws that. The caller
    also needs `credential:manage`. Fails with `FORBIDDEN` outside of development mode.

    Set it also if the web address of the server differs from its SSH host. If the login of `glab` has expired, it gets one attempt to
    refresh it. Without `ownLogin`, pull requests use the token of the GitHub integration, or of a registered repository at that server.
    """
    ownLoginAccount: NotRequired[Optional[GhAccount]]
    """Account of `gh` for the folder's pull requests, and for its pushes and fetches over HTTPS, at the host of `ownLogin`. Null selects the
    active account. It requires `ownLogin` and the same rights, and ends with it. If the host denies a push or a pull request, the error has
    a detail `may be NAME` for `/body/ownLoginAccount` for each other account.

    SSH keeps using the user's key, and the active account of `gh` does not change.
    """
    setupCommand: NotRequired[Optional[SetupCommand]]
    """New command for new clones, and for sessions in which none has succeeded."""
    copyFiles: NotRequired[CopyFiles]
    """New list of ignored files for new clones. It may be empty."""
    runCommand: NotRequired[Optional[SetupCommand]]
    """New command that starts the application."""
    branchPattern: NotRequired[Optional[BranchPattern]]
    """New pattern for the branches of new sessions."""
    testCommand: NotRequired[Optional[SetupCommand]]
    """New command that runs the tests."""
    fixCommand: NotRequired[Optional[SetupCommand]]
    """New command that updates lock files, formats code and runs generators. An open landing gets it with its next approval."""
    testPaths: NotRequired[TestPaths]
    """New patterns of test files. An empty list restores the default."""
    testTimeLimitMs: NotRequired[Optional[TestTimeLimit]]
    """New time limit of a test run, in milliseconds."""
    autoReview: NotRequired[Optional[AutoReview]]
    """New settings for automatic reviews, with all fields."""
    workerLabels: NotRequired[WorkerLabels]
    """New labels, which apply when a session next gets a worker. An empty list removes them."""
    unneededFilters: NotRequired[UnneededFilters]
    """New names of the filters that files do not need. An empty list removes them."""
    reviewedSetup: NotRequired[ContentHash]
    """The `hash` of a proposal that a person has accepted or dismissed. It changes no setting: to accept them, send them too."""
    isTrusted: NotRequired[bool]
    """Gives or withdraws the consent for the repository's own branches. False also withdraws that for all versions of pull requests."""
    acceptedVersions: NotRequired[AcceptedVersions]
    """Versions from a `TrustRequest` that a person has accepted. They are added, and the repository keeps the newest 100."""


class RepositorySetup(TypedDict):
    """Settings by which the clones of a repository are prepared, started and tested.

    The set-up command runs in bash, or in `sh` if there is no bash. If a turn is stopped during the command, the next turn runs it again.
    After a failure, it also runs again once somebody permits a host in that session. A session without a command gets the repository's new
    one when its agent next starts.

    The result of a single `npm ci` or `npm install` is saved, once for each user and repository. The command runs again after a day or a
    restart of the machine. It also runs again if a `package.json`, the lock file, an `.npmrc`, the variables of npm and Node.js, the version
    of Node.js or the sandbox's hosts differ. Nothing is saved if the command changes the lock file, installs a local archive, or writes the
    workspace's path into a package. Nothing is saved either in a session that is from a pull request, or has edited files or an open
    terminal.

    `copyFiles` copies at most 1,000 files and 100 MiB, and no symlink that leaves the folder. The copies stay out of commits and
    checkpoints.
    """

    setupCommand: NotRequired[SetupCommand]
    """Command that runs in each new clone before its first turn, such as `npm ci`."""
    copyFiles: NotRequired[CopyFiles]
    """Ignored files of a folder that each new clone gets, such as `.env`."""
    runCommand: NotRequired[SetupCommand]
    """Command that starts the application for a preview, such as `npm run dev`."""
    fixCommand: NotRequired[SetupCommand]
    """Command that updates lock files, formats code and runs generators, such as `npm install && npm run format`. A landing runs it on a fresh
    copy before a repair and after one, with the time limit of a test run, and commits the files that it writes.
    """
    branchPattern: NotRequired[BranchPattern]
    """Name of the branch of each new session. By default `diminuendo/{slug}-{id}`."""
    testCommand: NotRequired[SetupCommand]
    """Command that runs the tests and exits with 0 if they pass, such as `npm test`."""
    testPaths: NotRequired[TestPaths]
    """Files that belong to the tests; all others are code. If absent or empty, those of common layouts, such as `tests/` and `*.test.*`."""
    testTimeLimitMs: NotRequired[TestTimeLimit]
    """Time after which a run of `testCommand` is stopped, in milliseconds. By default 10 minutes."""


class RepositoryUpstream(TypedDict):
    """Result of fetching the upstream of a folder."""

    upstream: NotRequired[UpstreamBranch]
    """Absent if the branch has none, outside of development mode, and for a repository that is not a folder."""


class RequestProgress(TypedDict):
    """State of a slow request whose work has not ended."""

    step: str
    """Current step as a short text for people, such as `Running the hook pre-push`."""
    output: list[str]
    """Last lines that the programs of this step have printed, without secrets."""
    elapsedMs: Count
    """Time since the work began, in milliseconds."""


class ResizeProcess(TypedDict):
    """Changes the size of the terminal of a process, for all attached connections. Fails with `INVALID_STATE` if the process has exited. Counts
    towards `processInputsPerWindow` instead of `messagesPerWindow`.
    """

    type: Literal["resize_process"]
    ref: NotRequired[Ref]
    """Correlation ID. The reply or error echoes it."""
    sessionId: SessionId
    processId: ProcessId
    columns: TerminalColumns
    rows: TerminalRows


class RestoreFile(TypedDict):
    """Restores a stored version of a file. It becomes the newest version, and `file_restored` reports it. The agent is not informed. Fails
    with `TURN_IN_PROGRESS` while a turn is running or queued, and with `FILE_TOO_LARGE` if the content of the version is not stored.

    It replaces symlinks that are in its way, but no other files. A version without a `mode` gets the permissions of the present file.
    """

    type: Literal["restore_file"]
    ref: NotRequired[Ref]
    """Correlation ID. The reply or error echoes it."""
    sessionId: SessionId
    idempotencyKey: NotRequired[str]
    """Unique key chosen by the client. A message that repeats a successful one with its key within `idempotencyTime` gets the same reply,
    and has no further effect. Fails with `CONFLICT` if the key was used for a different message, and with `OUTCOME_UNKNOWN` if the
    gateway failed while it handled the first one. Requires `idempotencyKeys` in `welcome`. The SDKs set it for you.
    """
    path: str
    """Path of the file, relative to the workspace."""
    iteration: Iteration
    """Version to restore, as listed by `file_history`. Fails with `ITERATION_NOT_FOUND` if unknown."""


class ResumableUpload(TypedDict):
    """A resumable upload."""

    id: FileId
    """ID of the upload, and of the file that it becomes."""
    name: str
    """Name of the file."""
    size: Count
    """Size of the file in bytes."""
    offset: Count
    """Number of bytes that the gateway has. Equals `size` only when the file exists."""
    fingerprint: NotRequired[str]
    """The `fingerprint` of `Upload-Metadata`, by which a client recognizes its upload after a restart."""
    createdBy: UserId
    """User who began the upload."""
    createdAt: Instant
    """Time at which the upload began."""
    expiresAt: Instant
    """Time at which the upload is discarded unless more data arrives. A finished file stays."""


class ResumableUploadPage(TypedDict):
    """A page of unfinished uploads, newest first."""

    items: list[ResumableUpload]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


class RetentionPreview(TypedDict):
    """Effects that a retention policy would have now. The counts include private sessions. For an automation with more than 20 such sessions,
    the counts and the list may include some that stay because a person has continued them.
    """

    policy: RetentionPolicy
    """Policy that was previewed."""
    tenantPolicy: RetentionPolicy
    """Saved policy of the tenant. It also applies to the sessions of automations."""
    archiveCount: Count
    """Number of sessions that would be archived."""
    deleteCount: Count
    """Number of sessions that would be deleted."""
    keptCount: Count
    """Number of sessions that are old enough, but stay because an agent, a queued turn, a landing or an automation needs them."""
    sessions: list[ExpiredSession]
    """Up to 1,000 of the sessions that would be archived or deleted and that the caller can see, the longest unused first."""


class RetentionPreviewRequest(TypedDict):
    """Request body for previewing a retention policy."""

    policy: NotRequired[RetentionPolicy]
    """Policy to preview. By default the saved one."""


class RetriedJobs(TypedDict):
    """Jobs that run again."""

    count: Count
    """Number of jobs."""


class Review(TypedDict):
    """A second agent's review of the changes of a session."""

    id: ReviewId
    sessionId: SessionId
    """Session whose work is reviewed. Those who can see it can see the review."""
    state: ReviewState
    needsPerson: NotRequired[bool]
    """True if the state is `fixing`, and the author waits for an answer, or in a pause that does not end by itself."""
    agentType: AgentType
    """Agent that reviews."""
    reviewerSessionId: NotRequired[SessionId]
    """Session of the reviewer, which has `metadata.review` and is archived when the reviewer ends. Absent until it exists."""
    checkpoint: GitObjectId
    """Checkpoint with the reviewed files, to which the lines of the findings refer."""
    isOutdated: bool
    """Whether the files have changed since the review, or since its tests last ran."""
    isAutomatic: bool
    """Whether the repository's `autoReview` or a landing has started it."""
    testCommand: NotRequired[SetupCommand]
    """Command that runs the tests. Without one, all findings are unchecked."""
    message: NotRequired[ErrorMessage]
    """Reason why the review has failed, or why findings were not sent or confirmed."""
    findings: list[Finding]
    """The findings: reproduced ones, then unchecked ones, then those that were not reproduced, each by severity."""
    usage: NotRequired[TurnUsage]
    """Sum of the usage of the reviewer's turns."""
    createdBy: UserId
    """User who started the review, or the turn that it follows."""
    createdAt: Instant
    """Time of the start."""
    updatedAt: Instant
    """Time of the last change."""


class ReviewEstimate(TypedDict):
    """The reviewer, size and terms that a review would have."""

    agentType: AgentType
    """Agent that would review."""
    changes: ChangeTotals
    """Size of the changes. Without any, a review cannot start."""
    promptTokens: Count
    """Approximate size of the reviewer's prompt in tokens. The reviewer uses more as it reads files and writes tests."""
    reservedCredits: NotRequired[Decimal]
    """Credits that its turn reserves. Absent if it reserves none."""
    permissions: Literal["ask", "allow"]
    """Default policy for its permission requests."""
    isSandboxed: bool
    """Whether it runs in a sandbox."""
    withholdsAccounts: NotRequired[bool]
    """True if the caller has a personal key, sign-in or MCP connection that the reviewer does not get, because somebody else has directed the
    session. Absent otherwise.
    """
    testCommand: NotRequired[SetupCommand]
    """Command that would run the tests. Without one, all findings are unchecked."""


class ReviewPage(TypedDict):
    """A page of reviews, newest first."""

    items: list[Review]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


class ReviewerSelection(TypedDict):
    """Request body for requesting a review."""

    reviewers: list[ReviewerName]
    """People and teams to ask. Somebody who has reviewed already is asked again."""


class Rewind(TypedDict):
    """Request body for rewinding turns."""

    turnId: TurnId
    """First turn to rewind."""
    confirm: NotRequired[bool]
    """Confirms the deletions and the changes of the repository that the preview of the rewind shows. In a session that works in place, a
    rewind that would delete a file or change HEAD, a branch or the index fails with `CONFLICT` without it. Other sessions do not need it.
    """


class RewindPreview(TypedDict):
    """Effects that a rewind would have on the workspace as it is now.

    The ignore rules from before the turn decide which folders are ignored. Such a folder gets its deleted files back, within `ignoredFiles`
    and `ignoredBytes`, and keeps its new ones.

    If a rewound turn has created a nested repository, its `.git`
    stays. Private files and folders get their permissions back, and files in read-only folders are restored like any others. A large file
    that was only moved is moved back. If the gateway is killed during a rewind, the next rewind completes it.
    """

    deleted: AffectedFiles
    """Files that it would delete. `.git` is the repository that a rewound turn has created."""
    restored: AffectedFiles
    """Files that would get their earlier content or mode, or be created again."""
    left: AffectedFiles
    """Files that would stay as they are, because their earlier state is unknown or not stored.

    These are:
    - Files that had no version, because they were placed between turns, moved out of an ignored folder, unreadable, or beyond
    `workspaceFiles`.
    - Files that a turn has written in a folder which it no longer ignores.
    - Files of an ignored folder that were changed, or that were deleted and are too large. A path that ends with a slash is a
    folder with too many files, which was deleted wholly or in part.
    - Files that were written between turns, and that only a rewound turn has made git ignore.
    - Files that only the last turn has changed, if a crash of the gateway has ended that turn.
    - Files above 100 MiB that were changed or deleted. Other files of that size then stay too, because one of them may be an archive of
    it.
    - For turns whose `file_changed` events have no `earlier`: files that were ignored before the turn or are older than it, and all files
    if versions were skipped.
    """
    commits: list[CommitSummary]
    """Commits that would no longer be checked out, newest first, at most `rewindPreviewCommits`."""
    deliveredCommits: list[GitObjectId]
    """Commits of `commits` that were pushed or delivered. They stay where they went.

    The push of an agent is known only after the repository's mirror has fetched it.
    """
    branch: NotRequired[str]
    """Branch that would be checked out. Present if it is another one than now."""
    earlierTerminalTurns: NotRequired[Count]
    """Number of turns before the given one that would be rewound too. Absent if there are none. See `turn_started`."""


class RewindSession(TypedDict):
    """Rewinds a turn and all later ones. The conversation and the files of the workspace are then as before that turn, and the agent does
    not remember the rewound turns. `session_rewound` reports it, followed by a `file_restored` for each changed file. The log keeps all
    events. Fails with `TURN_IN_PROGRESS` while a turn is running or queued, and with `NOT_FOUND` if the conversation has no such turn.
    """

    type: Literal["rewind_session"]
    ref: NotRequired[Ref]
    """Correlation ID. The reply or error echoes it."""
    sessionId: SessionId
    idempotencyKey: NotRequired[str]
    """Unique key chosen by the client. A message that repeats a successful one with its key within `idempotencyTime` gets the same reply,
    and has no further effect. Fails with `CONFLICT` if the key was used for a different message, and with `OUTCOME_UNKNOWN` if the
    gateway failed while it handled the first one. Requires `idempotencyKeys` in `welcome`. The SDKs set it for you.
    """
    turnId: TurnId
    """First turn to rewind."""
    confirm: NotRequired[bool]
    """Confirms the deletions and the changes of the repository that the preview of the rewind shows. In a session that works in place, a
    rewind that would delete a file or change HEAD, a branch or the index fails with `CONFLICT` without it. Other sessions do not need it.
    """


class RoleDefinition(TypedDict):
    """A role that members of the tenant can have."""

    name: RoleName
    description: str
    """Purpose of the role. Empty if none was given."""
    permissions: list[Permission]
    """Permissions that the role grants."""
    predefined: bool
    """Whether the role is predefined. Predefined roles cannot be changed."""


class RoleDefinitionPage(TypedDict):
    """A page of roles: the predefined ones from the most to the least privileged, then the custom ones by name."""

    items: list[RoleDefinition]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


class Room(TypedDict):
    """A room with its definition."""

    id: RoomId
    name: RoomName
    description: NotRequired[RoomDescription]
    maxSize: NotRequired[RoomCapacity]
    """Maximum number of people. Absent if there is no limit."""
    visibility: RoomVisibility
    """Audience of the room."""
    members: RoomMembers
    """Users who are invited, if the room is private."""
    defaultSubscriptions: RoomSubscriptions
    """Events that clients receive unless they choose others."""
    syncHistoryOnJoin: RoomJoinHistory
    events: RoomEventDefinitions
    """Events that the room accepts."""
    agents: RoomAgents
    """Agents that take part."""
    agentsSetBy: NotRequired[UserId]
    """User who has changed `agents` last, and for whom they work. Absent if nobody has."""
    predefined: bool
    """Whether the room comes from `ROOMS_FILE`. Clients cannot change or delete such a room."""
    createdBy: NotRequired[UserId]
    """User who created the room. Absent for a predefined one."""
    excludesCreator: NotRequired[bool]
    """True if the creator was removed from the tenant. If they join again, they need an invitation to a private room, as others do."""
    createdAt: NotRequired[Instant]
    """Creation time. Absent for a predefined room."""
    updatedAt: NotRequired[Instant]
    """Time of the last change. Absent for a predefined room."""


class RoomAgentError(TypedDict):
    """Failure of an agent in a room."""

    code: ErrorCode
    """Code of the error."""
    message: str
    """Description for people."""
    at: Instant
    """Time of the failure."""


class RoomAgentState(TypedDict):
    """State of an agent in a room."""

    agentType: AgentType
    working: bool
    """Whether it is answering."""
    waitingEvents: Count
    """Number of events that wait for its next turn."""
    sessionId: NotRequired[SessionId]
    """Session in which it works. Absent before its first turn."""
    error: NotRequired[RoomAgentError]
    """Reason why its last turn has led to no answer. Absent if that turn has not failed."""


class RoomDeleted(TypedDict):
    """A room was deleted, or the caller may not see it any longer. The connection has left it."""

    type: Literal["room_deleted"]
    roomId: RoomAddress


RoomEvent = TypedDict(
    "RoomEvent",
    {
        "type": Literal["room_event"],
        "roomId": RoomAddress,
        "seq": Seq,
        "ts": UnixMillis,
        "event": RoomEventName,
        "from": UserId,
        "data": Any,
        "meta": NotRequired[dict[str, Any]],
        "clientEventId": NotRequired[ClientEventId],
    },
)
"""An event of a room. It is committed before it is sent, and all clients receive the events of a room in the same order."""


class RoomEventPage(TypedDict):
    """A page of the events of a room."""

    items: list[RoomEvent]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""
    lastSeq: Count
    """Sequence number of the last event of the room; 0 if there is none."""
    epoch: Epoch
    """Epoch of the room's log."""


class RoomSummary(TypedDict):
    """A room or an inbox with the number of people in it."""

    id: RoomAddress
    name: RoomName
    description: NotRequired[RoomDescription]
    size: Count
    """Number of people in the room."""
    maxSize: NotRequired[RoomCapacity]
    """Maximum number of people. Absent if there is no limit."""
    visibility: RoomVisibility
    """Audience of the room."""
    eventNames: list[RoomEventFilter]
    """Names of the events that the room accepts; `*` for any."""
    predefined: bool
    """Whether clients cannot change or delete it: true for a room of `ROOMS_FILE`, and for an inbox."""
    createdBy: NotRequired[UserId]
    """User who created the room. Absent for a predefined one."""


class RoomParticipant(TypedDict):
    """A person in a room, counted once whatever the number of connections, or an agent of the room."""

    userId: UserId
    """ID of the user, or `agent:` and an agent type."""


class RoomJoined(TypedDict):
    """The connection has joined a room."""

    type: Literal["room_joined"]
    ref: NotRequired[Ref]
    """The `ref` of the message that this event answers. Absent if that message had none, and in announcements."""
    roomId: RoomAddress
    room: RoomSummary
    """The room at the time of joining."""
    epoch: Epoch
    """Epoch of the room's log. A room that is deleted and created again, or restored from a backup, has another one."""
    lastSeq: Count
    """Sequence number of the last event of the room; 0 if there is none."""
    resume: Literal["live", "continued", "reset"]
    """Events that follow.
    - `live`: only new events, because no `afterSeq` was given.
    - `continued`: the events after `afterSeq`.
    - `reset`: all events that the room still stores, because the cursor does not belong to this log, or an event after it was removed
    that the client subscribes to. The client MUST discard the events that it has stored.
    """
    events: RoomSubscriptions
    """Names of the events that the connection receives."""
    participants: list[RoomParticipant]
    """People and agents in the room, including the caller; at most `roomNamedPeople`. `room.size` is the full number of people."""
    history: NotRequired[list[RoomEvent]]
    """Stored events, newest first, within `eventsPageBytes` and `jsonValues`. Only with `syncHistoryOnJoin`, if `resume` is `live`."""
    droppable: NotRequired[dict[str, bool]]
    """For each of the room's definitions of events, whether it is droppable; `*` stands for other names. Absent if none is."""


class RoomPage(TypedDict):
    """A page of rooms, sorted by ID."""

    items: list[RoomSummary]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


class RoomParticipantPage(TypedDict):
    """A page of the people and agents in a room, sorted by ID."""

    items: list[RoomParticipant]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""
    size: Count
    """Number of people in the room. Agents do not count."""
    agents: NotRequired[list[RoomAgentState]]
    """State of all agents of the room. Absent if it has none."""


class RoomPatch(TypedDict):
    """Request body for changing a room. Omitted fields stay unchanged; lists are replaced as a whole."""

    name: NotRequired[RoomName]
    description: NotRequired[Optional[RoomDescription]]
    """New description; null to remove it."""
    maxSize: NotRequired[Optional[RoomCapacity]]
    """New maximum number of people; null for no limit. People who are in the room stay."""
    visibility: NotRequired[RoomVisibility]
    """New audience. People who may not see the room any longer receive `room_deleted`."""
    members: NotRequired[RoomMembers]
    """Users who are invited, if the room is private."""
    defaultSubscriptions: NotRequired[RoomSubscriptions]
    """Events that clients receive who join from now on, unless they choose others."""
    syncHistoryOnJoin: NotRequired[RoomJoinHistory]
    events: NotRequired[RoomEventDefinitions]
    """Events that the room accepts from now on."""
    agents: NotRequired[RoomAgents]
    """Agents that take part from now on."""


class RoomPresence(TypedDict):
    """People have entered or left a room. Changes that follow each other quickly are reported together. Somebody whose last connection is lost
    leaves after `roomAbsence`, so a short break is not a change. A change can repeat what `room_joined` has reported.
    """

    type: Literal["room_presence"]
    roomId: RoomAddress
    size: Count
    """Number of people in the room."""
    joined: NotRequired[list[RoomParticipant]]
    """People who have entered. Absent if the room holds more than `roomNamedPeople`."""
    left: NotRequired[list[RoomParticipant]]
    """People who have left. Absent if the room holds more than `roomNamedPeople`."""


class RoomSynced(TypedDict):
    """All events that the client has missed in a room were sent. Later ones are live."""

    type: Literal["room_synced"]
    roomId: RoomAddress
    seq: Count
    """The client has everything up to this sequence number. Pass it, or that of a later event, as `afterSeq` to resume."""


RoomStreamEvent: TypeAlias = Union[
    RoomJoined,
    RoomEvent,
    RoomSynced,
    RoomPresence,
    RoomDeleted,
    ServerShutdown,
    Error,
]
"""An event of a room's stream."""


class RoomToken(TypedDict):
    """A token that admits a visitor to certain rooms, and to nothing else."""

    token: str
    """The token, which begins with `dimrt.`. Clients send it like an access token."""
    userId: UserId
    """ID of the visitor in rooms: `visitor:` and the `visitorId`."""
    expiresAt: Instant
    """Time at which the token expires; at the latest when the API key of its issuer does."""
    expiresInMs: Count
    """Time until the token expires, in milliseconds."""


class RoomTokenRevocation(TypedDict):
    """Request body for revoking the room tokens of a visitor."""

    visitorId: VisitorId


class RunTurn(TypedDict):
    """Runs a turn: sends a prompt to the session's agent and starts the agent if necessary. The reply `ack` means that the
    turn is accepted and recorded; it is sent before the turn's `turn_started`. Each turn has exactly one `turn_started`
    and exactly one end: `turn_complete`, `turn_stopped` or `turn_error`. Fails with `SESSION_ARCHIVED` if the session is
    archived.
    """

    type: Literal["run_turn"]
    ref: NotRequired[Ref]
    """Correlation ID. The reply or error echoes it."""
    sessionId: SessionId
    text: Prompt
    """Prompt for the agent."""
    clientTurnId: NotRequired[ClientTurnId]
    """Idempotency key chosen by the client, unique for each turn of the session. If it was used before, no new turn
    starts and the reply names the earlier turn with `duplicate: true`. A client that lost its connection can therefore
    send the message again.
    """
    whenBusy: NotRequired[Literal["reject", "queue", "interrupt"]]
    """Action to take if another turn is running or queued.
    - `reject`: fail with `TURN_IN_PROGRESS`, unless the only other turn is being stopped or was started by the agent.
    - `queue`: run this turn after those accepted earlier. Queued turns survive a restart of the gateway.
    - `interrupt`: stop the running turn and run this one before the queued turns.

    `queue` and `interrupt` fail with `QUEUE_FULL` if `queuedTurns` turns are queued; the running turn is then not
    stopped.
    """
    writtenBy: NotRequired[Literal["gateway"]]
    """Set it to `gateway` when passing on a prompt that the gateway has written, such as that for conflicts. Clients then show it as such."""
    whenLimited: NotRequired[Literal["wait", "fail"]]
    """Behaviour at a usage limit of the agent.
    - `wait` (default): wait while the limit is known to be reached. If it ends the turn, the session pauses and continues the work later.
    - `fail`: send the turn to the agent even if the session is paused. If it fails, its work is not continued. Other turns still wait.
    """
    attachments: NotRequired[list[Attachment]]
    """Files to send with the prompt."""


class SavedFile(TypedDict):
    """A workspace file after it was saved."""

    path: WorkspacePath
    """Path of the file that was written. It differs from the requested path if that leads through a symlink."""
    size: Count
    """Size in bytes."""
    hash: ContentHash


class ScimToken(TypedDict):
    """The token by which a directory calls the SCIM endpoints, which RFC 7644 defines. Every request below `scimUrl` needs it, and it is valid
    nowhere else. Any other token gets the status 401 there, or 429 beyond `authenticationAttempts`.
    """

    scimUrl: str
    """Base URL of the SCIM 2.0 endpoints."""
    token: str
    """Bearer token. It is returned only once."""


SearchActivity: TypeAlias = Literal[
    "tool_call",
    "file_change",
]
"""Work in a session that is found as a message."""


class SearchFacets(TypedDict):
    """Numbers of the results by the values of their fields. Each list has the 20 most frequent values, the most frequent first."""

    type: list[FacetCount]
    """Kinds of the results."""
    agentType: list[FacetCount]
    """Agents of the sessions and automations."""
    projectId: list[FacetCount]
    """Projects of the sessions and automations."""
    userId: list[FacetCount]
    """Users who wrote, created or caused the results."""
    month: list[FacetCount]
    """Months in UTC, for example `2026-01`."""


SearchType: TypeAlias = Literal[
    "session",
    "message",
    "file",
    "skill",
    "automation",
    "setting",
    "entry",
]
"""Kind of a search result."""


class SearchHit(TypedDict):
    """A search result."""

    type: SearchType
    subject: str
    """Path of the resource, as in the journal: for example `sessions/{sessionId}`, `files/{fileId}` or `settings/{key}`."""
    title: list[MarkedText]
    """Name of the resource. For a message, the name of its session; for an entry, its type."""
    snippet: list[MarkedText]
    """Part of the text around the matches, in one line. An ellipsis stands for omitted text. Empty if the resource has only a name."""
    matchedBy: Literal["words", "meaning"]
    """Cause of the match: the words of the query, or only a similar meaning."""
    time: Instant
    """Time of the message or entry, of the creation of a session or file, or of the last change of other resources."""
    sessionId: NotRequired[SessionId]
    """Session of a result of the type `session` or `message`."""
    turnId: NotRequired[TurnId]
    """Turn of a message."""
    seq: NotRequired[Seq]
    """For a message, the `seq` of its event, or of the first event of its activity. For an entry, its `sequence`."""
    role: NotRequired[Literal["user", "agent"]]
    """Author of a message."""
    activity: NotRequired[SearchActivity]
    """Kind of work that the snippet of a message shows. Absent for prompts, guidance and answers."""
    agentType: NotRequired[AgentType]
    projectId: NotRequired[ProjectId]
    userId: NotRequired[UserId]
    """User who wrote the message, created the resource, or caused the entry."""


class SearchPage(TypedDict):
    """A page of search results, the best first.

    A single gateway stops a search after 3 seconds, and reports `truncated`. A prompt is also found by the names and the text of its
    imported attachments. A part of a word is looked for in the 24 most frequent words that contain it. Chinese, Japanese, Korean, Thai, Lao,
    Khmer, Burmese and Tibetan need no spaces.

    Other forms of a word are up to 12 words with the same stem in Arabic, Dutch, English, French, German, Italian, Portuguese, Russian,
    Spanish, Swedish or Turkish. The language of a text is not detected, so an unrelated word can match. Irregular forms, such as "ran" for
    "run", do not match.

    A query that is only a path may be absolute, or end with a position such as `:12:3`. It then also finds up to 100 of the newest changes
    of the relative path.

    With `relax`, the gateway uses the first of these changes that has results. `diminuendo search` does not relax a query with a pipe or
    `--json`.

    - It leaves out lines and columns, and then all numbers.
    - It corrects one typo in each of up to six words, using only texts that the caller may read.
    - It leaves out words that occur nowhere, or else one word of a query that has up to six. More than half of the words without digits
    stay.

    A query that matches only by accident is relaxed if the corrected words occur in their order. A relaxed query is stored with its cursor,
    so that all pages belong together.

    The newest 200,000 texts of a tenant can be found by their meaning. A text that the embedding model rejects is shortened, and if that
    fails too, it is found only by its words. While the model is down, the gateway retries every 30 seconds and skips no text. Another
    `EMBEDDING_MODEL` replaces the vectors in the background. The gateway knows the prefixes of E5, Nomic, EmbeddingGemma, Arctic, mxbai and
    English BGE models.

    The index is created by the first search, or when the tenant has 500 sessions or 2,000 entries in its journal. While less than 128 MiB of
    the disk is free, no messages and files are added to it, and `complete` is false.

    In a cluster, one gateway at a time writes the index of a tenant. If it is killed, another continues within about two minutes. New
    gateways, forks and rebuilds embed nothing again. After a migration or an import, texts are embedded once more, and the gateway that
    indexes them keeps copies of their sessions in `DATA_DIR` for an hour. The vectors of a former model are deleted an hour after their last
    use. An index in PostgreSQL has the same row security as a tenant's other data. It is larger than one in SQLite, and takes more CPU time.
    """

    items: list[SearchHit]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""
    total: Count
    """Number of results on all pages, at most `searchMatches`."""
    truncated: bool
    """Whether there may be more matches than `total`. Only the newest are ranked and counted; use filters to reach the others."""
    facets: SearchFacets
    complete: bool
    """False while the index lacks some data, for example because it is being built. Repeat the request to get more results."""
    relaxedQuery: NotRequired[str]
    """Similar query that was searched for, on the first page of a relaxed search. An ellipsis stands for each omitted word."""


SearchQuery: TypeAlias = str
"""Words that all have to occur, regardless of case and accents. A word also matches as the prefix of a longer one from two characters
on, and any part of it from three. It matches other forms with the same stem, unless it is part of a path or of a name in code. Words in
double quotes match only as a whole and in this order. Other punctuation separates words; invisible characters are ignored.
"""


class SearchSuggestions(TypedDict):
    """Completions of a query."""

    items: list[SearchQuery]
    """Queries whose last word is completed, the most frequent first. Each of them has results."""
    complete: bool
    """False while the index lacks some data."""


class SentRoomEvent(TypedDict):
    """Position of an event that was sent to a room."""

    seq: Seq
    """Sequence number of the event in the log of the room."""
    epoch: Epoch
    """Epoch of the room's log."""
    ts: UnixMillis
    """Time of the event."""
    duplicate: bool
    """True if the `clientEventId` was used before. No new event was sent; `seq` names the earlier one."""


class ServerInfo(TypedDict):
    """Name and version of the server software."""

    name: str
    """Name of the server software."""
    version: str
    """Version of the server software."""


class SessionFolder(TypedDict):
    """Location of a session's workspace."""

    path: Optional[str]
    """Absolute path of the workspace, for an editor on the gateway's machine. Null unless that is the caller's own, as it is for a single
    gateway in development mode, and while the workspace does not exist.
    """


class SessionHostAccess(TypedDict):
    """The host grants of a session, and the caller's means to add one."""

    grants: list[HostGrant]
    """The grants of the session, then those of its repository, each oldest first."""
    scopes: list[HostGrantScope]
    """The scopes in which the caller can permit the given host, or hosts in general."""
    reason: NotRequired[str]
    """The reason why `scopes` is empty, in plain text."""


class SessionList(TypedDict):
    """Reply to `list_sessions`."""

    type: Literal["session_list"]
    ref: NotRequired[Ref]
    """The `ref` of the message that this event answers. Absent if that message had none, and in announcements."""
    sessions: list[Session]
    """One page of the tenant's sessions, most recently updated first."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


class SessionPage(TypedDict):
    """A page of sessions, most recently updated first."""

    items: list[Session]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


class SessionPatch(TypedDict):
    """Request body for changing a session. Omitted fields stay unchanged."""

    name: NotRequired[SessionName]
    """New name of the session."""
    visibility: NotRequired[SessionVisibility]
    """New audience. Requires `session:manage` for a session of another user. People who cannot see the session any longer receive
    `session_deleted`. `private` fails with `INVALID_STATE` if a shared thread in Slack or Linear shows the session. The attempts of
    its comparisons change with it. `tenant` fails with `INVALID_STATE` for an attempt of a private session.
    """
    projectId: NotRequired[Optional[ProjectId]]
    """Project that the session belongs to. Null removes the session from its project."""
    metadata: NotRequired[dict[str, Any]]
    """Custom data of the client. Replaces the previous data as a whole."""


class SessionPreview(TypedDict):
    """A link to a preview."""

    url: str
    """Opens the preview in a browser, once. Its host serves only this port of this session, or only its files."""
    expiresAt: Instant
    """Time until which the link can be opened."""


class TakenPort(TypedDict):
    """A port on which another session listens."""

    port: TcpPort
    sessionId: SessionId


class SessionProcessList(TypedDict):
    """The processes of a session."""

    items: list[SessionProcess]
    """At most `sessionProcesses` processes, oldest first."""
    ports: NotRequired[list[TcpPort]]
    """Ports on which programs of the session listen, as in `ports.updated`. Absent if there are none."""
    takenPorts: NotRequired[list[TakenPort]]
    """Ports that the session cannot use, because other sessions that the caller can see listen on them. Only sessions without their own
    network share ports. Absent if there are none, and unless one of the processes has a `command`.
    """


class SessionSize(TypedDict):
    """The disk space of a session."""

    id: SessionId
    archived: bool
    """True if the session is archived. It then accepts no turns."""
    updatedAt: Instant
    """Time of the last change to the session or of the last event in its log, whichever is later. A `session_state` with
    `deactivating` or `inactive`, `sandbox.removed`, `checkpoint.created`, `files_unstored` and `files_stored` do not count, so sessions
    keep their order when the gateway restarts or somebody reads their changes. Archiving by a retention policy does not count either.
    """
    createdBy: UserId
    """User who created the session."""
    name: Optional[str]
    """Null for a private session that the caller cannot see."""
    totalBytes: Count
    """Size of its workspace and its history."""
    state: WorkspaceState


class StateSnapshot(TypedDict):
    """State of a session as of `lastSeq`. Sent first when a client joins the session or opens its event stream."""

    type: Literal["state_snapshot"]
    ref: NotRequired[Ref]
    """The `ref` of the message that this event answers. Absent if that message had none, and in announcements."""
    session: Session
    """The session as of `lastSeq`."""
    epoch: Epoch
    lastSeq: Count
    """`seq` of the newest event of the log; 0 if the log is empty."""
    resume: Literal["live", "continued", "reset"]
    """Events that follow this snapshot.
    - `live`: only new events, because no `afterSeq` was given.
    - `continued`: the events after `afterSeq`.
    - `reset`: all events from 1, because the given cursor does not belong to this log. The client MUST discard the
    events that it has stored.
    """
    replayFrom: Seq
    """`seq` of the first event that follows."""
    activeTurn: Optional[ActiveTurn]
    """The running turn; null if no turn is running."""
    pendingRequests: list[PendingRequest]
    """Questions and permission requests that wait for an answer."""
    queuedTurns: list[QueuedTurn]
    """Turns that wait for other turns to end, in the order in which they will run. `queue.updated` and `turn_queued` report changes."""
    settings: AgentSettings
    """Latest settings of the agent, also while it is not running. `settings.updated` and `commands.updated` report changes."""
    context: NotRequired[ContextSize]
    """Latest size of the agent's context, also while it is not running. `usage.updated` reports changes. Absent if the agent has reported
    none, or turns were rewound since.
    """
    plan: NotRequired[PlanUpdated]
    """Latest plan of the agent. `plan.updated` reports changes. Absent if it has made none since the last rewind or new conversation."""
    participants: Count
    """Number of clients that have joined the session, including this one."""


class SessionSynced(TypedDict):
    """The replay is complete. Events after `seq` are live."""

    type: Literal["session_synced"]
    sessionId: SessionId
    seq: Count
    """`seq` of the last event covered by the replay; 0 if the log is empty."""


class TurnQueued(TypedDict):
    """A turn was queued. Sent to the other clients that have joined the session; the sender of the turn receives `ack` with
    `queued: true`. The turn leaves the queue with its `turn_started`.
    """

    type: Literal["turn_queued"]
    sessionId: SessionId
    turn: QueuedTurn
    """The queued turn."""
    position: int
    """Position in the turn queue, starting at 1. The running turn is not counted."""


SessionStreamEvent: TypeAlias = Union[
    StateSnapshot,
    QuestionRequested,
    PermissionRequested,
    PlanUpdated,
    TurnStarted,
    TurnStopped,
    Steered,
    QuestionAnswered,
    ApprovalResolved,
    FileRestored,
    SessionRewound,
    ConversationStarted,
    SessionState,
    QueueUpdated,
    SettingsUpdated,
    TextDelta,
    TurnComplete,
    TurnError,
    ThinkingStart,
    ThinkingProgress,
    ThinkingComplete,
    ToolCallStart,
    ToolCallDelta,
    ToolCall,
    ToolCallUpdate,
    ToolResult,
    ToolError,
    TerminalStream,
    TerminalComplete,
    SandboxProvisioning,
    SandboxInit,
    SandboxRemoved,
    CommandsUpdated,
    UsageUpdated,
    FileChanged,
    FileSaved,
    FilesSkipped,
    CheckpointCreated,
    CheckpointFailed,
    FilesLost,
    FilesUnstored,
    FilesStored,
    ChangesDiscarded,
    ChangesRestored,
    CommitCreated,
    BranchUpdated,
    CommitDelivered,
    PullRequestUpdated,
    ProcessStarted,
    ProcessOutput,
    ProcessExited,
    AgentNotice,
    AgentRetrying,
    AgentStarting,
    ContextRestored,
    SubagentText,
    SandboxLimitExceeded,
    McpServerFailed,
    ComparisonUpdated,
    ReviewUpdated,
    TestsUpdated,
    LandingUpdated,
    SessionSynced,
    TurnQueued,
    SessionDeleted,
    ServerShutdown,
    Error,
]
"""An event of a session's stream."""


class SessionTestRun(TypedDict):
    """A run of the repository's test command on a fresh copy of a session's files."""

    id: TestRunId
    status: TestRunStatus
    exitCode: NotRequired[int]
    """Exit code of the command. Absent if it did not exit by itself."""
    durationMs: NotRequired[Count]
    """Duration of the command in milliseconds."""
    cause: NotRequired[TestRunCause]
    """Present if the status is `error` because the machine or the set-up has kept the tests from giving a result."""
    message: NotRequired[ErrorMessage]
    """Reason why the run has no result."""
    outputTruncated: NotRequired[bool]
    """True if the command wrote more than `output` contains. Absent otherwise."""
    command: str
    """The test command."""
    output: str
    """Output of the command. Empty until it has ended."""
    tree: GitObjectId
    """Tree of the tested files, like `to` of the changes."""
    isOutdated: bool
    """Whether the session's files have changed since."""
    createdAt: Instant
    """Time at which the run was requested."""


class SessionValueSet(TypedDict):
    """Values of a session, which its agent can read. `config/*` on `/acp` accesses the same entries in the scope `session`."""

    values: dict[str, Any]
    """Values of any JSON type. Each key is a `ConfigKey`, and the limit `configPatchKeys` applies to a request. In a request, null deletes a
    key, and omitted keys stay unchanged.
    """


class SetMode(TypedDict):
    """Changes the mode of the session's agent. Starts the agent if necessary. The reply is sent once the agent has confirmed the change,
    which `settings.updated` reports. Fails with `INVALID_MESSAGE` if the agent does not have the mode.
    """

    type: Literal["set_mode"]
    ref: NotRequired[Ref]
    """Correlation ID. The reply or error echoes it."""
    sessionId: SessionId
    idempotencyKey: NotRequired[str]
    """Unique key chosen by the client. A message that repeats a successful one with its key within `idempotencyTime` gets the same reply,
    and has no further effect. Fails with `CONFLICT` if the key was used for a different message, and with `OUTCOME_UNKNOWN` if the
    gateway failed while it handled the first one. Requires `idempotencyKeys` in `welcome`. The SDKs set it for you.
    """
    modeId: str
    """The new mode, one of those in `settings.updated`."""


class SetOption(TypedDict):
    """Changes an option of the session's agent. Otherwise like `set_mode`. Fails with `INVALID_MESSAGE` if the agent does not have the
    option, or if the value is not valid for it.
    """

    type: Literal["set_option"]
    ref: NotRequired[Ref]
    """Correlation ID. The reply or error echoes it."""
    sessionId: SessionId
    idempotencyKey: NotRequired[str]
    """Unique key chosen by the client. A message that repeats a successful one with its key within `idempotencyTime` gets the same reply,
    and has no further effect. Fails with `CONFLICT` if the key was used for a different message, and with `OUTCOME_UNKNOWN` if the
    gateway failed while it handled the first one. Requires `idempotencyKeys` in `welcome`. The SDKs set it for you.
    """
    optionId: str
    """The option, one of those in `settings.updated`."""
    value: Union[OptionValue, bool]
    """The new value: one of the option's `choices`, or true or false."""


class Settings(TypedDict):
    """Settings of the tenant. `config/*` on `/acp` accesses the same entries in the scope `tenant`."""

    settings: dict[str, Any]
    """Values of any JSON type by key."""


class SettingsPatch(TypedDict):
    """Request body for changing the tenant's settings."""

    settings: dict[str, Any]
    """New values by key, at most `configPatchKeys`. Null deletes a key; omitted keys stay unchanged."""


class SetupChoice(TypedDict):
    """A package of a monorepo, or one of several applications in a file."""

    name: str
    """Folder of the package, or name of the script."""
    settings: RepositorySetup
    """The whole proposal for this choice."""


class SetupFile(TypedDict):
    """The saved settings of a repository as a file."""

    path: str
    """Path within the repository."""
    content: str
    """Text of the file, a `RepositoryFile`."""
    isWritten: bool
    """False if the repository has no working files, or if its present file has comments or unknown fields, which would be lost."""


class SetupProposal(TypedDict):
    """Proposed settings of a repository. Nothing of them takes effect until a client saves it in the repository."""

    settings: RepositorySetup
    """The settings of `file`, else those that the lock files and scripts suggest. If a file of another tool lacks a setting, it is the saved
    or the suggested one.
    """
    choices: list[SetupChoice]
    """Alternatives to `settings`."""
    file: NotRequired[str]
    """The first of `diminuendo.json`, `.conductor/settings.toml`, `conductor.json`, `paseo.json` and `.worktreeinclude` that exists.

    `diminuendo.json` replaces all settings. From Conductor, the gateway uses the set-up and run scripts and `file_include_globs`, also
    those of `settings.local.toml`. From Paseo, it uses `worktree.setup`, the services and the script `test`. `.worktreeinclude` names the
    files to copy, also beside the files of these two tools. Their scripts get the `CONDUCTOR_` and `PASEO_` variables for paths, names and
    the port. In a sandbox and outside of development mode, the root path in these variables has only the copied files.
    """
    problem: NotRequired[str]
    """Reason why `file` is invalid, with the line and the column if they are known."""
    notes: list[str]
    """Sentences about the parts of the files that are not used."""
    hash: ContentHash
    """Identifies the settings in `file`. Send it as `reviewedSetup` when a person has accepted or dismissed the proposal."""
    needsReview: bool
    """Whether to ask a person: `file` differs from the saved settings and from the last review, or there is a suggestion for a repository
    without settings that nobody has reviewed.
    """
    consent: NotRequired[TrustRequest]
    """Present if the repository is not trusted, and has files that start programs. Accepting them accepts none of `settings`."""


SignInProviderName: TypeAlias = str
"""Name of a single sign-on provider, chosen by the caller. Part of its redirect URL."""


class SignInProvider(TypedDict):
    """An OpenID Connect provider for single sign-on (SSO)."""

    name: SignInProviderName
    company: CompanyName
    """Name on the sign-in page."""
    issuer: IssuerUrl
    """The provider's issuer."""
    clientId: ClientId
    """ID of the gateway at the provider."""
    role: NotRequired[RoleName]
    """Role of people who sign in for the first time. Absent if they need an invitation."""
    domains: list[str]
    """Email domains that the operator has confirmed for the tenant. Only people with an address in one of them can sign in through the
    provider.
    """
    redirectUrl: str
    """Redirect URL to register at the provider."""


class SignInProviderPage(TypedDict):
    """A page of single sign-on providers, by name."""

    items: list[SignInProvider]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


class SignedInAgent(TypedDict):
    """An agent whose sign-in the gateway has stored."""

    agentType: AgentType
    signedInAt: Instant
    """Time of the sign-in. The gateway does not know whether the provider still accepts it."""
    isUnused: NotRequired[bool]
    """True on a team's server for a sign-in that version 0.4.0 or earlier has stored for all tenants. No session uses it."""


class SignedInAgentPage(TypedDict):
    """A page of signed-in agents, by agent type."""

    items: list[SignedInAgent]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


SkillId: TypeAlias = str
"""ID of a skill, assigned by the gateway."""

SkillName: TypeAlias = str
"""Name of a skill: `name` in its `SKILL.md`, and the name of its folder."""

SkillWarning: TypeAlias = str
"""A correction that the gateway has made in a skill, as a sentence for people."""


class Skill(TypedDict):
    """A skill: a folder with instructions for agents, in the open Agent Skills format.

    Its `SKILL.md` requires `name` and `description`. The gateway only keeps `license`, `metadata` and `allowed-tools`, so the last one
    permits nothing. Symlinks are rejected. Names in an archive may have backslashes, and are read as UTF-8, or else as CP437 with a warning.
    If the gateway shortens a text, the complete text precedes the instructions, but agents choose the skill by the shortened description.

    The gateway places skills in `.claude/skills` for Claude Code, `.agents/skills` for Codex and Copilot CLI, `.opencode/skills` for
    OpenCode, `.gemini/skills` for Gemini CLI and `.qwen/skills` for Qwen Code. For other agents, see `skillsFolder`. It does not replace a
    skill whose `SKILL.md` was changed in the workspace.
    """

    id: SkillId
    name: SkillName
    """Unique in the tenant."""
    description: str
    """Purpose of the skill, and when to use it."""
    compatibility: str
    """Requirements of the skill, such as programs or network access. Empty if it names none."""
    warnings: NotRequired[list[SkillWarning]]
    """Departures of the upload from the format, which the gateway has corrected so that agents load it. Absent if there are none."""
    size: Count
    """Total size of its files in bytes."""
    hash: ContentHash
    """SHA-256 hash of its ZIP archive. Changes with its files."""
    enabled: bool
    """Whether agents get the skill: everywhere in the tenant, or in the project or session that the request names."""
    enabledBy: Literal["tenant", "project", "session"]
    """Scope whose setting decides on `enabled`: the nearest one that has a setting. The setting of a session precedes that of its project,
    and both precede that of the tenant.
    """
    createdAt: Instant
    """Time of the first upload."""
    createdBy: UserId
    """User who uploaded the skill first."""
    updatedAt: Instant
    """Time of the last change."""


class SkillFile(TypedDict):
    """A file of a skill."""

    path: str
    """Path within the folder of the skill."""
    size: Count
    """Size in bytes."""


class SkillContent(TypedDict):
    """A skill with its instructions."""

    id: SkillId
    name: SkillName
    """Unique in the tenant."""
    description: str
    """Purpose of the skill, and when to use it."""
    compatibility: str
    """Requirements of the skill, such as programs or network access. Empty if it names none."""
    warnings: NotRequired[list[SkillWarning]]
    """Departures of the upload from the format, which the gateway has corrected so that agents load it. Absent if there are none."""
    size: Count
    """Total size of its files in bytes."""
    hash: ContentHash
    """SHA-256 hash of its ZIP archive. Changes with its files."""
    enabled: bool
    """Whether agents get the skill: everywhere in the tenant, or in the project or session that the request names."""
    enabledBy: Literal["tenant", "project", "session"]
    """Scope whose setting decides on `enabled`: the nearest one that has a setting. The setting of a session precedes that of its project,
    and both precede that of the tenant.
    """
    createdAt: Instant
    """Time of the first upload."""
    createdBy: UserId
    """User who uploaded the skill first."""
    updatedAt: Instant
    """Time of the last change."""
    text: str
    """Content of its `SKILL.md`."""
    files: list[SkillFile]
    """All files, sorted by path."""


class SkillPage(TypedDict):
    """A page of skills, sorted by name."""

    items: list[Skill]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


class SkillScope(TypedDict):
    """A project or session for which a skill is enabled or disabled; the whole tenant if neither is given."""

    projectId: NotRequired[ProjectId]
    sessionId: NotRequired[SessionId]


class StartConversation(TypedDict):
    """Starts a new conversation on the same files. The agent then knows none of the earlier turns. `conversation.started` reports it. Does the
    same as `POST /api/v1/sessions/{sessionId}/conversations`, and fails in the same way.
    """

    type: Literal["start_conversation"]
    ref: NotRequired[Ref]
    """Correlation ID. The reply or error echoes it."""
    sessionId: SessionId
    idempotencyKey: NotRequired[str]
    """Unique key chosen by the client. A message that repeats a successful one with its key within `idempotencyTime` gets the same reply,
    and has no further effect. Fails with `CONFLICT` if the key was used for a different message, and with `OUTCOME_UNKNOWN` if the
    gateway failed while it handled the first one. Requires `idempotencyKeys` in `welcome`. The SDKs set it for you.
    """
    summary: NotRequired[ConversationSummary]
    """Summary that the agent receives in place of the earlier turns. By default it receives nothing of them."""
    agentType: NotRequired[AgentType]
    """Agent type of the session from now on. By default it keeps its agent, mode and options. Another agent starts with the settings of a new
    session. Choosing one needs `session:create`, and in a tenant that restricts approvals the right to approve.

    The home folder stays, without the former agent's conversations and sign-in. A personal session stays personal. A session never uses
    personal keys if others have directed it, or if its first agent takes none.
    """
    settings: NotRequired[SettingValues]
    """Mode, model and other options of another agent, as in `NewSession`. Fails with `INVALID_MESSAGE` if the agent stays."""


class Steer(TypedDict):
    """Sends guidance to the agent during the running turn. An agent that cannot take guidance while it works is interrupted
    and continues with the guidance. If the turn ends before the agent has taken it, see `untakenGuidance` of the turn's last event.
    Fails with `NO_ACTIVE_TURN` if no turn is running.

    - Codex receives guidance without cancelling a running command or an open question.
    The gateway infers from the steps of Codex when its model has read the guidance, so leave its feature `instant_interrupt` on.
    - Claude Code receives guidance in the same way, but only when its tool call has ended, so that the session has all output. After
    `guidanceHold` it moves the command to the background, whose output appears only if the agent reads it.
    - Other agents receive guidance when their tool call has ended, or after `guidanceHold`. An open question is cancelled, unless the agent
    announces `_session/steering`.

    If an agent answers guidance while its tool call is still open, the turn waits for that call until the agent has been silent for a
    minute. If the agent cancels the turn itself, unread guidance is sent as a further prompt of the same turn. If the agent's host was
    killed, the gateway sends the guidance again, unless the log shows that a tool call has ended and the model has continued since.
    """

    type: Literal["steer"]
    ref: NotRequired[Ref]
    """Correlation ID. The reply or error echoes it."""
    sessionId: SessionId
    idempotencyKey: NotRequired[str]
    """Unique key chosen by the client. A message that repeats a successful one with its key within `idempotencyTime` gets the same reply,
    and has no further effect. Fails with `CONFLICT` if the key was used for a different message, and with `OUTCOME_UNKNOWN` if the
    gateway failed while it handled the first one. Requires `idempotencyKeys` in `welcome`. The SDKs set it for you.
    """
    content: Prompt
    """Guidance for the agent."""


class StepDecision(TypedDict):
    """Request body for deciding a step."""

    approved: bool
    """Whether the run continues."""
    comment: NotRequired[str]
    """Comment for the steps that follow."""


class StopTurn(TypedDict):
    """Stops the running turn. The agent is asked to end the turn and is killed if it does not do so within
    `agentStopTimeout`. After a turn that has completed with `background`, it ends that work by shutting the agent down. Otherwise it fails
    with `NO_ACTIVE_TURN` if no turn is running.
    """

    type: Literal["stop_turn"]
    ref: NotRequired[Ref]
    """Correlation ID. The reply or error echoes it."""
    sessionId: SessionId
    idempotencyKey: NotRequired[str]
    """Unique key chosen by the client. A message that repeats a successful one with its key within `idempotencyTime` gets the same reply,
    and has no further effect. Fails with `CONFLICT` if the key was used for a different message, and with `OUTCOME_UNKNOWN` if the
    gateway failed while it handled the first one. Requires `idempotencyKeys` in `welcome`. The SDKs set it for you.
    """
    turnId: NotRequired[TurnId]
    """The turn to stop. If another one is running, the message fails with `NO_ACTIVE_TURN`, so that a late stop cannot end the next turn."""


class StorageKinds(TypedDict):
    """Bytes on the disks, by kind. A file with several hard links is divided among them. Data in PostgreSQL is not counted, and of a bucket
    only the files of sessions, as `history`.
    """

    workspaces: Count
    """Working files of sessions, with their dependencies and repositories."""
    history: Count
    """Conversations, checkpoints, file versions and the home folders of agents."""
    mirrors: NotRequired[Count]
    """Mirrors of repositories. Only for a whole tenant."""
    caches: NotRequired[Count]
    """Caches of package managers. Only for a whole tenant."""
    other: NotRequired[Count]
    """Uploaded files, skills, rooms, the search index and other data. Only for a whole tenant."""


class TenantSize(TypedDict):
    """The disk space of a tenant."""

    id: TenantId
    totalBytes: Count
    """Size of its sessions and its other data."""


class StorageOverview(TypedDict):
    """The disk space of all tenants."""

    measuring: bool
    """Whether sizes are still being measured, and may be missing or old. Repeat the request until it is false."""
    disk: Optional[DiskSpace]
    """The disk of the workspaces; the fullest one if there are several. Null if the file system has not answered yet."""
    tenants: list[TenantSize]
    """The tenants that take the most space, largest first."""


class StorageToFree(TypedDict):
    """The sessions whose space is to be freed."""

    sessionId: NotRequired[SessionId]
    """A session that the caller can see; with `session:manage`, any of the tenant. By default, all sessions in the caller's `scope`, except
    those that a client has open.
    """


class StorageUsage(TypedDict):
    """The disk space of a tenant, or of the sessions of one member. Sizes are reused for 10 seconds to 10 minutes, depending on how long
    measuring took, and those of idle sessions for up to a day. They omit the targets of symlinks, and the rest of a session that takes over
    five minutes to measure.
    """

    scope: Literal["tenant", "own"]
    """`tenant` for a caller with `session:manage`. Others get only the sessions that they have created."""
    measuring: bool
    """Whether sizes are still being measured, and may be missing or old. Repeat the request until it is false."""
    totalBytes: Count
    """Sum of `bytes`."""
    bytes: StorageKinds
    sessions: list[SessionSize]
    """The sessions that take the most space, largest first."""


class SubscribeRoom(TypedDict):
    """Replaces the names of the events that the connection receives in a room. Fails with `FORBIDDEN` if it has not joined the room."""

    type: Literal["subscribe_room"]
    ref: NotRequired[Ref]
    """Correlation ID. The reply or error echoes it."""
    roomId: RoomAddress
    events: RoomSubscriptions
    """Names of the events to receive from now on."""


class SummaryDraft(TypedDict):
    """Proposed summary of a conversation."""

    summary: NotRequired[ConversationSummary]
    """The summary. Absent if there is nothing to summarize."""
    source: Literal["agent", "plain"]
    """Origin of the summary: `agent` if the agent has written it, `plain` if it consists of excerpts of the latest messages."""
    problem: NotRequired[DraftProblem]
    """Present if the agent could not be asked, or has failed. Absent for an agent that cannot draft."""


TakeoverCause: TypeAlias = Literal[
    "lost",
    "left",
]
"""Way in which a gateway ended."""


class TakeoverReceiver(TypedDict):
    """A gateway that has taken over claims of another one."""

    id: GatewayId
    name: str
    """Host name and public port, for example `gateway-1:8080`. A later gateway can have the same name."""
    count: Count
    """Number of claims that it has taken over."""


class Takeover(TypedDict):
    """The end of a gateway, after which others have taken over what it owned."""

    gateway: GatewayReference
    """The gateway that has ended."""
    cause: TakeoverCause
    lastBeatAt: Instant
    """Time at which the gateway last reported that it was alive."""
    endedAt: Instant
    """Time from which the gateway could no longer write."""
    receivers: list[TakeoverReceiver]
    """Gateways that have taken over its claims, ordered by name. Empty if it owned nothing that had to continue."""
    unstoredSessions: NotRequired[list[SessionId]]
    """Sessions with changes that are still only on its disk; the first 1,000 by ID. Absent if there are none."""


class TakeoverMove(TypedDict):
    """Something that has changed its owner in a takeover."""

    kind: str
    """Kind, for example `session`. New versions of the gateway add kinds."""
    id: str
    """Identifies it among those of its kind; for a session, the session's ID."""
    tenantId: Optional[TenantId]
    """Null if it belongs to no tenant."""
    to: GatewayReference
    """The gateway that has taken it over."""
    movedAt: Instant
    """Time at which it was taken over."""


class TakeoverMovePage(TypedDict):
    """A page of the moves of a takeover, ordered by kind and ID."""

    items: list[TakeoverMove]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


class TakeoverPage(TypedDict):
    """A page of takeovers, newest first."""

    items: list[Takeover]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


TenantState: TypeAlias = Literal[
    "active",
    "suspended",
    "archived",
    "purging",
    "purged",
]
"""State of a tenant."""


class TenantTotals(TypedDict):
    """Numbers about the data of a tenant."""

    members: Count
    """Number of members."""
    sessions: Count
    """Number of sessions, including archived ones."""
    files: Count
    """Number of uploaded files."""
    fileBytes: Count
    """Size of the uploaded files in bytes."""


class Tenant(TypedDict):
    """A tenant as operators see it. It contains nothing that the tenant's people or agents wrote."""

    id: TenantId
    name: TenantName
    """Display name. It is the ID until an operator changes it, and once a purge has started."""
    note: TenantNote
    """Empty if there is none."""
    state: TenantState
    flags: list[FlagName]
    """Names of the flags that are on for the tenant."""
    totals: NotRequired[TenantTotals]
    """For a purged tenant, the data that was removed. Absent if the tenant's database cannot be read."""
    purge: NotRequired[PurgeProgress]
    """Present while the state is `purging`."""
    createdAt: Instant
    """Time at which the tenant was created, or first used."""
    stateChangedAt: Instant
    """Time at which the tenant got its state."""


class TenantBudget(TypedDict):
    """A budget, with the agents that it does not cover.

    A price applies from the next turn that is accepted, and running agents are restarted after their turns. A price of 0 marks an agent as
    free. A model has one price for each kind of token, so the gateway adds no surcharges for a tier, a region, a long context, audio, a
    longer-lived cache or the provider's tools.

    A turn that an agent starts by itself counts for the member who sent the last
    prompt. A soft limit notifies the owners, or the member whose limit it is, once in each period. A hard limit notifies the owners.
    With `rejectUncovered`, tests of agents and the demonstrations still run. An automation's agent that has finished when its run exceeds
    a cost limit keeps its result.
    """

    tenant: NotRequired[SpendingLimits]
    """Limits for the tenant as a whole."""
    eachMember: NotRequired[SpendingLimits]
    """Default limits of each member."""
    members: NotRequired[dict[str, SpendingLimits]]
    """Limits for certain members, by user ID. Each amount replaces only the same amount of `eachMember`. At most `memberLimits`."""
    prices: NotRequired[dict[str, AgentPricing]]
    """Prices that the tenant sets, by agent type, for agents to which the operator has given none. Amounts are not negative, and have at most
    9 digits before the point and 6 after it. A request without this field keeps the stored prices; `{}` removes them.
    """
    rejectUncovered: NotRequired[bool]
    """Whether the turns of uncovered agents fail with `BUDGET_EXCEEDED` for members to whom any limit applies. False if it is absent, also in
    a request.
    """
    uncoveredAgents: NotRequired[list[AgentType]]
    """Agents whose turns count against no limit, because they have no price. Demonstrations are not listed. Absent if there are none."""


class TenantMcpServer(TypedDict):
    """An MCP server that the tenant's sessions can choose, without the parts of its configuration that may be secret."""

    name: McpServerName
    type: McpTransport
    command: NotRequired[str]
    """Program of the server, without its arguments. Absent if the server has a URL."""
    origin: NotRequired[str]
    """Scheme, host and port of the server's URL. Absent if the server is a program."""
    secretNames: list[str]
    """Names of the environment variables or headers whose values are stored with the server."""
    credentials: dict[str, CredentialName]
    """Names of credentials, by the variable or header that receives the value."""
    oauth: NotRequired[McpOAuth]
    """Present if members connect the server with their own accounts."""


class TenantMcpServerConfig(TypedDict):
    """Request body for setting an MCP server of the tenant. A request with other fields fails with `INVALID_MESSAGE`."""

    command: NotRequired[str]
    """Program to run on the gateway's machine, in the session's workspace: a path, or a name to look up in `PATH`."""
    args: NotRequired[list[McpServerValue]]
    """Command-line arguments. Only with `command`."""
    env: NotRequired[dict[str, McpServerValue]]
    """Environment variables of the program, by name. Only with `command`."""
    url: NotRequired[str]
    """HTTP or HTTPS URL of the server. Its host must be public, or in a network of `WEBHOOK_ALLOW`."""
    headers: NotRequired[dict[str, McpServerValue]]
    """HTTP headers of each request, by name. Only with `url`."""
    type: NotRequired[McpTransport]
    """Transport of the server. Defaults to `stdio` with `command`, and to `http` with `url`."""
    credentials: NotRequired[dict[str, CredentialName]]
    """Further variables of the program, or headers of each request, each with the name of the tenant's credential that has its value. In the
    header `Authorization`, a value without a space follows `Bearer`. An agent cannot start if one of the credentials is missing.
    """
    oauth: NotRequired[McpOAuthConfig]
    """Lets each member connect the server with their own account. Requires the transport `http`, and HTTPS except on loopback. A header
    `Authorization` is then only for sessions without a connection. A change of `url`, `clientId`, `scope` or `issuer` disconnects all
    members.
    """


class TenantMcpServerPage(TypedDict):
    """A page of the tenant's MCP servers, by name."""

    items: list[TenantMcpServer]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


class TenantPage(TypedDict):
    """A page of tenants, ordered by ID."""

    items: list[Tenant]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


class TenantPatch(TypedDict):
    """Request body for changing a tenant. Omitted fields stay unchanged."""

    name: NotRequired[TenantName]
    note: NotRequired[TenantNote]


class TenantPurge(TypedDict):
    """Request body for purging a tenant."""

    name: TenantName
    """The current name of the tenant, as a confirmation."""


class ThreadReply(TypedDict):
    """Request body for replying to a thread. It needs `body`, `resolve` or both."""

    threadId: FeedbackId
    body: NotRequired[GithubText]
    """Text in Markdown. A reply to a comment on the whole pull request may become a separate comment."""
    resolve: NotRequired[bool]
    """If true, also resolves the thread, which must have `canResolve`."""


class TransferProblem(TypedDict):
    """A bad entry of an archive, or an item that needs attention."""

    severity: Literal["error", "warning"]
    """`error` if something was left out, `warning` otherwise."""
    entry: str
    """Name of the entry in the archive, or of the imported file."""
    position: NotRequired[Count]
    """Number of the line, or of the conversation in the list, from 1. Absent if the problem concerns the whole entry."""
    message: str
    """Description of the problem."""


class TransferProblemPage(TypedDict):
    """A page of problems, in the order in which they were found."""

    items: list[TransferProblem]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


class TriggerEvent(TypedDict):
    """Sends an event to a room that the connection has joined, or to an inbox. The reply follows once the event is committed. The sender
    receives its own event, before the reply, if it subscribes to it. Fails with `FORBIDDEN` if the connection has not joined the room.

    These messages count towards `triggersPerWindow` instead of `messagesPerWindow`. The reply to a droppable event does not wait for its commit.

    Droppable events can overtake other events or be overtaken, and missing them causes no `reset`. Only 2 to 256 KiB of them are on their
    way to a client, depending on how fast it answers pings or polls. This also holds behind a proxy or another gateway. They pass through
    the room's log, so a room that takes more than 64 MiB in two minutes keeps events without a `history` for a shorter time.

    `JoinedRoom` of the SDKs and the client of the rooms package never queue or repeat a droppable event. They drop it and return `seq: 0`
    while offline, beyond 54 a second, or with 8 KiB unacknowledged. With `socket.io-client`, use `socket.volatile.emit`.
    """

    type: Literal["trigger"]
    ref: NotRequired[Ref]
    """Correlation ID. The reply or error echoes it."""
    roomId: RoomAddress
    event: RoomEventName
    """Name of the event. Fails with `EVENT_NOT_ALLOWED` if the room does not define it, and with `FORBIDDEN` if `backendOnly` excludes the caller."""
    data: NotRequired[Any]
    """Content of the event; null by default. Fails with `VALIDATION_FAILED` if it does not match the schema of the event."""
    meta: NotRequired[dict[str, Any]]
    """Additional data, which no schema checks."""
    clientEventId: NotRequired[ClientEventId]


class TriggerPreview(TypedDict):
    """Request body for previewing triggers."""

    triggers: AutomationTriggers
    count: NotRequired[int]
    """Number of times."""


class Triggered(TypedDict):
    """An event was committed to the log of a room."""

    type: Literal["triggered"]
    ref: NotRequired[Ref]
    """The `ref` of the message that this event answers. Absent if that message had none, and in announcements."""
    roomId: RoomAddress
    seq: Seq
    """Sequence number of the event in the log of the room."""
    epoch: Epoch
    """Epoch of the room's log."""
    ts: UnixMillis
    """Time of the event."""
    duplicate: bool
    """True if the `clientEventId` was used before. No new event was sent; `seq` names the earlier one."""


class TurnQueue(TypedDict):
    """The queued turns of a session."""

    items: list[QueuedTurn]
    """At most `queuedTurns` turns, in the order in which they will run."""
    pause: NotRequired[SessionPause]
    """Absent unless the session is paused."""


class TurnReceipt(TypedDict):
    """Result of running a turn."""

    turnId: TurnId
    """The accepted turn. An earlier one if `duplicate` is true."""
    duplicate: NotRequired[bool]
    """True if `clientTurnId` was used before. Nothing was started; `turnId` is the earlier turn."""
    queued: NotRequired[bool]
    """True if the turn is queued behind other turns, or behind a change such as a commit."""
    position: NotRequired[int]
    """Position in the turn queue, starting at 1. The running turn is not counted. Absent if the turn is not queued."""


class TurnReference(TypedDict):
    """Result of stopping, guiding or rewinding a turn."""

    turnId: TurnId
    """The turn that was stopped, guided or rewound."""


class TurnRequest(TypedDict):
    """Request body for running a turn to its end. Without `sessionId`, the fields of `NewSession` describe a new session."""

    text: Prompt
    """Text of the prompt."""
    sessionId: NotRequired[SessionId]
    """Session to continue. Excludes the fields of a new session."""
    agentType: NotRequired[AgentType]
    """Agent type of the new session. By default that of the project, or else the gateway's default agent."""
    name: NotRequired[SessionName]
    """Display name of the new session. By default the first line of the prompt."""
    visibility: NotRequired[SessionVisibility]
    """Audience of the session. By default the tenant's setting `sessions.defaultVisibility`, or else `tenant`."""
    projectId: NotRequired[ProjectId]
    """Project that the session belongs to."""
    repository: NotRequired[Optional[RepositoryReference]]
    """Short form of `source` for a repository at GitHub. By default the session has the repository of its project; null for none."""
    source: NotRequired[SourceReference]
    """Registered repository of which the session gets its own clone and branch. Excludes `repository`, and replaces that of the project."""
    branchHint: NotRequired[SessionName]
    """Words for the name of the session's branch in place of `name`, such as the first ones of its task."""
    settings: NotRequired[SettingValues]
    """Mode, model and other options of the agent. Each takes precedence over the default of the project, and that over the default of the
    agent catalogue. If the agent does not offer a value, turns fail with `AGENT_FAILED`, and the message names the values on offer.
    """
    metadata: NotRequired[dict[str, Any]]
    """Custom data of the client. The gateway only stores it."""
    instructions: NotRequired[SessionInstructions]
    """Standing instructions for the agent, in addition to its own. They apply to every turn, and cannot be changed later.

    Members who can read the session can see them, and forks and exports keep them. Language models and agents on Podium receive them as a
    system message, and ACP agents with their first prompt. The demo agents ignore them.
    """
    mcpServers: NotRequired[dict[str, McpServerConfig]]
    """MCP servers of the session by `McpServerName`, in addition to those of its agent. Requires the permission `session:write`. Fails with
    `INVALID_MESSAGE` if the agent cannot use one of them.
    """
    mcpServerNames: NotRequired[list[McpServerName]]
    """Names of the tenant's MCP servers that the session has, in addition to `mcpServers`. Requires the permission `session:write`. Fails
    with `INVALID_MESSAGE` if one of them does not exist, or if the agent cannot use it.
    """
    whenBusy: NotRequired[Literal["reject", "queue", "interrupt"]]
    """Behaviour if another turn is running or queued: fail with `TURN_IN_PROGRESS`, queue the turn, or stop the running turn and
    run this one next.
    """
    attachments: NotRequired[list[Attachment]]
    """Files sent with the text."""
    outputSchema: NotRequired[dict[str, Any]]
    """JSON Schema that the agent's answer must match: draft 2020-12, or draft-07 if `$schema` names it. It is appended to the prompt.
    `$ref` can only point into the schema itself. A schema that is invalid, or takes longer than `schemaCheckTime` to compile, fails with
    `INVALID_MESSAGE`. So does one with a misspelt constraint, or with unknown keywords and no constraint but `type`, such as an object of
    Zod. Keywords that begin with `x-`, or have a text of at least 1,000 characters, are annotations.
    """
    maxCorrections: NotRequired[int]
    """Maximum number of further turns that ask the agent to correct an answer which does not match `outputSchema`."""
    permissions: NotRequired[Literal["reject", "allow", "ask"]]
    """Policy for the agent's permission requests.
    - `reject`: rejects each request.
    - `allow`: allows each request once. A request that can only be allowed permanently is rejected.
    - `ask`: leaves the request open, so that a person or another client can answer it.
    """
    questions: NotRequired[Literal["dismiss", "ask"]]
    """Policy for the agent's questions: dismiss each one, or leave it open for a person or another client."""
    timeLimitMs: NotRequired[int]
    """Time after which the turn is stopped, in milliseconds. It includes the time in the queue and all corrections."""


class UnarchiveSession(TypedDict):
    """Unarchives a session. Has no effect if the session is not archived."""

    type: Literal["unarchive_session"]
    ref: NotRequired[Ref]
    """Correlation ID. The reply or error echoes it."""
    sessionId: SessionId
    idempotencyKey: NotRequired[str]
    """Unique key chosen by the client. A message that repeats a successful one with its key within `idempotencyTime` gets the same reply,
    and has no further effect. Fails with `CONFLICT` if the key was used for a different message, and with `OUTCOME_UNKNOWN` if the
    gateway failed while it handled the first one. Requires `idempotencyKeys` in `welcome`. The SDKs set it for you.
    """


class UnwatchSessions(TypedDict):
    """Ends the subscription of `watch_sessions`. Has no effect if there is none."""

    type: Literal["unwatch_sessions"]
    ref: NotRequired[Ref]
    """Correlation ID. The reply or error echoes it."""


class Upload(TypedDict):
    """Result of an upload: the file and, if the request had several, the others in `items`."""

    id: FileId
    name: str
    """File name, without folders and control characters."""
    mimeType: str
    """Media type, for example `image/png`. Determined from the content, otherwise as declared by the client."""
    size: Count
    """Size in bytes."""
    hash: ContentHash
    createdBy: UserId
    """User who uploaded the file."""
    createdAt: Instant
    """Time of the upload."""
    expiresAt: NotRequired[Instant]
    """Time at which the file is deleted or, if it is deleted already, removed permanently. Absent if it stays until somebody deletes it."""
    deletedAt: NotRequired[Instant]
    """Time at which the file was deleted. Present only in the list of deleted files."""
    items: list[UploadedFile]
    """All files of the request, in order."""


class UploadedFilePage(TypedDict):
    """A page of the tenant's uploaded files, newest first."""

    items: list[UploadedFile]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


UsageGroup: TypeAlias = Literal[
    "day",
    "session",
    "user",
    "project",
    "agent",
    "model",
]
"""Dimension by which usage is summed up."""


class UsageItem(TypedDict):
    """Usage of all turns in a group.

    The key proxy and model agents count tokens by these rules:

    - A complete response counts as reported. Anthropic's compactions, advisors and attempts before a fallback are added, each at the price
    of its model.
    - An HTTP error counts nothing. A failure inside a stream, before any output, counts only the tokens that it reports.
    - A request that Anthropic declines before any output counts nothing in the categories `cyber`, `cryptanalysis` and `general_harms`, or
    without a category. Otherwise it counts as reported.
    - A response that is stopped, is cut off, fails after output has begun or has no usage counts as reported, plus an estimate of the rest
    at 4 bytes a token.

    Without the key proxy, these figures are inexact:

    - An agent reports its cost as a total for the session, and a turn costs the increase. If a restarted agent counts from zero and its
    first report exceeds the stored total, that turn is undercharged.
    - For a sub-agent of Codex, output counts as input, and the previous request as cached.
    - Claude Code reports the tokens of its sub-agents only by model. Prices include them, except in the first turn after it has reopened a
    session.
    """

    key: str
    """Value that the turns have in common: a day in UTC, the ID of a session, user or project, an agent type, or the name of a model.
    Empty for turns without a project, of an unknown model, or that an agent started by itself.
    """
    name: NotRequired[str]
    """Current name of the session, or address of the user. Absent if there is none."""
    turns: Count
    """Number of turns that ended, without those that were stopped or failed before they used anything. By model, a turn counts for each model that it used."""
    inputTokens: Count
    """Input tokens, including cached ones."""
    cachedInputTokens: Count
    """Number of the input tokens that were read from a cache."""
    cacheWriteTokens: NotRequired[Count]
    """Number of the input tokens that were written to a cache. Absent if it is 0."""
    outputTokens: Count
    """Output tokens."""
    credits: Decimal
    """Credits that the turns were charged."""
    unchargedCredits: NotRequired[Decimal]
    """Price of the turns that were not charged because the tenant was never granted credits. Absent if it is 0."""


class UsagePage(TypedDict):
    """A page of usage: days in their order, everything else by credits, charged or not, then by tokens, the most first."""

    items: list[UsageItem]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""
    limits: NotRequired[SpendingLimits]
    """Limits of the caller as a member. Only their own usage has them, and only if there are any."""


class UserName(TypedDict):
    """The name under which a user is shown."""

    userId: UserId
    name: NotRequired[str]
    """Name of the user's account at the gateway, up to 200 characters, or else their email address. Callers without `member:read` get only the part of another
    user's address before the `@`. Absent if neither is known, or if the user has never been a member of the tenant.
    """


class WatchSessions(TypedDict):
    """Subscribes the connection to the activity of all sessions of the tenant, without joining them. After the reply, the current state
    follows, with one `session_activity` for each session: first those that wait for an answer, then the others whose turn is running,
    queued, or was interrupted by the end of the gateway, or that have work in the background or a pause, then the most recently updated
    ones. `activity_synced` ends it, and live changes follow. No change is lost in between.

    Send the message again after a reconnect, or at any time, to receive the current state again. New, renamed, archived and deleted
    sessions are reported to every connection of the tenant, as `session_created`, `session_updated`, `session_archived`,
    `session_unarchived` and `session_deleted`.
    """

    type: Literal["watch_sessions"]
    ref: NotRequired[Ref]
    """Correlation ID. The reply or error echoes it."""
    recent: NotRequired[int]
    """Number of most recently updated sessions to report at first, in addition to those at work. Archived ones are omitted.
    Unless it is 0, up to 200 sessions with an open landing follow. `list_sessions` returns older ones.
    """


WebhookId: TypeAlias = str
"""ID of a webhook, assigned by the gateway."""


class Webhook(TypedDict):
    """An endpoint that receives entries of the tenant's journal."""

    id: WebhookId
    url: WebhookUrl
    types: EntryTypePrefixes
    description: NotRequired[WebhookDescription]
    enabled: bool
    """Whether the endpoint receives new entries."""
    disabledReason: NotRequired[Literal["gone", "failing"]]
    """Reason for which the gateway has disabled the webhook: the endpoint has answered with status 410 (`gone`), or has failed for three days
    (`failing`). Absent unless the gateway has done so.
    """
    failingSince: NotRequired[Instant]
    """Time of the first failure after the last success. Absent if the endpoint works."""
    previousSecretExpiresAt: NotRequired[Instant]
    """Time until which deliveries are also signed with the secret before the last rotation. Absent if there is none."""
    createdBy: UserId
    """User who created the webhook or got it from a removed member, and is notified if it is disabled."""
    createdAt: Instant
    """Creation time."""


class WebhookAttempt(TypedDict):
    """An attempt to send a delivery."""

    at: Instant
    """Time at which the attempt began."""
    durationMs: Count
    """Duration until the endpoint answered or the attempt failed, in milliseconds."""
    status: NotRequired[int]
    """HTTP status of the answer. Absent if there was none."""
    error: NotRequired[ErrorMessage]
    """Cause of the failure. Absent if the attempt succeeded."""
    response: NotRequired[str]
    """First part of the body of the response. Absent if it was empty."""


WebhookDeliveryId: TypeAlias = str
"""ID of a delivery, assigned by the gateway."""

WebhookDeliveryState: TypeAlias = Literal[
    "pending",
    "succeeded",
    "failed",
    "cancelled",
]
"""State of a delivery."""


class WebhookDelivery(TypedDict):
    """An entry that is sent, or was sent, to the endpoint of a webhook."""

    id: WebhookDeliveryId
    entryId: Uuid
    """ID of the entry, which is the `webhook-id` of all attempts."""
    type: str
    """Type of the entry."""
    subject: str
    """Subject of the entry. Deliveries with the same subject are sent in the order of the journal."""
    state: WebhookDeliveryState
    attempts: list[WebhookAttempt]
    """Attempts, oldest first; at most the last 20."""
    nextAttemptAt: NotRequired[Instant]
    """Earliest time of the next attempt. Absent unless an attempt of a pending delivery has failed."""
    createdAt: Instant
    """Time at which the delivery was planned."""


class WebhookDeliveryPage(TypedDict):
    """A page of deliveries, newest first."""

    items: list[WebhookDelivery]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


class WebhookPage(TypedDict):
    """A page of webhooks, newest first."""

    items: list[Webhook]
    """Items of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""


class WebhookPatch(TypedDict):
    """Request body for changing a webhook. Omitted fields stay unchanged."""

    url: NotRequired[WebhookUrl]
    types: NotRequired[EntryTypePrefixes]
    description: NotRequired[Optional[WebhookDescription]]
    """New description; null to remove it."""
    enabled: NotRequired[bool]
    """Whether the endpoint receives new entries. Entries that are written while it is disabled are not sent later."""


class WebhookWithSecret(TypedDict):
    """A webhook with its secret, which the gateway returns only this once."""

    id: WebhookId
    url: WebhookUrl
    types: EntryTypePrefixes
    description: NotRequired[WebhookDescription]
    enabled: bool
    """Whether the endpoint receives new entries."""
    disabledReason: NotRequired[Literal["gone", "failing"]]
    """Reason for which the gateway has disabled the webhook: the endpoint has answered with status 410 (`gone`), or has failed for three days
    (`failing`). Absent unless the gateway has done so.
    """
    failingSince: NotRequired[Instant]
    """Time of the first failure after the last success. Absent if the endpoint works."""
    previousSecretExpiresAt: NotRequired[Instant]
    """Time until which deliveries are also signed with the secret before the last rotation. Absent if there is none."""
    createdBy: UserId
    """User who created the webhook or got it from a removed member, and is notified if it is disabled."""
    createdAt: Instant
    """Creation time."""
    secret: str
    """Secret by which the endpoint verifies the signatures of Standard Webhooks. Begins with `whsec_`."""


class Welcome(TypedDict):
    """Sent first on every connection. Announces the protocol version and whether authentication is required."""

    type: Literal["welcome"]
    protocolVersion: int
    """Protocol version used on this connection."""
    supportedVersions: list[int]
    """All protocol versions that the server supports."""
    requiresAuth: bool
    """True if the client must send `authenticate` first; false if the upgrade request has already authenticated it."""
    idempotencyKeys: NotRequired[bool]
    """True if the server supports the `idempotencyKey` of messages. Other servers ignore it, and would handle a repeated message twice."""
    server: ServerInfo


class WithdrawTurn(TypedDict):
    """Withdraws a queued turn, and releases the credits reserved for it. The agent never receives it. Once the turns before it have ended,
    `turn_started` and `turn_stopped` with `withdrawn: true` close it in the log. Fails with `TURN_NOT_QUEUED` and changes nothing if the
    turn has started in the meantime; `stop_turn` stops it then.
    """

    type: Literal["withdraw_turn"]
    ref: NotRequired[Ref]
    """Correlation ID. The reply or error echoes it."""
    sessionId: SessionId
    idempotencyKey: NotRequired[str]
    """Unique key chosen by the client. A message that repeats a successful one with its key within `idempotencyTime` gets the same reply,
    and has no further effect. Fails with `CONFLICT` if the key was used for a different message, and with `OUTCOME_UNKNOWN` if the
    gateway failed while it handled the first one. Requires `idempotencyKeys` in `welcome`. The SDKs set it for you.
    """
    turnId: TurnId
    """The queued turn."""


class WriteProcess(TypedDict):
    """Sends keys or pasted text to the terminal of a process. The input is not stored. Fails with `INVALID_STATE` if the process has exited,
    or has left more than `processInputBytes` unread. Counts towards `processInputsPerWindow` instead of `messagesPerWindow`.
    """

    type: Literal["write_process"]
    ref: NotRequired[Ref]
    """Correlation ID. The reply or error echoes it."""
    sessionId: SessionId
    processId: ProcessId
    data: str
    """The input, with the escape sequences of xterm. Enter is a carriage return."""
