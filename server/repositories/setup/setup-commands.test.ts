import { mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { expect, test, vi } from "vitest";
import { type AgentLaunchSettings, NO_LAUNCH_SETTINGS } from "../../agents/runtime/agent-runtime.ts";
import { testLog } from "../../core/observability/testing/test-log.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import type { StartingSession } from "../../sessions/agent/launch-settings.ts";
import { SetupFiles } from "../../sessions/reduction/setup-files.ts";
import { planSetup, readSetup, writeSetup } from "../../sessions/reduction/setup-record.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { recordOf, useLimits } from "../clones/testing/clone-records.ts";
import { SetupCommands } from "./setup-commands.ts";

const FAILED = "The set-up command of this repository failed, so dependencies may be missing:";
const catalogueOf = (runsCommands: boolean) => ({ driven: () => ({}), runsCommands: () => runsCommands }) as never;

async function startSetup(command: string, { devMode = true, runsCommands = false } = {}) {
  const layout = new Layout(await temporaryFolder());
  const workspace = layout.workspace("a");
  await mkdir(workspace, { recursive: true });
  await planSetup(layout, "a", command);
  const events: Record<string, unknown>[] = [];
  const directory = {
    find: async () => ({ log: { lastSeq: 1, whenPersisted() {} }, append: (added: typeof events) => events.push(...added) }),
  } as never;
  const repository = { setupCommand: "" };
  const remotes = { ofSession: async () => repository } as never;
  const storage = { layout, applyWal() {}, query: async () => [{ path: ".env" }] } as never;
  const setups = new SetupCommands({ storage, remotes, directory, catalogue: catalogueOf(runsCommands), devMode, logger: testLog() });
  const filesPlaced = vi.fn(async (_folder: string) => undefined);
  const run = (starting: Partial<StartingSession> = {}, launchSettings: Partial<AgentLaunchSettings> = {}) =>
    setups.run(
      { tenantId: "acme", session: recordOf("a"), workspace, filesPlaced, signal: new AbortController().signal, ...starting },
      { ...NO_LAUNCH_SETTINGS, ...launchSettings },
    );
  return { setups, repository, layout, events, filesPlaced, run };
}

test("a command has the agent's variables but not the gateway's, and succeeds only once", async () => {
  vi.stubEnv("OF_GATEWAY", "gateway");
  const command = 'cat; echo "$OF_AGENT$OF_GATEWAY"';
  const { setups, layout, events, filesPlaced, run } = await startSetup(command);
  await writeSetup(layout, "a", { command, processId: "interrupted" });
  expect(await run({}, { environment: { OF_AGENT: "agent" } })).toBe("");
  await planSetup(layout, "a", "exit 1");
  expect([await run(), await run({ session: recordOf("b") })]).toEqual(["", ""]);
  const processId = events[1]?.["processId"];
  expect(events).toEqual([
    { type: "process.exited", processId: "interrupted", exitCode: null, message: "The gateway was restarted." },
    { type: "process.started", processId, purpose: "setup", command },
    { type: "process.output", processId, data: "agent\n" },
    { type: "process.exited", processId, exitCode: 0 },
  ]);
  expect([filesPlaced.mock.calls, setups.running]).toEqual([[[""]], []]);
});

test("every start of the agent is told the end of the output of a failure", async () => {
  const command = "printf 'lost1%01997d' 0 >&2; echo 2; exit 3";
  const { run } = await startSetup(command);
  const report = `${FAILED} ${command}\nIts exit code was 3.\nIts output ended with:\n1${"0".repeat(1997)}2`;
  expect([await run(), await run()]).toEqual([report, report]);
});

test("after a repeated run has failed, the next start of the agent runs the repository's present command", async () => {
  const command = "test ! -e ../ran && touch ../ran && mkdir node_modules";
  const { layout, events, repository, run } = await startSetup(command);
  repository.setupCommand = "mkdir node_modules";
  await run();
  await new SetupFiles(layout, "a").reduce(() => false, new AbortController().signal);
  const failed = expect.stringContaining(FAILED);
  expect([await run(), await run({ isTerminal: true }), await run(), await run()]).toEqual([failed, failed, "", ""]);
  expect(events.flatMap((event) => event["command"] ?? [])).toEqual([command, command, "mkdir node_modules"]);
});

test("a session gets a command that was added or corrected later, and keeps the files that it has edited", async () => {
  const { layout, events, repository, run } = await startSetup("true");
  const file = `${layout.workspace("a")}/.env`;
  await Promise.all([rm(layout.setupRecord("a")), writeFile(file, "edited")]);
  const commands = ["echo first > .env; false", "echo second > .env"];
  for (const command of [...commands, "unused"]) {
    repository.setupCommand = "not for these";
    await Promise.all([run({ isTerminal: true }), run({ isPrepared: true })]);
    repository.setupCommand = command;
    await Promise.all([run(), run()]);
  }
  expect([events.flatMap((event) => event["command"] ?? []), await readFile(file, "utf8")]).toEqual([commands, "edited"]);
});

test("neither the events nor the report of a command contain a secret", async () => {
  const { events, run } = await startSetup("echo before swordfish-1; printf swo; exit 1");
  const report = await run({}, { secrets: ["swordfish-1"] });
  expect(report).toMatch(/\nbefore .*\nswo$/);
  expect(JSON.stringify([events, report])).not.toContain("swordfish");
});

test("without a sandbox, a command runs only in development mode or for an agent that runs commands", async () => {
  const rejected = `${FAILED} true\nThe set-up command needs a sandbox, or an agent that runs commands on the gateway's machine.`;
  const run = async (runsCommands: boolean, starting = {}) => (await startSetup("true", { devMode: false, runsCommands })).run(starting);
  expect([await run(false), await run(true), await run(true, { tenantCatalogue: catalogueOf(false) })]).toEqual([rejected, "", rejected]);
});

test("a command that is killed, late or cannot start has a message instead of an exit code", async () => {
  expect(await (await startSetup("kill -9 $$")).run()).toMatch(/\nThe set-up command was killed\.$/);
  expect(await (await startSetup("true")).run({}, { environment: { A: "\0" } })).toMatch(/\nThe set-up command could not be started\.$/);
  useLimits({ setupTimeout: 5 });
  const { events, run } = await startSetup("while :; do :; done");
  await run();
  const message = "The set-up command took longer than 0.005 seconds.";
  expect(events.at(-1)).toEqual({ type: "process.exited", processId: expect.any(String), exitCode: null, message });
});

test("a command that is stopped has exited when the stop resolves, and is planned again", async () => {
  const command = "mkfifo pipe; echo waiting; read line < pipe";
  const { setups, layout, events, filesPlaced, run } = await startSetup(command);
  await expect(run({ signal: AbortSignal.abort() })).rejects.toMatchObject({ failure: { code: "AGENT_UNAVAILABLE" }, isSafe: true });
  expect(events).toEqual([]);
  const running = run().catch(String);
  await expect.poll(() => events.at(-1)).toMatchObject({ data: "waiting\n" });
  await setups.end("b");
  expect(setups.running).toEqual(["a"]);
  expect(await readSetup(layout, "a")).toEqual({ command, processId: events[0]?.["processId"] });
  await setups.end("a");
  expect(events.at(-1)).toMatchObject({ type: "process.exited", exitCode: null });
  expect(await running).toContain("The next turn runs it again.");
  expect([await readSetup(layout, "a"), filesPlaced.mock.calls]).toEqual([{ command }, []]);
});
