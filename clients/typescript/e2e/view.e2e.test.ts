import { expect, test } from "vitest";
import { shareGateway } from "../../testing/gateway-process.ts";
import type { DurableEvent } from "../src/index.ts";
import { testClient } from "../src/testing/test-client.ts";
import { advance, EMPTY_VIEW, prepend, type SessionView, type TurnItem, titleOf } from "../src/view/index.ts";

const gateway = shareGateway();

/** Runs a turn, and answers its requests with the first option or the defaults. Returns what a client sees that follows it. */
async function record(agentType: string, text: string): Promise<{ log: DurableEvent[]; live: SessionView; rejoined: SessionView }> {
  const client = testClient((await gateway()).url);
  await client.connect();
  const { session: created } = await client.createSession({ agentType });
  const session = await client.join(created.id, { afterSeq: 0 });
  const log: DurableEvent[] = [];
  let live = advance(EMPTY_VIEW, [session.snapshot]);
  await session.runTurn(text);
  for await (const event of session.events()) {
    if (event.type === "reset" || event.type === "queue") continue;
    log.push(event);
    live = advance(live, [event]);
    if (event.type === "permission_requested") void session.answer(event.requestId, { optionId: event.options[0]?.optionId ?? "" });
    if (event.type === "question_requested") void session.answer(event.requestId, { answers: { name: "Ada" } });
    if (event.type === "session_state" && event.status === "ready" && live.turns.length > 0 && live.activeTurn === null) break;
  }
  await session.leave();
  const { snapshot } = await client.join(created.id, { afterSeq: 0 });
  return { log, live, rejoined: advance(EMPTY_VIEW, [snapshot, ...log]) };
}

/** Describes an item in one line. */
function line(item: TurnItem): string {
  switch (item.type) {
    case "text":
      return `text: ${item.text}`;
    case "thought":
      return `thought: ${item.text}`;
    case "subagent":
      return `subagent: ${item.text}`;
    case "tool":
      return [item.status, item.kind, titleOf(item), ...item.terminals.map(({ text, exitCode }) => `${text.trim()} (${exitCode})`)].join(
        ", ",
      );
    case "terminal":
      return `terminal: ${item.terminal.text}`;
    case "request":
      return `${item.request?.type} answered by ${item.answer?.userId}`;
    case "note":
      return `note: ${item.event.type}`;
  }
}

test.each([
  { agentType: "echo", items: ["text: Hello there"] },
  {
    agentType: "coding-agent",
    items: [
      expect.stringMatching(/^thought: The task: "Hello there"\. .* I ask\.$/),
      "text: I write a small program for you. First I look at what is in the workspace.\n\n",
      "completed, read, List the workspace",
      "completed, edit, Write hello.mjs",
      "text: `hello.mjs` is written. Shall I run it?\n\n",
      "completed, execute, Run node hello.mjs, Hello, world! (0)",
      "permission_requested answered by dev-user-001",
      "text: It printed: Hello, world!\n\n",
      "question_requested answered by dev-user-001",
      "completed, edit, Write hello.mjs",
      "text: Done: `hello.mjs` greets Ada. Run it with `node hello.mjs`.",
    ],
  },
])("a turn of $agentType has the items that people see, live and replayed", async ({ agentType, items }) => {
  const { log, live, rejoined } = await record(agentType, "Hello there");
  expect(live.turns[0]?.items.map(line)).toEqual(items);
  expect(live).toMatchObject({
    status: "ready",
    requests: [],
    turns: [{ start: { text: "Hello there" }, end: { stopReason: "end_turn" } }],
  });
  expect(rejoined).toEqual(live);
  const half = log.length >> 1;
  expect(prepend(advance(EMPTY_VIEW, log.slice(half)), log.slice(0, half))).toEqual({ ...live, epoch: null });
});
