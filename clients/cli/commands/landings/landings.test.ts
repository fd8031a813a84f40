import { expect, onTestFinished, test, vi } from "vitest";
import type { LandingState } from "#sdk";
import { ConnectionLostError, GatewayError, UnexpectedAnswerError } from "#sdk/shared/errors";
import type { Command } from "../../command.ts";
import { readCommandLine } from "../../command-line.ts";
import { COMMANDS } from "./landings.ts";

const landing = (state: LandingState) => ({ id: "l", sessionId: "aaaa", subject: "Fix\u001b[2J", state, repairs: 0, steps: [] });
const answer = (state: LandingState) => vi.fn(async () => ({ body: landing(state) }));

async function run(name: string, words: string, rest: object) {
  const write = vi.spyOn(process.stderr, "write").mockReturnValue(true);
  const once = vi.spyOn(process, "once").mockReturnThis();
  onTestFinished(() => void [write.mockRestore(), once.mockRestore()]);
  const command = COMMANDS.find((each) => each.name === name) as Command;
  const input = { ...readCommandLine(command, words.split(" ")), rest, gateway: { url: "http://127.0.0.1", token: null } };
  return { ...(await command.run?.(input as never)), errors: write.mock.calls.join("") };
}

test("land sends its options, and does not wait with --no-wait", async () => {
  const create = answer("queued");
  const words = "aaaa --way pull-request --rounds 0 --max-cost 5 --bot lint --stop-before-merge -m Fix --skip-hooks --no-wait";
  expect(await run("land", words, { landings: { create } })).toMatchObject({ exitCode: 0, text: expect.stringMatching(/Fix +queued/) });
  const body = { way: "pull_request", maxRounds: 0, maxCost: "5", bots: ["lint"], commitMessage: "Fix", skipHooks: true };
  expect(create).toHaveBeenCalledWith({ sessionId: "aaaa", body: { ...body, stopBeforeMerge: true } });
});

test.each([
  ["aaaa bbbb -m Fix", "single session"],
  ["aaaa --rounds many", "--rounds must be"],
])("land %s is rejected", (words, message) => expect(run("land", words, {})).rejects.toThrow(message));

test("land outlasts a restart, names a repair that asks, and exits with 5 for a held landing", async () => {
  const list = vi.fn(() => [landing("held")]);
  for (const error of [new ConnectionLostError("Lost."), new UnexpectedAnswerError(502, "Down.")]) {
    list.mockImplementationOnce(() => {
      throw error;
    });
  }
  list.mockReturnValueOnce([{ ...landing("repairing"), needsPerson: true } as never]);
  const activity = { list: () => [{ session: { id: "aaaa" }, pendingCount: 1 }] };
  const result = await run("land", "aaaa", { landings: { create: answer("queued"), list }, activity });
  expect(result).toMatchObject({ exitCode: 5, errors: expect.stringContaining("diminuendo chat --session aaaa") });
});

test("land follows a waiting landing, and explains the wait once", async () => {
  const waiting = { ...landing("waiting"), message: "The tests of main fail.", retryAt: new Date().toISOString() };
  const testing = { ...landing("testing"), queue: { ahead: 0, batchSize: 3, testedWith: ["bbbb"], waitsFor: [] } };
  const states = [waiting, { ...waiting }, testing, landing("landed")];
  const { exitCode, errors } = await run("land", "aaaa", { landings: { create: answer("queued"), list: () => [states.shift()] } });
  expect(exitCode).toBe(0);
  expect(errors.match(/main fail|tries again|landings \w+ aaaa|together.*/g)).toEqual([
    "main fail",
    "tries again",
    "landings retry aaaa",
    "landings stop aaaa",
    "together with bbbb and 1 other landing.",
  ]);
});

test("the list shows the place in the queue, and the commands for a waiting landing", async () => {
  const queue = { ahead: 1, testedWith: [], waitsFor: ["cccc"], testsEndAt: new Date(Date.now() + 300_000).toISOString() };
  const list = () => [landing("waiting"), { ...landing("queued"), sessionId: "bbbb", queue }];
  const { text, footer } = await run("landings list", "--open", { landings: { list } });
  expect(text).toContain("It is behind cccc. The test run ends in about 5 minutes.");
  expect(footer).toContain("diminuendo landings retry aaaa");
});

/** A gateway with the plan "Shop" of three tasks, of which only the first exists at the start. */
function startingJob() {
  const job = "Shop 0a9405";
  const task = (id: string, state: LandingState) => ({ ...landing(state), id, sessionId: id, job });
  const list = (query: { job?: string; open?: boolean }) =>
    query.open ? [task("bbbb", "ready")] : (query.job ?? job) === job ? [task("aaaa", "testing")] : [];
  const landings = { list, read: async () => ({ body: task("aaaa", "landed") }) };
  return { landings, sessions: { read: async () => ({ body: { metadata: { job, taskCount: 3 } } }) } };
}

test("the list finds a job by the name of its plan, and counts the tasks that do not exist yet", async () => {
  const { text } = await run("landings list", "--job Shop", startingJob());
  expect(text).toContain("0 of 3 landed. 1 is in progress. 2 have no session.");
});

test("follow adds the tasks that are created meanwhile, and does not succeed while one is missing", async () => {
  const text = expect.stringContaining("1 of 3 landed. 1 is ready to merge. 1 has no session.");
  expect(await run("landings follow", "Shop", startingJob())).toMatchObject({ exitCode: 5, text });
});

test("retry continues the latest landing", async () => {
  const landings = { list: async () => ({ body: { items: [landing("waiting")] } }), retry: answer("queued") };
  expect(await run("landings retry", "aaaa --no-wait", { landings })).toMatchObject({ exitCode: 0 });
  expect(landings.retry).toHaveBeenCalledWith({ sessionId: "aaaa", landingId: "l" });
});

test("Ctrl-C at a question starts no further landing", async () => {
  const create = vi.fn().mockRejectedValue(new DOMException("Aborted with Ctrl+C", "AbortError"));
  expect(await run("land", "aaaa bbbb", { landings: { create } })).toMatchObject({ exitCode: 130 });
  expect(create).toHaveBeenCalledOnce();
});

test("land fails if the session is deleted meanwhile", async () => {
  const read = () => Promise.reject(new GatewayError({ code: "SESSION_NOT_FOUND", message: "Gone." }));
  expect(await run("land", "aaaa", { landings: { create: answer("queued"), list: () => [], read } })).toMatchObject({ exitCode: 1 });
});

test.each([
  ["stopped", { note: "The landing has ended without a merge." }],
  ["merging", { warning: expect.stringContaining("may succeed"), exitCode: 5 }],
  ["landed", { warning: "The work has landed already.", exitCode: 1 }],
] as const)("stop reports a landing that is %s", async (state, expected) => {
  const landings = { list: async () => ({ body: { items: [landing("testing")] } }), stop: answer(state) };
  expect(await run("landings stop", "aaaa", { landings })).toEqual({ json: landing(state), errors: "", ...expected });
});

test("stop names the command that restores an undone repair", async () => {
  const stop = async () => ({ body: { ...landing("stopped"), message: "The repair is undone.", discardId: "d1" } });
  const { note } = await run("landings stop", "aaaa", { landings: { list: async () => ({ body: { items: [landing("held")] } }), stop } });
  expect(note).toMatch(/is undone\.\n.*diminuendo sessions undo-discard aaaa d1$/);
});

test("retry-all continues only the blocked tasks of a job, oldest first", async () => {
  const reasons = { cccc: "blocked", bbbb: "unread", aaaa: "blocked" };
  const tasks = Object.entries(reasons).map(([sessionId, reason]) => ({ ...landing("held"), sessionId, reason }));
  const list = ({ sessionId }: { sessionId?: string }) =>
    sessionId === undefined ? tasks : { body: { items: tasks.filter((task) => task.sessionId === sessionId) } };
  const retry = answer("waiting");
  expect(await run("landings retry-all", "Shop --no-wait", { landings: { list, retry } })).toMatchObject({ exitCode: 0 });
  expect(retry.mock.calls).toMatchObject([[{ sessionId: "aaaa" }], [{ sessionId: "cccc" }]]);
});

test("reject sends its comment", async () => {
  const landings = { list: async () => ({ body: { items: [landing("held")] } }), reject: answer("queued") };
  expect(await run("landings reject", "aaaa Simpler --no-wait", { landings })).toMatchObject({ exitCode: 0 });
  expect(landings.reject).toHaveBeenCalledWith({ sessionId: "aaaa", landingId: "l", body: { comment: "Simpler" } });
});

test("land shows an unread repair, and needs its confirmation without a terminal", async () => {
  const details = [{ path: "/body/confirmUnread", message: "must be 22 to approve the changes since 11" }];
  const create = vi.fn().mockRejectedValue(new GatewayError({ code: "CONFLICT", message: "Unread.", details }));
  const patch = vi.fn(async () => ({ body: new Response("+cheat()") }));
  const result = await run("land", "aaaa", { landings: { create }, sessionChanges: { patch } });
  expect(result).toMatchObject({ exitCode: 1, errors: expect.stringMatching(/\+cheat\(\).*--confirm-unread 22/s) });
  expect([patch.mock.calls, create.mock.calls.length]).toEqual([[[{ sessionId: "aaaa", from: "11", to: "22" }]], 1]);
});

test("show proposes the fix command that could have spared a hold", async () => {
  const held = { ...landing("held"), repositoryId: "shop", lacksFixCommand: true };
  const rest = {
    landings: { list: async () => ({ body: { items: [held] } }), read: async () => ({ body: held }) },
    sessionChanges: { list: async () => ({ body: { from: "a", to: "b" } }), patch: async () => ({ body: new Response("") }) },
    repositorySetups: { propose: async () => ({ body: { settings: { fixCommand: "uv lock" } } }) },
  };
  expect((await run("landings show", "aaaa", rest)).footer).toContain("diminuendo repositories update shop --fix 'uv lock'");
});
