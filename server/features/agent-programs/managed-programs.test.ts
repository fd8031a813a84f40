import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { mkdir, readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { pino } from "pino";
import { expect, onTestFinished, test, vi } from "vitest";
import type { AcpAgent } from "../../../generated/gateway/types.ts";
import { commandLineOf, PROGRAMS, type Program } from "../../agents/agent-programs.ts";
import { AgentCatalogue } from "../../agents/catalogue.ts";
import { NO_LAUNCH_SETTINGS } from "../../agents/runtime/agent-runtime.ts";
import { SANDBOX_USER } from "../../agents/sandbox/mounts/system-files.ts";
import { stub } from "../../core/request/testing/access-checks.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { ALONE } from "../../core/util/gateways.ts";
import type { StartingSession } from "../../sessions/agent/launch-settings.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { ManagedPrograms } from "./managed-programs.ts";
import { buildFor, ProgramFolder } from "./program-folder.ts";
import { stubNpm } from "./testing/stub-npm.ts";

const CODEX = PROGRAMS.find(({ id }) => id === "codex") as Program;
const TESTED = `${CODEX.packageName}@${CODEX.version}`;
const DAY_MS = 86_400_000;

async function stage(fields: Partial<AcpAgent> = {}, devMode = true) {
  const npm = await stubNpm();
  const layout = new Layout(await temporaryFolder());
  const catalogue = new AgentCatalogue({ codex: { runtime: "acp", ...commandLineOf(CODEX, null), ...fields } });
  const clock = { ahead: 0 };
  const open = (gateways = ALONE) => {
    const now = () => Date.now() + clock.ahead;
    const programs = new ManagedPrograms({
      config: { devMode },
      layout,
      catalogue,
      gateways,
      logger: pino({ enabled: false }),
      now,
      isSandboxed: () => true,
    });
    onTestFinished(() => programs.close());
    const start = (given: Partial<StartingSession> = {}, kind = "bubblewrap") =>
      programs.provide(
        { tenantId: "acme", session: { agentType: "codex" }, signal: new AbortController().signal, ...given } as StartingSession,
        {
          ...NO_LAUNCH_SETTINGS,
          isolation: stub({ launcher: { kind, words: [] } }),
          home: { path: "/home", mounts: [] },
        },
      );
    const read = async () => (await programs.list()).find(({ id }) => id === "codex");
    const ends = (state: string) => expect.poll(async () => (await read())?.installation?.state, { interval: 10 }).toBe(state);
    return { programs, start, read, ends };
  };
  const { versions } = new ProgramFolder(layout, CODEX);
  const wordsOf = (version: string) => [process.execPath, join(versions, version, "node_modules/agent.js")];
  return { ...npm, ...open(), open, layout, clock, versions, wordsOf };
}

test("concurrent sessions share one installation, also with a second gateway, and later ones need no npm", async () => {
  const { start, open, calls, versions, wordsOf } = await stage();
  const home = { path: "/home", mounts: [{ source: versions, target: versions, isWritable: false }] };
  expect(await start({ isTerminal: true })).toEqual({ home });
  const report = vi.fn();
  const started = await Promise.all([start({ report }), start(), open().start()]);
  expect([...started, await open().start()]).toEqual(Array(4).fill({ home, program: wordsOf(CODEX.version) }));
  expect(report).toHaveBeenCalledWith(expect.any(Number), expect.stringContaining("Installing Codex"));
  expect(await calls()).toEqual([TESTED, TESTED]);
  expect(await readdir(join(versions, CODEX.version, "node_modules"))).not.toContain(".package-lock.json");
});

test("pi is installed with its adapter, which receives its path, also through npx in an image", async () => {
  const pi = PROGRAMS.find(({ id }) => id === "pi") as Program;
  const { start, calls, layout } = await stage(commandLineOf(pi, null));
  const path = join(new ProgramFolder(layout, pi).versions, pi.version, "node_modules/.bin/pi");
  expect((await start()).environment).toEqual({ PI_ACP_PI_COMMAND: path });
  expect(await calls()).toEqual([`pi-acp@${pi.version} ${pi.vendorPackage}`]);
  expect((await start({}, "command")).program).toEqual(["npx", "-y", `--package=${pi.vendorPackage}`, "--package=pi-acp", "pi-acp"]);
});

test("Claude Code's adapter is compiled without being run, and starts from that cache, which its commands do not inherit", async () => {
  const claude = PROGRAMS.find(({ id }) => id === "claude-code") as Program;
  const { start, bin } = await stage(commandLineOf(claude, null));
  const mark = join(bin, "ran");
  const code = `import fs from "node:fs"; fs.writeFileSync(${JSON.stringify(mark)}, process.env.NODE_COMPILE_CACHE ?? "unset");`;
  await writeFile(join(bin, "agent.js"), code);
  const [command = "", ...args] = (await start()).program ?? [];
  expect(existsSync(mark)).toBe(false);
  const { stderr } = spawnSync(command, args, { env: { NODE_DEBUG_NATIVE: "COMPILE_CACHE" }, encoding: "utf8" });
  expect(stderr).toMatch(/agent\.js was accepted/);
  expect(await readFile(mark, "utf8")).toBe("unset");
  const cache = join(String(args.at(-1)), "../../compile-cache");
  const ofSandbox = (await readdir(cache)).find((name) => name.endsWith(`-${SANDBOX_USER}`));
  expect(await readdir(join(cache, String(ofSandbox)))).not.toEqual([]);
});

test("a failed or incomplete installation says why and leaves nothing, and the next start tries again", async () => {
  const { start, versions, layout, wordsOf } = await stage();
  const reasons = {
    offline: "request to https://npm.example failed, reason: ECONNREFUSED",
    full: "no space left",
    dropped: "could not download binary-",
    empty: "has no command codex-acp",
  };
  for (const [fault, reason] of Object.entries(reasons)) {
    vi.stubEnv("NPM_FAULT", fault);
    await expect(start()).rejects.toThrow(reason);
  }
  expect([await readdir(versions), await readdir(layout.program("codex"))]).toMatchObject([[], { length: 1 }]);
  vi.stubEnv("NPM_FAULT", "");
  // As a cleaner of `node_modules` leaves it.
  await mkdir(join(versions, CODEX.version, "rest"), { recursive: true });
  expect((await start()).program).toEqual(wordsOf(CODEX.version));
});

test("a server that cannot install a program runs the entry as it is written, and tries again in the background", async () => {
  const { start, ends, calls, clock, versions, wordsOf } = await stage({}, false);
  vi.stubEnv("NPM_FAULT", "offline");
  const asWritten = { program: ["npx", "-y", CODEX.packageName], notices: { length: 1 } };
  expect([await start(), await start(), await calls()]).toMatchObject([asWritten, asWritten, [TESTED]]);
  vi.stubEnv("NPM_FAULT", "homeless");
  vi.stubEnv("HOME", join(versions, "missing"));
  clock.ahead = DAY_MS;
  expect(await start()).toMatchObject(asWritten);
  await ends("complete");
  expect((await start()).program).toEqual(wordsOf(CODEX.version));
  expect(await readdir(join(versions, CODEX.version))).not.toContain("npm-cache");
});

test("a build fits the system, and needs no AVX2", () => {
  const builds = [buildFor("linux", "x64", true), buildFor("linux", "arm64", true), buildFor("darwin", "x64", false)];
  expect(builds).toEqual(["linux-x64-baseline-musl", "linux-arm64-musl", "darwin-x64-baseline"]);
});

test("an installation outlasts a cancelled start, excludes another version on every gateway, and ends with its own", async () => {
  const { programs, start, read, open } = await stage();
  vi.stubEnv("NPM_FAULT", "stalled");
  await expect(start({ signal: AbortSignal.abort() })).rejects.toThrow("Installing Codex");
  await expect(programs.choose(CODEX, "99.0.0")).rejects.toMatchObject({ code: "CONFLICT" });
  const peer = open(stub({ ...ALONE, others: ["first"], call: async () => ({ codex: (await read())?.installation }) }));
  await expect(peer.programs.choose(CODEX, "99.0.0")).rejects.toMatchObject({ code: "CONFLICT" });
  await programs.close();
  expect((await read())?.installation).toMatchObject({ state: "failed", message: expect.stringContaining("shut down") });
});

test("a chosen version applies once it is installed, and the replaced one is removed after a week", async () => {
  const { programs, start, ends, clock, layout, versions, wordsOf } = await stage();
  await start();
  vi.stubEnv("NPM_FAULT", "offline");
  await expect(programs.newestVersion(CODEX)).rejects.toMatchObject({ code: "AGENT_UNAVAILABLE" });
  await programs.choose(CODEX, "99.0.0");
  await ends("failed");
  expect((await start()).program).toEqual(wordsOf(CODEX.version));
  vi.stubEnv("NPM_FAULT", "");
  await programs.choose(CODEX, await programs.newestVersion(CODEX));
  await ends("complete");
  expect((await start()).program).toEqual(wordsOf("99.0.0"));
  await mkdir(join(layout.program("codex"), "temporary-of-a-killed-gateway"));
  const sweep = async (days: number) => {
    clock.ahead = days * DAY_MS;
    await programs.sweep();
    return (await readdir(versions)).sort();
  };
  expect([await sweep(6), await sweep(8)]).toEqual([[CODEX.version, "99.0.0"], ["99.0.0"]]);
  expect((await readdir(layout.program("codex"))).join()).not.toContain("temporary");
});

test("after an upgrade, the installed version starts until the tested one is installed in the background", async () => {
  const { start, ends, calls, clock, layout, versions, wordsOf } = await stage();
  await mkdir(join(versions, "1.0.0/node_modules/.bin"), { recursive: true });
  await writeFile(join(versions, "1.0.0/node_modules/.bin/codex-acp"), "");
  await new ProgramFolder(layout, { ...CODEX, version: "0.9.0" }).choose("1.0.0");
  const earlier = [join(versions, "1.0.0/node_modules/.bin/codex-acp")];
  vi.stubEnv("NPM_FAULT", "offline");
  expect((await start()).program).toEqual(earlier);
  await ends("failed");
  await start();
  vi.stubEnv("NPM_FAULT", "");
  clock.ahead = DAY_MS;
  expect((await start()).program).toEqual(earlier);
  await ends("complete");
  expect([(await start()).program, await calls()]).toEqual([wordsOf(CODEX.version), [TESTED, TESTED]]);
});

test("a version that was chosen on another disk is installed before the next agent starts", async () => {
  const { start, layout, wordsOf } = await stage();
  await start();
  await new ProgramFolder(layout, CODEX).choose("99.0.0");
  expect((await start()).program).toEqual(wordsOf("99.0.0"));
});

test("nothing is installed on the machine for an image, an entry with its own registry, or a command in PATH", async () => {
  const throughNpx = { program: ["npx", "-y", TESTED] };
  expect(await (await stage({ env: { npm_config_registry: "https://npm.example" } })).start()).toMatchObject(throughNpx);
  const { programs, start, bin, calls, layout } = await stage({ command: "/image/npx" });
  expect(await start({}, "command")).toEqual({ program: ["/image/npx", "-y", CODEX.packageName] });
  await new ProgramFolder(layout, CODEX).choose(CODEX.version);
  expect(await start({}, "command")).toEqual({ program: ["/image/npx", "-y", TESTED] });
  await writeFile(join(bin, "codex-acp"), "", { mode: 0o755 });
  await expect(programs.choose(CODEX, "99.0.0")).rejects.toMatchObject({ code: "CONFLICT" });
  expect([await start(), await calls()]).toEqual([{}, []]);
});
