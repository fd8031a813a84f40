import { expect, onTestFinished, test, vi } from "vitest";
import { readCommandLine } from "../../command-line.ts";
import { COMMANDS as SEARCH } from "./search.ts";
import { COMMANDS } from "./turns.ts";

const OPTIONS = [{ optionId: "yes", name: "Allow", kind: "allow_once" }];
const ASKS = { pendingCount: 1, pendingRequests: [{ type: "permission_requested", requestId: "r", title: "ls", options: OPTIONS }] };
const IDLE = { session: { id: "s" }, activeTurn: null, pendingCount: 0, pendingRequests: [], queuedTurns: 0 };

/** Runs a command. @param states activities of the session, one for each request */
async function run(name: string, words: string[], states: object[], last: object = {}) {
  const write = vi.spyOn(process.stderr, "write").mockReturnValue(true);
  onTestFinished(() => write.mockRestore());
  const command = COMMANDS.find((each) => each.name === `sessions ${name}`) ?? expect.fail();
  const activity = {
    list: () => states.splice(0, 1).map((state) => (state instanceof Error ? Promise.reject(state) : { ...IDLE, ...state })),
  };
  const sessions = {
    messages: async () => ({ body: { items: [{ role: "agent", text: "", stopReason: "end_turn", ...last }] } }),
    read: async () => ({ body: { changes: { files: 1, additions: 2, deletions: 0 } } }),
    answer: async (input: object) => input,
  };
  return command.run?.({ ...readCommandLine(command, ["s", ...words]), rest: { activity, sessions } } as never);
}

test.each([
  [0, [], {}],
  [1, [], { stopReason: "error" }],
  [1, [], { emptyReason: "No answer." }],
  [5, [], { stopReason: "stopped" }],
  [5, [], { stopReason: "max_tokens" }],
  [5, [{ pause: { reason: "signIn" }, queuedTurns: 1 }], {}],
  [6, [{ background: [{}] }, ASKS], {}],
])("wait exits with %i after %j and %j", async (code, states, last) => {
  expect((await run("wait", [], states, last))?.exitCode ?? 0).toBe(code);
});

test("wait does not succeed if the state is unknown", async () => {
  await expect(run("wait", [], [new Error("Unavailable")])).rejects.toThrow("Unavailable");
  await expect(run("wait", [], [], { role: "user" })).rejects.toThrow("no finished turn");
});

test("answer sends an option, or dismisses", async () => {
  expect((await run("answer", ["allow"], [ASKS]))?.json).toEqual({ requestId: "r", optionId: "yes" });
  expect((await run("answer", ["--dismiss"], [ASKS]))?.json).toEqual({ requestId: "r", dismissed: true });
});

test.each([
  [[], "ANSWER is missing"],
  [["2"], "Type a number"],
  [["1", "1"], "Unexpected argument"],
  [["1", "--dismiss"], "not both"],
  [["1", "--request=earlier"], "no such open request"],
])("answer rejects %j", async (words, message) => {
  await expect(run("answer", words, [ASKS])).rejects.toThrow(message);
});

function useTerminal(columns: number): void {
  const stdout = vi.spyOn(process, "stdout", "get").mockReturnValue({ isTTY: true, columns, hasColors: () => false } as never);
  onTestFinished(() => stdout.mockRestore());
}

test("wait renders the answer and counts the changes only on a terminal", async () => {
  const text = "It **suggests** this";
  expect((await run("wait", [], [], { text }))?.text).toBe(text);
  useTerminal(12);
  expect((await run("wait", [], [], { text }))?.text).toMatch(/^It suggests\nthis\n\n1 file, \+2 -0/);
});

test("search shows local times and short IDs on a terminal", async () => {
  useTerminal(80);
  vi.stubEnv("TZ", "Europe/Berlin");
  onTestFinished(() => void vi.unstubAllEnvs());
  const items = [{ type: "session", sessionId: "12345678-0000", title: [], snippet: [], time: "2030-01-01T02:54:00Z" }];
  const rest = { search: { find: async () => ({ body: { items, complete: true, nextCursor: null } }) } };
  expect((await SEARCH[0]?.run?.({ args: ["a"], options: {}, rest } as never))?.text).toMatch(/03:54 · 12345678$/);
});
