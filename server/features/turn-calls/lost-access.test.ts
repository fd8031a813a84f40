import { expect, test, vi } from "vitest";
import { ScriptedAgents } from "../../agents/testing/scripted-agents.ts";
import { outcomeOf, stub } from "../../core/request/testing/access-checks.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";
import { answer, callJobs, PERMISSION, run, token } from "./testing/run-turn.ts";
import { TurnCall } from "./turn-call.ts";
import { TurnsOperations } from "./turns-operations.ts";

test("a deleted API key ends a call and an AG-UI run with that cause, and its policy allows nothing more", async () => {
  const agents = new ScriptedAgents();
  const gateway = await useGateway({ withTokens: true, catalogue: agents.catalogue });
  const permissions = ["session:read", "session:write"];
  const created = await gateway.request("POST", "/api/v1/api-keys", { token, body: { name: "Script", permissions } });
  const { key, id } = (await created.json()) as { key: string; id: string };
  const sessionId = await (await gateway.connect(token)).createSession("scripted");
  const body = { sessionId, text: "Count", permissions: "allow" } as const;
  const headers = { "idempotency-key": "once" };
  const waiting = gateway.request("POST", "/api/v1/turns", { token: key, body, headers });
  const turn = await agents.next();
  const ids = { threadId: "t", runId: "r", messages: [] };
  const connect = (token: string) => gateway.request("POST", `/api/v1/sessions/${sessionId}/ag-ui/connect`, { token, body: ids });
  const stream = await connect(key);

  await gateway.request("DELETE", `/api/v1/api-keys/${id}`, { token });
  expect(await (await waiting).json()).toMatchObject({ status: 401, code: "AUTH_FAILED" });
  expect(await stream.text()).toMatch(/RUN_ERROR.*AUTH_FAILED/);
  await expect.poll(() => callJobs(gateway)).toMatchObject([{ state: "running" }]);
  const watcher = await connect(token);
  let isDecided = false;
  const decision = turn.output.requestPermission(PERMISSION).finally(() => (isDecided = true));
  expect(await watcher.text()).toContain('"interrupt"');
  await gateway.request("GET", `/api/v1/sessions/${sessionId}/events`, { token });
  expect(isDecided).toBe(false);

  const repeated = run(gateway, body, headers);
  expect(await decision).toMatchObject({ optionId: "yes" });
  answer(turn, "Three.");
  expect(await repeated).toMatchObject({ text: "Three." });
});

test("the new owner of a session returns no result to a caller who loses the session while waiting", async () => {
  const waitAs = (userId: string) => {
    const session = { record: { id: "session", createdBy: "ada", visibility: "tenant" } };
    vi.spyOn(TurnCall.prototype, "run").mockImplementation(async () => {
      session.record.visibility = "private";
      return stub({ text: "Secret" });
    });
    const define = vi.fn();
    new TurnsOperations(stub({ owners: { define } }));
    return outcomeOf(() => define.mock.lastCall?.[1](session, { stored: { userId } }));
  };
  expect([await waitAs("bob"), await waitAs("ada")]).toEqual([expect.stringMatching(/^SESSION_NOT_FOUND/), "passed"]);
});
