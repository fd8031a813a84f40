import { mkdir, stat } from "node:fs/promises";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { type AgentLaunchSettings, NO_LAUNCH_SETTINGS } from "../../agents/runtime/agent-runtime.ts";
import { testLog } from "../../core/observability/testing/test-log.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { openTestStorage } from "../../core/storage/testing/test-storage.ts";
import type { StartingSession } from "../../sessions/agent/launch-settings.ts";
import { GitError } from "../../sessions/git/git.ts";
import type { SessionRecord } from "../../sessions/session-record.ts";
import { insertSession } from "../../sessions/session-store.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import type { Remote } from "../remotes/remote.ts";
import { createClones } from "./create-clones.ts";
import { SessionClones } from "./session-clones.ts";
import { atGithub, recordOf, remoteOf, SOURCE } from "./testing/clone-records.ts";

const ACCESS = { environment: { A: "1" }, secrets: ["secret"], gitProxy: { port: 1, file: "proxy" } };
const CLONING = { source: { ...SOURCE, state: "cloning" } } as const;

async function startService(given: object = {}) {
  const layout = new Layout(await temporaryFolder());
  const queue = { run: vi.fn(async (_tenantId: string, _id: string): Promise<string | null> => null), end: vi.fn(), close: vi.fn() };
  const setups = { run: vi.fn(async (..._given: unknown[]) => "Report"), end: vi.fn(), running: ["a"] };
  const remotes = { ofSession: vi.fn(async (): Promise<Remote | null> => remoteOf("site")), ofRepository: vi.fn() };
  const forSession = vi.fn(async (_remote: Remote, _session: { id: string }) => ({ url: "url", ...ACCESS }));
  const gitAccess = { forSession, end: vi.fn(), serves: (_tenantId: string, id: string) => id !== "unserved" };
  const clones = new SessionClones({ storage: { layout }, queue, setups, remotes, gitAccess, logger: testLog(), ...given } as never);
  return { clones, layout, queue, setups, remotes, gitAccess };
}

function starting(fields: Partial<SessionRecord> = {}, signal = new AbortController().signal): StartingSession {
  return { tenantId: "acme", session: recordOf("a", fields), workspace: "", filesPlaced: async () => undefined, signal };
}

test("an agent waits for the clone, and does not start if that fails or is late", async () => {
  const { clones, queue } = await startService();
  expect(await clones.provide(starting())).toEqual(ACCESS);
  expect(queue.run).not.toHaveBeenCalled();
  expect(await clones.provide(starting(CLONING))).toEqual(ACCESS);
  queue.run.mockResolvedValue("Cloning failed.");
  const failure = { code: "AGENT_UNAVAILABLE", message: "Cloning failed." };
  await expect(clones.provide(starting(CLONING))).rejects.toMatchObject({ failure, isSafe: true });
  const stop = new AbortController();
  queue.run.mockImplementation(() => new Promise(() => stop.abort()));
  await expect(clones.provide(starting(CLONING, stop.signal))).rejects.toThrow("still being cloned");
});

test("an agent starts without an origin that is gone, and failures of git reach the client", async () => {
  const { clones, remotes } = await startService();
  remotes.ofSession.mockResolvedValueOnce(null).mockRejectedValueOnce(new GatewayError("NOT_FOUND", "Gone."));
  expect([await clones.provide(starting()), await clones.provide(starting())]).toEqual([{}, {}]);
  remotes.ofSession.mockRejectedValue(new Error("Broken."));
  await expect(clones.provide(starting())).rejects.toThrow("Broken.");
  remotes.ofRepository.mockRejectedValue(new GitError("Damaged."));
  await expect(clones.findSource("acme", SOURCE, "work")).rejects.toMatchObject({ code: "INVALID_STATE", message: "Damaged." });
  remotes.ofRepository.mockResolvedValue(remoteOf(await temporaryFolder()));
  vi.spyOn(AbortSignal, "timeout").mockReturnValue(AbortSignal.abort());
  const late = { code: "INVALID_STATE", message: "Reading the uncommitted files took too long." };
  await expect(clones.keepUncommitted("acme", "a", SOURCE)).rejects.toMatchObject(late);
});

test("a sandbox can only read the objects of the mirror, and a terminal runs no set-up command", async () => {
  const { clones, layout, setups } = await startService();
  const isolated: AgentLaunchSettings = { ...NO_LAUNCH_SETTINGS, isolation: {} as never };
  expect(await clones.complete(starting(), isolated)).toEqual({ instructions: "Report" });
  const objects = join(layout.mirror("acme", "site"), "objects");
  await mkdir(objects, { recursive: true });
  expect(await clones.complete(starting(), NO_LAUNCH_SETTINGS)).toEqual({ instructions: "Report" });
  expect(await clones.complete(starting(atGithub("ready")), NO_LAUNCH_SETTINGS)).toEqual({ instructions: "Report" });
  expect(await clones.complete(starting({ source: null }), isolated)).toEqual({});

  const mount = { source: objects, target: objects, isWritable: false };
  const home = { path: layout.home("a"), mounts: [mount] };
  expect(await clones.complete(starting(), isolated)).toEqual({ home, instructions: "Report" });
  expect(setups.run).toHaveBeenLastCalledWith(expect.anything(), { ...isolated, home });
  expect((await stat(home.path)).mode & 0o777).toBe(0o700);
  const own = { path: "own", mounts: [{ source: "cache", target: "cache", isWritable: true }], signIn: "kept" };
  expect(await clones.complete({ ...starting(), isTerminal: true }, { ...isolated, home: own as never })).toEqual({
    home: { ...own, mounts: [...own.mounts, mount] },
  });
});

test("the end of a session or of the gateway stops clones and set-up commands", async () => {
  const { clones, queue, setups, gitAccess } = await startService();
  await clones.end("b");
  await clones.close();
  expect([queue.end, setups.end, gitAccess.end, queue.close].map(({ mock }) => mock.calls)).toEqual([
    [["b"]],
    [["b"], ["a"]],
    [["b"]],
    [[]],
  ]);
});

test("after a restart, unfinished clones continue on their owner, and running agents get their access back", async () => {
  const { storage } = await openTestStorage();
  const records = [
    recordOf("folder", CLONING),
    recordOf("github", atGithub("cloning")),
    recordOf("failed", { source: { ...SOURCE, state: "failed" } }),
    recordOf("running", { status: "running" }),
    recordOf("unserved", { status: "running" }),
  ];
  await storage.transact({ kind: "registry", tenantId: "acme" }, records.map(insertSession));
  const alone = await startService({ storage });
  await alone.clones.resume("acme");
  expect(alone.queue.run.mock.calls.map(String).sort()).toEqual(["acme,folder", "acme,github"]);
  expect(alone.gitAccess.forSession.mock.calls.map(([, { id }]) => id)).toEqual(["running"]);

  const continueOnOwner = vi.fn(async (_session: { sessionId: string }) => undefined);
  const { clones, queue } = await startService({ storage, continueOnOwner });
  await clones.resume("acme");
  expect(continueOnOwner.mock.calls.map(([{ sessionId }]) => sessionId).sort()).toEqual(["folder", "github"]);
  for (const record of records) clones.continueClone("acme", record);
  expect(queue.run.mock.calls.map(String)).toEqual(["acme,folder", "acme,github"]);
});

test("a session stays loaded while it is cloned, and the clones of active tenants continue when a gateway has gone", async () => {
  const [keepWhile, onGone] = [vi.fn<(keeps: (id: string) => boolean) => void>(), vi.fn<(listener: () => void) => void>()];
  const storage = { layout: new Layout(await temporaryFolder()), tenantsWhere: async () => ["closed", "acme"] };
  const directory = {
    keepWhile,
    find: async () => ({ record: recordOf("a") }),
    isActive: (tenantId: string) => tenantId === "acme",
    ofTenant: async () => [{ record: recordOf("a") }],
  };
  const { service, ...module } = createClones(
    { storage, gateways: { id: "one", others: [], onGone }, config: {}, logger: testLog() } as never,
    { directory, owners: { define: vi.fn() }, launchSettings: { add: vi.fn(), addLast: vi.fn() }, catalogues: {}, git: {} } as never,
    { trust: {} } as never,
  );
  const kept = () => ["a", "b"].filter((id) => keepWhile.mock.lastCall?.[0](id));
  const cloning = service.whenCloned("acme", "a");
  expect(kept()).toEqual(["a"]);
  await cloning;
  expect(kept()).toEqual([]);

  const [resume, end, close] = (["resume", "end", "close"] as const).map((name) => vi.spyOn(service, name).mockResolvedValue(undefined));
  onGone.mock.lastCall?.[0]();
  await expect.poll(() => resume?.mock.calls, { interval: 1 }).toEqual([["acme"]]);
  await Promise.all([module.startTenant("other"), module.closeTenant("acme"), module.stop()]);
  expect([resume?.mock.lastCall, end?.mock.calls, close?.mock.calls]).toEqual([["other"], [["a"]], [[]]]);
});
