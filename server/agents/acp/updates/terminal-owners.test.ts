import { expect, test } from "vitest";
import { RecordingOutput } from "../../testing/recording-output.ts";
import { type PossibleOwner, TerminalOwners } from "./terminal-owners.ts";

const print = (terminalId: string, data: string) => ({ type: "terminal.stream", terminalId, stream: "stdout", data }) as const;

function owners(open: PossibleOwner[], earlier = new Set<string>()) {
  const output = new RecordingOutput();
  return { output, terminals: new TerminalOwners({ output, candidates: () => open, earlier }) };
}

test("output waits in order until the agent reports the tool call, and names it from the first byte", () => {
  const { output, terminals } = owners([]);
  terminals.emit(print("t", "one"));
  terminals.emit(print("t", "two"));
  expect(output.recorded).toEqual([]);
  terminals.assign("t", "call");
  terminals.emit({ type: "terminal.complete", terminalId: "t", exitCode: 0 });
  expect(output.recorded).toEqual([
    { ...print("t", "one"), toolCallId: "call" },
    { ...print("t", "two"), toolCallId: "call" },
    { type: "terminal.complete", terminalId: "t", exitCode: 0, toolCallId: "call" },
  ]);
});

test("output does not wait if the input of one tool call contains the command", () => {
  const { output, terminals } = owners([
    { toolCallId: "read", input: { path: "a" } },
    { toolCallId: "run", input: { command: 'echo "hi"' } },
  ]);
  terminals.started("t", ["sh", "-c", 'echo "hi"']);
  terminals.emit(print("t", "hi"));
  expect(output.recorded).toEqual([{ ...print("t", "hi"), toolCallId: "run" }]);
});

test("without a report, output is written after a while, for the only tool call that can have started the terminal", async () => {
  const open = [{ toolCallId: "only", input: {} }];
  const { output, terminals } = owners(open);
  terminals.emit(print("t", "a"));
  await output.until(() => output.recorded.length > 0);
  expect(output.recorded).toEqual([{ ...print("t", "a"), toolCallId: "only" }]);
  open.push({ toolCallId: "other", input: {} });
  terminals.emit(print("u", "b"));
  terminals.settle();
  expect(output.recorded.at(-1)).toEqual(print("u", "b"));
});

test("a terminal of an earlier turn belongs to no tool call of this turn", () => {
  const earlier = new Set<string>();
  const first = owners([], earlier);
  first.terminals.assign("t", "call");
  first.terminals.close();
  const second = owners([{ toolCallId: "call", input: {} }], earlier);
  second.terminals.emit(print("t", "later"));
  expect(second.output.recorded).toEqual([print("t", "later")]);
});
