"""Turns that return an object, with a real gateway. The agent `echo` answers with the prompt."""

import json
import pickle
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from enum import Enum
from typing import Annotated, Any, Literal, Self, assert_type
from uuid import UUID

import pytest
from pydantic import BaseModel, ConfigDict, Field, HttpUrl, TypeAdapter, ValidationError, field_validator

from diminuendo import OutputRejectedError, RestClient, RestError, SyncRestClient

from .testing.processes import GatewayProcess


class City(BaseModel):
    name: str
    population: int = Field(gt=0)

    @field_validator("name")
    @classmethod
    def is_real(cls, name: str) -> str:
        if name == "Atlantis":
            raise ValueError("is a legend")
        return name


LYON = '{"name": "Lyon", "population": 520000}'


def test_a_model_is_returned_with_the_result_of_its_turn(rest: SyncRestClient) -> None:
    parsed = rest.turns.run_as(City, agent_type="echo", text=LYON, name="Cities")
    assert assert_type(parsed.output, City) == City(name="Lyon", population=520000)
    assert rest.sessions.read(session_id=parsed.result["sessionId"]).value["name"] == "Cities"
    assert pickle.loads(pickle.dumps(parsed)) == parsed


async def test_the_asynchronous_client_returns_it_too(gateway: GatewayProcess) -> None:
    async with RestClient(gateway.url) as rest:
        parsed = await rest.turns.run_as(City, agent_type="echo", text=LYON)
    assert assert_type(parsed.output, City) == City(name="Lyon", population=520000)


def test_a_json_schema_returns_plain_values(rest: SyncRestClient) -> None:
    result = rest.turns.run(agent_type="echo", text=LYON, output_schema={"type": "object", "required": ["name"]})
    assert result["output"] == json.loads(LYON)


@dataclass
class Point:
    x: int

    @classmethod
    def model_json_schema(cls) -> dict[str, Any]:
        return {"type": "object", "properties": {"x": {"type": "integer"}}, "required": ["x"]}

    @classmethod
    def model_validate_json(cls, text: str) -> Self:
        return cls(json.loads(text)["x"])


def test_adapters_and_classes_of_your_own_work_like_models(rest: SyncRestClient) -> None:
    assert assert_type(rest.turns.run_as(Point, agent_type="echo", text='{"x": 1}').output, Point) == Point(1)
    points = rest.turns.run_as(TypeAdapter(list[Point]), agent_type="echo", text='[{"x": 2}]').output
    assert assert_type(points, list[Point]) == [Point(2)]


class Colour(Enum):
    RED = "red"


class Cat(BaseModel):
    kind: Literal["cat"]


class Dog(BaseModel):
    kind: Literal["dog"]


class Rich(BaseModel):
    model_config = ConfigDict(strict=True, extra="forbid")
    day: date = Field(alias="onDay")
    id: UUID
    url: HttpUrl
    price: Decimal
    colour: Colour = Field(description="A reference with a sibling.")
    pair: tuple[int, str]
    code: str = Field(pattern=r"^\w+\-\d+$")
    pet: Annotated[Cat | Dog, Field(discriminator="kind")]
    parts: list[Rich] = []
    note: str | None = None


def test_the_gateway_accepts_the_schemas_that_pydantic_writes(rest: SyncRestClient) -> None:
    part = {
        "onDay": "2026-02-28",
        "id": "00000000-0000-4000-8000-000000000000",
        "url": "https://example.com/",
        "price": "1.50",
        "colour": "red",
        "pair": [1, "é"],
        "code": "a-1",
        "pet": {"kind": "dog"},
    }
    text = json.dumps({**part, "parts": [part]})
    assert rest.turns.run_as(Rich, agent_type="echo", text=text).output == Rich.model_validate_json(text)


def test_an_answer_that_does_not_match_the_schema_fails(rest: SyncRestClient) -> None:
    with pytest.raises(RestError, match="OUTPUT_INVALID"):
        rest.turns.run_as(City, agent_type="echo", text='{"name": "Lyon", "population": 0}', max_corrections=0)


def test_an_answer_that_only_the_class_rejects_fails_with_the_result(rest: SyncRestClient) -> None:
    with pytest.raises(OutputRejectedError, match="is a legend") as raised:
        rest.turns.run_as(City, agent_type="echo", text='{"name": "Atlantis", "population": 1}')
    assert isinstance(raised.value.__cause__, ValidationError)
    assert raised.value.result["output"] == {"name": "Atlantis", "population": 1}


@pytest.mark.parametrize("wrong", [int, {"type": "object"}, None])
def test_another_output_type_is_rejected_before_a_session_is_created(rest: SyncRestClient, wrong: Any) -> None:
    with pytest.raises(TypeError, match="TypeAdapter"):
        rest.turns.run_as(wrong, agent_type="echo", text="1", name="Never created")
    assert rest.sessions.list(query="Never created")["items"] == []
