"""Classes that describe and parse the output of a turn. They are recognized by their methods, so the SDK does not depend on Pydantic."""

import json
import uuid
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any, Protocol

from ._generated.gateway.types import TurnResult
from .errors import DiminuendoError


class OutputModel[Output](Protocol):
    """A class with the methods of a Pydantic model."""

    def model_json_schema(self) -> Mapping[str, Any]: ...

    def model_validate_json(self, text: str, /) -> Output: ...


class OutputAdapter[Output](Protocol):
    """An object with the methods of Pydantic's `TypeAdapter`, which describes dataclasses, lists and other types."""

    def json_schema(self) -> Mapping[str, Any]: ...

    def validate_json(self, text: str, /) -> Output: ...


type OutputType[Output] = OutputModel[Output] | OutputAdapter[Output]


@dataclass(frozen=True)
class Parsed[Output]:
    """The output of a turn as an object."""

    output: Output
    result: TurnResult
    """The whole result, with the session, the usage and the changed files."""


class OutputRejectedError(DiminuendoError):
    """The output of a turn matches the JSON Schema of its class, but the class rejected it, for example in a validator of its own.
    `__cause__` is the error of the class.
    """

    def __init__(self, message: str, result: TurnResult, idempotency_key: str | None = None) -> None:
        super().__init__(message)
        self.result = result
        self.session_id = result.get("sessionId")
        self.idempotency_key = idempotency_key


class OutputParser[Output]:
    """The schema of an output type, and its parser."""

    def __init__(self, output_type: OutputType[Output], idempotency_key: str | None = None) -> None:
        """Raises TypeError if `output_type` lacks the methods."""
        self.idempotency_key = str(uuid.uuid4()) if idempotency_key is None else idempotency_key
        self._parse: Callable[[str], Output]
        if hasattr(output_type, "model_json_schema") and hasattr(output_type, "model_validate_json"):
            self.schema: Mapping[str, Any] = output_type.model_json_schema()
            self._parse = output_type.model_validate_json
        elif hasattr(output_type, "json_schema") and hasattr(output_type, "validate_json"):
            self.schema = output_type.json_schema()
            self._parse = output_type.validate_json
        else:
            raise TypeError(
                "output_type must be a Pydantic 2 model, a TypeAdapter, or have their methods. "
                "Wrap other types in `pydantic.TypeAdapter`, and pass a JSON Schema as `output_schema` of `run`."
            )

    def parse(self, result: TurnResult) -> Parsed[Output]:
        """Raises OutputRejectedError if the output type rejects the output."""
        try:
            # As text, because strict models accept dates, tuples and enums only from JSON.
            return Parsed(self._parse(json.dumps(result["output"])), result)
        except Exception as error:
            raise OutputRejectedError(f"The output of the turn was rejected by its class: {error}", result, self.idempotency_key) from error
