import { expect, test } from "vitest";
import { AgentCatalogue } from "../../agents/catalogue.ts";
import { SHELL_AGENT } from "../../agents/sandbox/testing/shell-agent-entry.ts";
import { expectHotReload, NODE_MODULES, TestPreview } from "../../sessions/previews/testing/test-preview.ts";
import { startTestGateway } from "../fixtures/test-gateway.ts";

const SERVE = `setsid ${process.execPath} -e 'http.createServer((_, r) => r.end("of the agent")).listen(5173)' >/dev/null 2>&1 &`;

test("Vite reloads through a preview of a sandbox, and the same port of another session leads to the server of its agent", async () => {
  const catalogue = new AgentCatalogue({ shell: SHELL_AGENT });
  const gateway = await startTestGateway({ catalogue, env: { SANDBOX: "required", SANDBOX_READ: NODE_MODULES } });
  const client = await gateway.connect();
  const [sessionId, otherId] = [await client.createSession("shell"), await client.createSession("shell")];
  const { preview, socket } = await expectHotReload(gateway, sessionId, 5173);

  const other = await TestPreview.open(gateway, otherId, { port: 5173 });
  expect((await other.get("/")).status).toBe(502);
  await client.join(otherId);
  await client.runTurn(otherId, SERVE);
  expect((await client.next("ports.updated", (event) => event.sessionId === otherId)).ports).toEqual([5173]);
  expect((await other.get("/")).body).toBe("of the agent");
  expect((await preview.get("/", { origin: other.link.origin })).status).toBe(403);

  await client.request({ type: "archive_session", sessionId }, "session_archived");
  await socket.closed;
  expect((await preview.get("/")).body).toContain("archived");
});
