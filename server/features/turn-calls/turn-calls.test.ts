import { expect, test } from "vitest";
import type { ProblemDetails, TurnRequest, TurnResult } from "../../../generated/gateway/types.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";
import type { TestGateway } from "../../test/fixtures/test-gateway.ts";

const token = "acme~ada";
const COUNT = { type: "object", properties: { count: { type: "integer" } }, required: ["count"] };

async function run(gateway: Pick<TestGateway, "request">, body: TurnRequest, headers: Record<string, string> = {}) {
  const response = await gateway.request("POST", "/api/v1/turns", { token, body, headers });
  return { httpStatus: response.status, ...((await response.json()) as Omit<ProblemDetails, "status"> & TurnResult) };
}

test("one request creates a session, and returns the last message, the usage and the changed files", async () => {
  const gateway = await useGateway({ withTokens: true });
  expect(await run(gateway, { agentType: "coding-agent", text: "Greet", permissions: "allow" })).toMatchObject({
    httpStatus: 200,
    status: "completed",
    text: "Done: `hello.mjs` greets world. Run it with `node hello.mjs`.",
    stopReason: "end_turn",
    usage: { inputTokens: expect.toSatisfy((count) => count > 0) },
    changedFiles: [{ path: "hello.mjs", change: "created" }],
    rejectedPermissions: [],
  });
});

test("the answer of a built-in agent is validated", async () => {
  const gateway = await useGateway({ withTokens: true });
  const result = await run(gateway, { agentType: "echo", text: 'Here: {"count": 3}', outputSchema: COUNT });
  expect(result).toMatchObject({ output: { count: 3 }, corrections: 0 });
});
