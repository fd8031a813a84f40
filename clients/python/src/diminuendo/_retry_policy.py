"""Retries of calls whose response was lost."""

from collections.abc import Mapping
from typing import Any, Literal

type RetryPolicy = Literal["idempotent", "conditional", "never"]
"""Whether to repeat a call after its response was lost:

- `idempotent`: yes, it has no side effects.
- `conditional`: yes, only one attempt can take effect. A failed repetition may be caused by the first attempt.
- `never`: no. Whether it took effect stays unknown.
"""


def retry_policy_of(safety: Literal["read", "cas", "blind"], params: Mapping[str, Any]) -> RetryPolicy:
    """Returns the retry policy of a call. Pure."""
    if safety == "read":
        return "idempotent"
    operations = params.get("operations", [params])
    return "conditional" if safety == "cas" and any(map(_takes_effect_once, operations)) else "never"


def _takes_effect_once(operation: Mapping[str, Any]) -> bool:
    """Whether a condition can hold for one attempt only. An entry never returns to an earlier version. But with `cas: 0`, "no entry
    exists" holds again once the entry is deleted or expires, and a repetition would create it again. A `check` does not change
    the entry that it checks.
    """
    cas = operation.get("cas")
    return operation.get("op") != "check" and cas is not None and cas > 0
