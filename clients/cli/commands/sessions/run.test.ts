import { once } from "node:events";
import { expect, test } from "vitest";
import { delta, type Received, type ScriptedConnection, ScriptedGateway, SESSION_ID, TURN_ID } from "../../../testing/scripted-gateway.ts";
import { CommandProcess } from "../../testing/command-process.ts";

const stopped = (seq: number) => ({ ...delta(seq), type: "turn_stopped", partialText: "", usage: { inputTokens: 1, outputTokens: 1 } });

/** A command whose turn the gateway has accepted. */
async function accepted(
  fields: object = {},
  options: string[] = [],
): Promise<{ command: CommandProcess; connection: ScriptedConnection; turn: Received }> {
  const gateway = await ScriptedGateway.start();
  const command = new CommandProcess(["run", "Hello", "--session", SESSION_ID, "--url", gateway.url, ...options]);
  const connection = await gateway.open();
  await connection.admit();
  const turn = await connection.next("run_turn");
  connection.ack(turn, { turnId: TURN_ID, ...fields });
  return { command, connection, turn };
}

function started(seq: number, { clientTurnId }: Received): object {
  return { ...delta(seq), type: "turn_started", userId: "u", clientTurnId };
}

test("a turn is stopped once nobody reads its output", async () => {
  const { command, connection, turn } = await accepted();
  connection.send(started(1, turn), delta(2));
  await once(command.child.stdout ?? expect.fail(), "data");
  command.child.stdout?.destroy();
  connection.send(delta(3));
  connection.ack(await connection.next("stop_turn"));
  connection.send(stopped(4));
  expect(await once(command.child, "exit")).toEqual([141, null]);
});

test.each([
  [{ type: "turn_complete", stopReason: "end_turn" }, 0],
  [{ type: "turn_complete", stopReason: "max_tokens" }, 5],
  [{ type: "turn_complete", stopReason: "end_turn", emptyReason: "No answer." }, 1],
  [{ type: "turn_stopped" }, 5],
])("a script learns from the exit code whether the agent has finished: %j", async (end, code) => {
  const { command, connection, turn } = await accepted();
  connection.send(started(1, turn), { ...stopped(2), finalText: "", ...end });
  expect(await command.result).toMatchObject({ code });
});

test("an empty line separates the texts around a tool call", async () => {
  const { command, connection, turn } = await accepted();
  const said = (seq: number, text: string) => ({ ...delta(seq), text });
  const tool = { ...delta(3), type: "tool_call_start", toolCallId: "t", toolName: "run" };
  connection.send(started(1, turn), said(2, "I look."), tool, said(4, "## Res"), said(5, "ult"), stopped(6));
  expect(await command.result).toMatchObject({ output: "I look.\n\n## Result\n" });
});

test("Ctrl-C withdraws a queued turn, and stops it if it has just started", async () => {
  const [queued, late] = await Promise.all([accepted({ queued: true, position: 1 }), accepted({ queued: true, position: 1 })]);
  for (const { command, connection } of [queued, late]) {
    await connection.roundTrip();
    command.child.kill("SIGINT");
  }
  const withdrawal = await queued.connection.next("withdraw_turn");
  expect(withdrawal).toMatchObject({ sessionId: SESSION_ID, turnId: TURN_ID });
  queued.connection.ack(withdrawal);
  expect(await queued.command.result).toEqual({ code: "SIGINT", output: "", errors: "" });

  late.connection.refuse(await late.connection.next("withdraw_turn"), "TURN_NOT_QUEUED");
  late.connection.ack(await late.connection.next("stop_turn"));
  late.connection.send(started(1, late.turn), stopped(2));
  expect(await late.command.result).toMatchObject({ code: "SIGINT" });
});

test("a script's log has the limit that fails a turn once", async () => {
  const { command, connection, turn } = await accepted();
  const limit = { type: "sandbox.limit_exceeded", resource: "memory", limit: 1, killed: "sandbox", setting: "S", message: "Too much." };
  const error = { type: "turn_error", code: "AGENT_FAILED", message: "Too much. The agent exited.", retryable: false };
  connection.send(started(1, turn), { ...delta(2), ...limit }, { ...delta(3), ...error });
  expect(await command.result).toMatchObject({ errors: "! Too much.\nThe agent exited. (AGENT_FAILED)\n" });
});

test("a script's log has a failed set-up command, with its output", async () => {
  const { command, connection, turn } = await accepted();
  const event = (seq: number, fields: object) => ({ sessionId: SESSION_ID, seq, ts: 1, processId: TURN_ID, ...fields });
  connection.send(
    started(1, turn),
    event(2, { type: "process.started", purpose: "setup", command: "make" }),
    event(3, { type: "process.output", data: "No rule.\n" }),
    event(4, { type: "process.exited", exitCode: 2 }),
    stopped(5),
  );
  expect(await command.result).toMatchObject({ errors: "Set-up:\nNo rule.\n  The command failed: exit code 2\n" });
});

test.each([
  [["files_unstored"], /^The latest changes to files are only on one disk/, true],
  [["files_unstored", "files_stored"], /^$/, undefined],
  [["files_lost"], /lost/, undefined],
])("a script learns of files that are on one disk, or lost: %j", async (types, errors, hasUnstoredFiles) => {
  const { command, connection, turn } = await accepted({}, ["--json"]);
  const reports = types.map((type, at) => ({ type, sessionId: SESSION_ID, seq: at + 2, ts: 1, afterSeq: 0 }));
  connection.send(started(1, turn), ...reports, stopped(types.length + 2));
  const result = await command.result;
  expect([result.errors, JSON.parse(result.output).hasUnstoredFiles]).toEqual([expect.stringMatching(errors), hasUnstoredFiles]);
});

const LIMIT = { reason: "usageLimit", limit: "5-hour limit", resetsAt: "2999-01-01T02:21:00.000Z" };
const limited = (seq: number, pause: object) => ({
  ...delta(seq),
  type: "turn_error",
  code: "AGENT_FAILED",
  message: "No.",
  retryable: true,
  pause,
});

test("a usage limit fails the command with the time of its reset", async () => {
  const { command, connection, turn } = await accepted();
  expect(turn).toMatchObject({ whenLimited: "fail" });
  connection.send(started(1, turn), limited(2, LIMIT));
  expect(await command.result).toMatchObject({
    code: 1,
    errors: expect.stringMatching(/5-hour limit is reached. It resets at .*\d:\d\d.\n--wait/),
  });
});

test("with --wait, the command ends with the turn that continues the work", async () => {
  const { command, connection, turn } = await accepted({}, ["--wait"]);
  const turnId = crypto.randomUUID();
  const later = [
    { ...delta(3), type: "turn_started", userId: "u" },
    { ...delta(4), text: "Done." },
    { ...stopped(5), type: "turn_complete", finalText: "Done.", stopReason: "end_turn" },
  ];
  connection.send(
    started(1, turn),
    limited(2, { ...LIMIT, resumesAt: LIMIT.resetsAt, turnId }),
    ...later.map((event) => ({ ...event, turnId })),
  );
  expect(await command.result).toMatchObject({ code: 0, output: "Done.\n", errors: expect.stringContaining("Continues at") });
});

test("a script learns once that its turn waits for a worker", async () => {
  const { command, connection, turn } = await accepted();
  const waiting = [2, 3].map((seq) => ({ ...delta(seq), type: "agent.starting", elapsedMs: seq, workerLabels: [] }));
  connection.send(started(1, turn), ...waiting, stopped(4));
  expect((await command.result).errors).toBe("  The turn is waiting for a worker.\n");
});
