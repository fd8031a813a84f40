import { randomUUID } from "node:crypto";
import { mkdir, readdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { createLogger } from "../../core/observability/logger.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { stub } from "../../core/request/testing/access-checks.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { FOLDER_MIRRORS, folderStore } from "../../core/storage/file-store/file-store.ts";
import { ALONE } from "../../core/util/gateways.ts";
import { SerialQueue } from "../../core/util/queues.ts";
import { writeWorkspaceFile } from "../../files/workspace/workspace.ts";
import { alternatesLine } from "../../sessions/git/checkpoint-store.ts";
import { GitError } from "../../sessions/git/git.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { limitedDownload, percentOf } from "./download.ts";
import { MirrorRemoval } from "./mirror-removal.ts";
import { Mirrors, mirrorKey } from "./mirrors.ts";
import type { Remote } from "./remote.ts";

const logger = createLogger("silent");

async function prepared() {
  const folder = await temporaryFolder();
  const fetching = vi.fn(async (_remote: Remote): Promise<void> => undefined);
  const mirrors = new Mirrors({ gitAccess: stub({ forGateway: fetching }), files: FOLDER_MIRRORS, queue: new SerialQueue(), logger });
  const remoteOf = (name: string, tenantId = "acme"): Remote => stub({ tenantId, name, mirror: join(folder, name) });
  return { mirrors, fetching, remoteOf, create: (name: string) => writeWorkspaceFile(folder, `${name}/HEAD`, "ref: refs/heads/a/b\n") };
}

test("a mirror reports its last failure until a refresh succeeds, and an unexpected one without its text", async () => {
  const { mirrors, fetching, remoteOf, create } = await prepared();
  const remote = remoteOf("shop");
  expect(await mirrors.status(remote)).toEqual({ state: "mirroring", progress: 0 });
  fetching.mockRejectedValueOnce(new Error("Secret."));
  await expect(mirrors.ready(remote)).rejects.toThrow("log has the reason");
  expect(await mirrors.status(remote)).toEqual({ state: "failed", message: expect.stringContaining("log has the reason") });
  fetching.mockImplementationOnce(async () => {
    throw new GatewayError("INVALID_STATE", (await mirrors.status(remote)).state);
  });
  await expect(mirrors.ready(remote)).rejects.toEqual(new GitError("mirroring"));
  await create("shop");
  await mirrors.ready(remote);
  expect(await mirrors.status(remote)).toEqual({ state: "ready", defaultBranch: "a/b", message: "mirroring" });
  await mirrors.refresh({ ...remote, credential: "new" });
  expect(await mirrors.status(remote)).toEqual({ state: "ready", defaultBranch: "a/b" });
  expect(fetching.mock.lastCall?.[0].credential).toBe("new");
});

test("a mirror is fresh enough if it exists and its last refresh began within the given time", async () => {
  const { mirrors, fetching, remoteOf, create } = await prepared();
  const now = vi.spyOn(performance, "now");
  fetching.mockImplementation(async () => void now.mockReturnValue(performance.now() + 10));
  const fetches = async (time: number, maxAgeMs?: number) => {
    now.mockReturnValue(time);
    fetching.mockClear();
    await mirrors.refresh(remoteOf("shop"), { maxAgeMs });
    return fetching.mock.calls.length;
  };
  expect([await fetches(0, 100), await fetches(0, 100)]).toEqual([1, 1]);
  await create("shop");
  expect([await fetches(99, 100), await fetches(100, 100), await fetches(100)]).toEqual([0, 1, 1]);
});

test("a tenant creates four mirrors at a time, which delays neither other tenants nor updates, and only selected ones are stopped", async () => {
  const { mirrors, fetching, remoteOf, create } = await prepared();
  const [slow, begun] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  fetching.mockImplementation(async ({ name }) => {
    if (fetching.mock.calls.length === 4) begun.resolve();
    if (name.startsWith("slow")) await slow.promise;
  });
  const outcome = (run: Promise<void>) =>
    run.then(
      () => "done",
      (error: Error) => error.message,
    );
  const runs = [1, 2, 3, 4].map((number) => outcome(mirrors.ready(remoteOf(`slow${number}`))));
  await begun.promise;
  runs.push(...["stopped", "waiting"].map((name) => outcome(mirrors.refresh(remoteOf(name)))));
  await create("existing");
  await mirrors.refresh(remoteOf("existing"));
  await mirrors.ready(remoteOf("theirs", "globex"));
  await expect(mirrors.ready(remoteOf("slow1"), { signal: AbortSignal.abort(new Error("Left.")) })).rejects.toThrow("Left.");
  const stopping = mirrors.stop(({ name }) => name === "stopped");
  const fetched = () => fetching.mock.calls.slice(4).map(([{ name }]) => name);
  expect(fetched()).toEqual(["existing", "theirs"]);
  slow.resolve();
  await stopping;
  expect(await Promise.all(runs)).toEqual(["done", "done", "done", "done", "Fetching the repository was cancelled.", "done"]);
  await mirrors.ready(remoteOf("stopped"));
  await mirrors.close();
  await expect(mirrors.refresh(remoteOf("existing"))).rejects.toThrow("cancelled");
  expect(fetched()).toEqual(["existing", "theirs", "waiting", "stopped"]);
});

test("only mirrors that neither a repository nor a session has are removed, also if one is registered meanwhile", async () => {
  const layout = new Layout(await temporaryFolder());
  const kept = ["borrowed", "late", "of-unlisted-session", "registered", "registered.incomplete"];
  for (const name of [...kept, "unused", "unused.incomplete"]) await mkdir(layout.mirror("acme", name), { recursive: true });
  const checkpoints = layout.checkpoints(randomUUID());
  await mkdir(join(checkpoints, "objects/info"), { recursive: true });
  await writeFile(join(checkpoints, "objects/info/alternates"), alternatesLine(checkpoints, layout.mirror("acme", "of-unlisted-session")));
  const repositories = [{ id: "registered" }];
  const run = (key: string, task: () => Promise<unknown>) => {
    if (key === mirrorKey({ tenantId: "acme", mirror: layout.mirror("acme", "late") })) repositories.push({ id: "late" });
    return task();
  };
  const storage = { layout, query: async () => [{ source: JSON.stringify({ repositoryId: "borrowed" }), repository: null }] };
  await new MirrorRemoval(
    stub({
      storage: { ...storage, files: folderStore(layout) },
      gateways: ALONE,
      store: { all: async () => repositories },
      queue: { run },
      logger,
    }),
  ).removeUnused("acme");
  expect((await readdir(layout.mirrors("acme"))).sort()).toEqual(kept);
  expect(mirrorKey({ tenantId: "acme", mirror: "/a/shop" })).not.toBe(mirrorKey({ tenantId: "globex", mirror: "/a/shop" }));
});

test("a download may fill its folder up to the limit, and says which limit has ended it", async () => {
  const folder = await temporaryFolder();
  const limits = { maxBytes: 10, timeoutMs: 600_000, signal: new AbortController().signal };
  const write = (path: string, size: number) => writeWorkspaceFile(folder, path, "x".repeat(size)).then(() => "done");
  await write("a", 4);
  expect(await limitedDownload(limits, folder, () => write("in/ner/b", 6))).toBe("done");
  await expect(limitedDownload(limits, folder, () => write("c", 1))).rejects.toThrow("larger than");
  const aborted: boolean[] = [];
  await expect(limitedDownload(limits, folder, async (signal) => aborted.push(signal.aborted))).rejects.toThrow("larger than");
  expect(aborted).toEqual([true]);
  const waiting = async (signal: AbortSignal) => {
    if (!signal.aborted) await new Promise((resolve) => signal.addEventListener("abort", resolve));
    signal.throwIfAborted();
  };
  await expect(limitedDownload({ ...limits, timeoutMs: 0 }, null, waiting)).rejects.toThrow("took longer than 0 minutes");
  await expect(limitedDownload({ ...limits, signal: AbortSignal.abort() }, null, waiting)).rejects.toThrow("was cancelled");
  const lines = ["Receiving objects:  51% (1/2)", "Resolving deltas:   0%", "Resolving deltas: 100%", "remote: Receiving objects: 1%"];
  expect(percentOf("Writing objects:  51% (1/2)")).toBe(51);
  expect(lines.map(percentOf)).toEqual([40, 80, 100, null]);
});
