import { HttpAgent } from "@ag-ui/client";
import { expect, test } from "vitest";
import { TestPage } from "../../features/ag-ui/testing/test-page.ts";
import { BOB, call, startPair } from "./testing/test-gateways.ts";

test("a tool call and an AG-UI run reach the owner of their session through another gateway", async () => {
  const { agents, owner, other, sessionId } = await startPair();
  const params = { name: "start_turn", arguments: { sessionId, text: "go" } };
  const started = await call(other, BOB, "POST", "mcp", { jsonrpc: "2.0", id: 1, method: "tools/call", params });
  expect(started.body).toMatchObject({ result: { isError: false } });
  const turn = await agents.next();
  turn.output.text("one ");
  const page = new HttpAgent({ url: `${other.url}/api/v1/sessions/${sessionId}/ag-ui`, headers: { authorization: `Bearer ${BOB}` } });
  const running = page.runAgent();
  await expect.poll(() => page.messages.at(-1)?.content).toBe("one ");
  turn.output.text("two");
  turn.complete();
  await running;
  expect(page.messages.map(({ content }) => content)).toEqual(["go", "one two"]);

  const pages = [owner, other].map(
    ({ url }) => new TestPage(new HttpAgent({ url: `${url}/api/v1/ag-ui?agentType=echo`, threadId: "t", headers: page.headers })),
  );
  await Promise.all(pages.map((one) => one.say("Hi", { forwardedProps: { whenBusy: "queue" } })));
  for (const one of pages) expect(await one.run(), "a thread has one session on all gateways").toHaveLength(4);
});
