import assert from "node:assert/strict";
import { setTimeout as delay } from "node:timers/promises";
import { GatewayError, type McpServerConfig } from "../../../clients/typescript/src/index.ts";
import { REVEAL_PROGRAM, revealed, serveReveal } from "../../../server/agents/mcp/testing/reveal-server.ts";
import type { Rig } from "../rig/rig.ts";
import { type ScriptedSession, wasSent } from "../rig/scripted-session.ts";
import type { Checks } from "./check.ts";

/** Lifetime of the access tokens of the server with OAuth. */
const TOKEN_SECONDS = 4;

/** A server that starts as slowly as one that `npx` runs. */
const SLOW_PROGRAM = { ...REVEAL_PROGRAM, env: { ...REVEAL_PROGRAM.env, START_MS: "5000" } };

/** Checks of MCP servers. The result of each server has its name. */
export const MCP_CHECKS: Checks = {
  async "uses MCP servers over stdio, HTTP and, if it has that, SSE"(session, rig) {
    const { http, sse, close } = await serveReveal();
    try {
      await add(session, rig, "stdio", SLOW_PROGRAM);
      await add(session, rig, "http", http);
      const hasSse = await add(session, rig, "sse", sse).then(
        () => true,
        (error: unknown) => (error instanceof GatewayError && error.code === "INVALID_MESSAGE" ? false : Promise.reject(error)),
      );
      await assertCalls(session, hasSse ? ["stdio", "http", "sse"] : ["stdio", "http"]);
    } finally {
      close();
    }
  },

  async "gets a new MCP server during a session, and names one that fails"(session, rig) {
    await session.run();
    await add(session, rig, "stdio", SLOW_PROGRAM);
    await add(session, rig, "broken", { command: "no-such-program" });
    const { events } = await assertCalls(session, ["stdio"]);
    assert.deepEqual(
      events.flatMap((event) => (event.type === "mcp_server.failed" ? event.name : [])),
      ["broken"],
    );
  },

  async "uses an MCP server with OAuth after its token has expired and the gateway was killed"(_, rig) {
    const { HostedServer } = await import("../../../server/agents/mcp/testing/hosted-server.ts");
    const hosted = await HostedServer.start({ tokenSeconds: TOKEN_SECONDS });
    const name = "hosted";
    try {
      await rig.rest.mcpServers.write({ name, body: { url: hosted.url, oauth: {} } });
      const { body } = await rig.rest.mcpConnections.authorize({ name });
      await rig.rest.mcpConnections.complete({ name, body: await hosted.signIn(body.url) });
      const session = await rig.createSession(rig.agent, [name]);
      await session.run();
      const { refreshes } = hosted;
      await Promise.all([rig.restart("SIGKILL"), delay((TOKEN_SECONDS + 1) * 1000)]);
      const turn = await assertCalls(session, [name]);
      assert(!turn.events.some(({ type }) => type === "context.restored"), "The agent was restarted.");
      assert(hosted.refreshes > refreshes && hosted.revocations === 0, "The token was not renewed, or its grant was revoked.");
      assert(![...hosted.tokens].some((token) => wasSent(turn, token)), "The model received a token.");
    } finally {
      hosted.close();
    }
  },
};

function add({ id: sessionId }: ScriptedSession, { rest }: Rig, name: string, body: McpServerConfig): Promise<unknown> {
  return rest.sessionMcpServers.write({ sessionId, name, body });
}

/** Runs a turn that calls the tool of each server, and asserts that the model receives the results. */
async function assertCalls(session: ScriptedSession, servers: readonly string[]) {
  const turn = await session.run(servers.map((mcpServer) => ({ mcpServer })));
  for (const server of servers) assert(wasSent(turn, revealed(server)), `The model did not receive the result over ${server}.`);
  return turn;
}
