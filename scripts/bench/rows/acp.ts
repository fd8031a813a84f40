import { LIMITS } from "../../../generated/gateway/limits.ts";
import { LineSplitter } from "../../../packages/text-files/line-splitter.ts";
import { classifyLine } from "../../../server/agents/acp/program/rpc-message.ts";
import { EventMapper } from "../../../server/agents/acp/updates/event-mapper.ts";
import { UsageMeter } from "../../../server/agents/acp/updates/usage-meter.ts";
import type { AgentEvent } from "../../../server/agents/runtime/agent-runtime.ts";
import { isRecord } from "../../../server/core/util/objects.ts";
import { TurnWriter } from "../../../server/sessions/agent/output/turn-writer.ts";
import { report } from "../result.ts";
import { SAMPLE_UPDATES } from "../sample-updates.ts";

/*
 * Converts the updates of an ACP agent to events of the gateway, merged as in a session: once from parsed updates, once from the
 * bytes that the agent writes.
 */

const TURNS = 6_000;
const ROOT = "/workspace";

let events = 0;

/** Runs turns. `feed` passes the updates of a turn to the mapper. */
function play(turns: number, feed: (mapper: EventMapper) => void): void {
  for (let count = 0; count < turns; count++) {
    const turnId = `turn-${count}`;
    const writer = new TurnWriter({ turnId, append: () => events++, setTimer: () => () => undefined, now: () => 0 });
    const usage = new UsageMeter();
    usage.beginTurn();
    const output = {
      text: (text: string) => writer.text(text),
      thought: (text: string) => writer.thought(text),
      emit: (event: AgentEvent) => writer.emit(event),
    };
    const mapper = new EventMapper({ root: ROOT, output, usage, now: () => performance.now() });
    feed(mapper);
    mapper.endToolCalls("The turn ended.");
    writer.finish();
  }
}

function rateOf(feed: (mapper: EventMapper) => void): number {
  play(TURNS / 10, feed);
  const start = performance.now();
  play(TURNS, feed);
  return (TURNS * SAMPLE_UPDATES.length) / ((performance.now() - start) / 1000);
}

const lines = Buffer.from(
  SAMPLE_UPDATES.map(
    (update) => `${JSON.stringify({ jsonrpc: "2.0", method: "session/update", params: { sessionId: "s", update } })}\n`,
  ).join(""),
);

const fromUpdates = rateOf((mapper) => {
  for (const update of SAMPLE_UPDATES) mapper.update(update);
});
const fromBytes = rateOf((mapper) => {
  for (const line of new LineSplitter(LIMITS.agentLineBytes).push(lines)) {
    const message = classifyLine(line?.toString("utf8") ?? "");
    if (message.kind === "notification" && isRecord(message.params)) mapper.update(message.params["update"]);
  }
});
if (events === 0) throw new Error("The mapper produced no events.");

report({
  row: "ACP updates to events",
  figures: [
    {
      name: "mapped and coalesced",
      value: fromUpdates,
      unit: "updates/s",
      target: { at: "least", value: 500_000 },
      note: `turns of ${SAMPLE_UPDATES.length} updates: text, thoughts, a plan, tool calls with diffs and terminals, usage`,
    },
    { name: "from the bytes of the agent's output", value: fromBytes, unit: "updates/s" },
  ],
});
