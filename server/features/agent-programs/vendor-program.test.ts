import { existsSync } from "node:fs";
import { rm, writeFile } from "node:fs/promises";
import { join, relative } from "node:path";
import { pino } from "pino";
import { expect, onTestFinished, test, vi } from "vitest";
import { commandLineOf, PROGRAMS, type Program } from "../../agents/agent-programs.ts";
import { AgentCatalogue } from "../../agents/catalogue.ts";
import { NO_LAUNCH_SETTINGS } from "../../agents/runtime/agent-runtime.ts";
import { stub } from "../../core/request/testing/access-checks.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { ALONE } from "../../core/util/gateways.ts";
import type { StartingSession } from "../../sessions/agent/launch-settings.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { ManagedPrograms } from "./managed-programs.ts";
import { stubClaude, stubNpm } from "./testing/stub-npm.ts";
import { findVendorProgram } from "./vendor-program.ts";

const CLAUDE = PROGRAMS.find(({ id }) => id === "claude-code") as Program;
const COMPLETE = { hasBinary: true };

async function stage({ devMode = true, isSandboxed = false } = {}) {
  const { bin, calls } = await stubNpm();
  const path = await stubClaude(bin);
  const programs = new ManagedPrograms({
    config: { devMode },
    layout: new Layout(await temporaryFolder()),
    catalogue: new AgentCatalogue({ claude: { runtime: "acp", ...commandLineOf(CLAUDE, null) } }),
    gateways: ALONE,
    logger: pino({ enabled: false }),
    now: Date.now,
    isSandboxed: () => isSandboxed,
  });
  onTestFinished(() => programs.close());
  const start = async (inSandbox = isSandboxed) => {
    const { program, environment, failureFile } = await programs.provide(
      { session: { agentType: "claude" }, signal: new AbortController().signal } as StartingSession,
      inSandbox ? { ...NO_LAUNCH_SETTINGS, isolation: stub({ launcher: { kind: "bubblewrap" } }) } : NO_LAUNCH_SETTINGS,
    );
    return { hasBinary: existsSync(join(String(program?.at(-1)), "../binary")), environment, failureFile };
  };
  const installed = async () => (await programs.list()).find(({ id }) => id === CLAUDE.id)?.installedVersion;
  const own = { hasBinary: false, environment: { CLAUDE_CODE_EXECUTABLE: path }, failureFile: expect.any(String) };
  return { programs, path, calls, start, installed, own };
}

test("the user's claude counts if it starts and is new enough, and the variable can name another or none", async () => {
  const { bin } = await stubNpm();
  for (const script of ["echo 2.1.327", "echo 2.1.99", "echo hello", "echo 3.0.0; exit 1"]) {
    await stubClaude(bin, script);
    expect(await findVendorProgram(CLAUDE, {}), script).toBeUndefined();
  }
  const path = await stubClaude(bin, "echo 2.1.1000");
  expect(await findVendorProgram(CLAUDE, {})).toEqual({ CLAUDE_CODE_EXECUTABLE: path });
  expect(await findVendorProgram(CLAUDE, { PATH: relative(".", bin) })).toBeUndefined();
  const named = { CLAUDE_CODE_EXECUTABLE: await stubClaude(await temporaryFolder()) };
  vi.stubEnv("CLAUDE_CODE_EXECUTABLE", "");
  expect([await findVendorProgram(CLAUDE, {}), await findVendorProgram(CLAUDE, named)]).toEqual([undefined, named]);
});

test("only the adapter is installed, until the user's claude has gone", async () => {
  const { programs, path, calls, start, installed, own } = await stage();
  expect((await programs.choose(CLAUDE, CLAUDE.version)).message).toContain("Installing the adapter for your Claude Code");
  expect([await start(), await installed(), (await calls()).length]).toEqual([own, CLAUDE.version, 1]);
  await rm(path);
  expect([await installed(), await start(), await installed()]).toEqual([undefined, COMPLETE, CLAUDE.version]);
});

test("a sandbox gets the complete package, also while the adapter is being installed, and all agents then run it", async () => {
  const { programs, start } = await stage();
  await programs.choose(CLAUDE, CLAUDE.version);
  expect([await start(true), await start()]).toEqual([COMPLETE, COMPLETE]);
});

test.each([
  ["in production", { devMode: false }, CLAUDE.version],
  ["with sandboxes", { isSandboxed: true }, CLAUDE.version],
  ["of an untested version", {}, "99.0.0"],
])("an installation %s is complete", async (_name, options, version) => {
  const { programs, start, calls, installed } = await stage(options);
  expect((await programs.choose(CLAUDE, version)).message).toContain("Installing Claude Code");
  await expect.poll(async () => (await programs.list())[0]?.installation?.state, { interval: 10 }).toBe("complete");
  expect([await installed(), await start(), (await calls()).length]).toEqual([version, COMPLETE, 1]);
});

test("after a failed start, the user's claude is tried again if the complete package cannot be installed", async () => {
  const { start, own } = await stage();
  await writeFile(String((await start()).failureFile), "");
  vi.stubEnv("NPM_FAULT", "offline");
  await expect(start()).rejects.toThrow("could not be installed");
  expect(await start()).toEqual(own);
});
