import { expect, test } from "vitest";
import { RecordingOutput } from "../../testing/recording-output.ts";
import { Compactions } from "./compactions.ts";
import { EventMapper } from "./event-mapper.ts";
import { UsageMeter } from "./usage-meter.ts";

const text = (value: string) => ({ type: "text", text: value });
const state = (status: string, fields = {}) => ({ sessionUpdate: "compaction_update", compactionId: "c", status, ...fields });
const chunk = (value: string) => ({ sessionUpdate: "compaction_summary_chunk", compactionId: "c", content: text(value) });

test.each([
  ["a summary in chunks", [state("in_progress"), chunk("A"), state("_paused"), chunk("B"), state("completed")], { output: "AB" }],
  ["a replaced summary", [chunk("raw"), state("completed", { summary: [text("Clean")] })], { output: "Clean" }],
  ["a cleared summary", [chunk("raw"), state("completed", { summary: null })], { output: null }],
  ["only an end, twice", [state("completed"), state("completed")], { type: "tool_result", output: null }],
  ["a failure", [chunk("A"), state("failed", { error: "Too short" })], { type: "tool_error", message: "Too short" }],
  ["a cancellation", [state("in_progress"), state("cancelled")], { type: "tool_error", message: "The compaction was cancelled." }],
])("a compaction with %s is one tool call", (_, updates, end) => {
  const [compactions, output] = [new Compactions(), new RecordingOutput()];
  const mapper = new EventMapper({ root: "/ws", output, usage: new UsageMeter(), now: () => 0 });
  for (const update of updates) mapper.update(compactions.convert(update));
  expect(output.recorded).toMatchObject([{ type: "tool_call_start", title: "Compact the conversation" }, { type: "tool_call" }, end]);
});
