"""The official Python SDK of the Agent Client Protocol as a client of `/acp` over HTTP."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any, cast

import acp
import pytest
from acp.client.connection import ClientSideConnection
from acp.http.client import create_http_stream
from acp.schema import AllowedOutcome, PermissionOption, RequestPermissionResponse, TextContentBlock

from .testing.processes import GatewayProcess

TIMEOUT = 60


class Editor:
    """Collects the text of the agent, and allows what it asks for."""

    def __init__(self) -> None:
        self.text = ""
        self.permissions = 0

    async def session_update(self, session_id: str, update: Any, **kwargs: Any) -> None:
        if update.session_update == "agent_message_chunk":
            self.text += update.content.text

    async def request_permission(self, options: list[PermissionOption], **kwargs: Any) -> RequestPermissionResponse:
        self.permissions += 1
        allow = next(option for option in options if option.kind == "allow_once")
        return RequestPermissionResponse(outcome=AllowedOutcome(outcome="selected", option_id=allow.option_id))


@asynccontextmanager
async def connect(gateway: GatewayProcess) -> AsyncIterator[tuple[ClientSideConnection, Editor]]:
    editor = Editor()
    connection = acp.connect_to_agent(cast(acp.Client, editor), create_http_stream(f"{gateway.url}/acp"))
    try:
        async with asyncio.timeout(TIMEOUT):
            await connection.initialize(protocol_version=acp.PROTOCOL_VERSION)
            yield connection, editor
    finally:
        await connection.close()


async def test_a_session_is_loaded_resumed_and_deleted_on_later_connections(gateway: GatewayProcess) -> None:
    async with connect(gateway) as (agent, editor):
        session_id = (await agent.new_session(cwd="/project", agentType="echo")).session_id
        assert (await agent.prompt(session_id=session_id, prompt=[TextContentBlock(type="text", text="One two")])).stop_reason == "end_turn"
        assert editor.text == "One two"

    async with connect(gateway) as (agent, editor):
        await agent.load_session(cwd="/project", session_id=session_id)
        assert editor.text == "One two"
        await agent.prompt(session_id=session_id, prompt=[TextContentBlock(type="text", text="Three")])
        assert editor.text == "One twoThree"
        await agent.close_session(session_id=session_id)

    async with connect(gateway) as (agent, editor):
        await agent.resume_session(cwd="/project", session_id=session_id)
        await agent.prompt(session_id=session_id, prompt=[TextContentBlock(type="text", text="Four")])
        assert editor.text == "Four"
        await agent.delete_session(session_id=session_id)
        with pytest.raises(acp.RequestError):
            await agent.load_session(cwd="/project", session_id=session_id)


async def test_a_permission_request_is_answered(gateway: GatewayProcess) -> None:
    async with connect(gateway) as (agent, editor):
        session_id = (await agent.new_session(cwd="/project", agentType="coding-agent")).session_id
        assert (
            await agent.prompt(session_id=session_id, prompt=[TextContentBlock(type="text", text="Fix the bug")])
        ).stop_reason == "end_turn"
        assert editor.permissions > 0
