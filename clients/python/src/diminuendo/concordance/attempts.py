"""Retries of calls."""

import asyncio
import random
import time
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from typing import Literal

from .._generated.concordance.error_codes import ERROR_CODES
from .._retry_policy import RetryPolicy
from .errors import AnswerLostError, ConcordanceConnectionError, ConcordanceError, OutcomeUnknownError
from .nodes import Destination, Nodes

type CallRetryPolicy = RetryPolicy | Literal["forced"]
"""Whether to repeat a call whose response was lost. `forced`: the caller accepts that it may take effect twice."""

MIN_PAUSE = 0.025
MAX_PAUSE = 0.5
"""Minimum and maximum delay between attempts, in seconds."""
GROWTH = 1.15
"""Growth factor of the delay. It is small because a new leader is usually elected within a few hundred ms."""
JITTER = 0.25
"""Maximum random reduction of a delay, as a fraction. It prevents clients from retrying all at once."""
HOPS = 3
"""Number of immediate redirects between nodes. Further ones are delayed."""
ATTEMPT_TIMEOUT = 3.0
"""Time limit for one attempt of a repeatable call, in seconds."""


def pause(failures: int, chance: float) -> float:
    """Returns the delay before the next attempt, in seconds. Pure."""
    return float(min(MAX_PAUSE, MIN_PAUSE * GROWTH ** min(failures, 64)) * (1 - JITTER * chance))


@dataclass(frozen=True)
class Plan:
    """Routing and retry options of a call."""

    name: str
    goes_to_leader: bool
    retry_policy: CallRetryPolicy
    timeout: float
    """Time limit for the call including all attempts, in seconds."""
    answer_time: float = 0.0
    """Additional time for a call that asks the cluster to wait, in seconds."""


async def make_call[T](nodes: Nodes, plan: Plan, attempt: Callable[[Destination, float], Awaitable[T]]) -> T:
    """Makes a call, and repeats it, also on other nodes, where that is safe. `attempt` sends it to a node with a time limit. It
    raises ConcordanceError, AnswerLostError, or ConcordanceConnectionError if the call was not sent.
    """
    deadline = time.monotonic() + plan.timeout + plan.answer_time
    failures = 0
    hops = 0
    is_uncertain = False
    while True:
        destination = nodes.destination(plan.goes_to_leader)
        left = deadline - time.monotonic()
        time_limit = left if plan.retry_policy == "never" else min(left, ATTEMPT_TIMEOUT + plan.answer_time)
        is_at_once = False
        problem: Exception
        try:
            result = await attempt(destination, time_limit)
        except AnswerLostError as error:
            problem = error
            nodes.failed(destination.address, error)
            if plan.retry_policy == "never":
                raise OutcomeUnknownError(plan.name, error) from error
            is_uncertain = is_uncertain or plan.retry_policy != "idempotent"
        except ConcordanceConnectionError as error:
            problem = error
            nodes.failed(destination.address, error)
        except ConcordanceError as error:
            problem = error
            nodes.handle_error(destination.address, error, goes_to_leader=plan.goes_to_leader)
            if ERROR_CODES[error.code].outcome_unknown:
                if plan.retry_policy == "never":
                    raise OutcomeUnknownError(plan.name, error) from error
                is_uncertain = is_uncertain or plan.retry_policy != "idempotent"
            elif not _is_passing(error):
                if is_uncertain:
                    raise OutcomeUnknownError(plan.name, error) from error
                raise
            elif error.code == "NOT_LEADER" and nodes.leader is not None and hops < HOPS:
                hops += 1
                is_at_once = True
        else:
            nodes.answered(destination.address, plan.goes_to_leader and not destination.is_forwarding)
            return result
        delay = 0.0 if is_at_once else pause(failures, random.random())
        failures += 1
        if time.monotonic() + delay >= deadline:
            raise _expired(plan, is_uncertain, problem) from problem
        await asyncio.sleep(delay)


def _is_passing(error: ConcordanceError) -> bool:
    """Whether an error means that the call had no effect and may succeed soon, possibly on another node."""
    # The node has already waited for the transfer.
    return error.retryable and error.code != "TRANSFER_FAILED"


def _expired(plan: Plan, is_uncertain: bool, problem: Exception) -> Exception:
    if is_uncertain:
        return OutcomeUnknownError(plan.name, problem)
    if isinstance(problem, ConcordanceError):
        return problem
    return ConcordanceConnectionError(f"No node could be reached within {plan.timeout:g} s: {problem}")
