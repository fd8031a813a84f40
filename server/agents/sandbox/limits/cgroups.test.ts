import { mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { GATEWAY_LEAF, isDelegated, readCgroup, subtreeOf } from "./cgroup-subtree.ts";
import { SandboxCgroup } from "./sandbox-cgroup.ts";
import { visibleLimit } from "./visible-limit.ts";

const LIMITS = { memory: 2 ** 30, processes: 100, diskReserve: 0 };

async function folderWith(files: Record<string, string>): Promise<string> {
  const folder = await temporaryFolder();
  for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, name), content);
  return folder;
}

test.each([
  ["the service, beside an earlier agent host", {}, true],
  ["the only process, under another supervisor", { servicePid: Number.NaN, members: [7] }, true],
  ["a child of another service", { servicePid: 5 }, false],
  ["a service without delegation", { owner: 0 }, false],
  ["a desktop's terminal", { parentOwner: 900 }, false],
  ["root", { user: 0, owner: 0, parentOwner: 65534 }, false],
])("delegation for %s", (_, facts, expected) => {
  expect(isDelegated({ pid: 7, servicePid: 7, user: 900, owner: 900, parentOwner: 0, members: [5, 7], ...facts })).toBe(expected);
});

test("only the gateway's leaf leads to a subtree, and only while it has the controllers", async () => {
  const root = await folderWith({ "cgroup.subtree_control": "memory pids\n" });
  expect([subtreeOf(join(root, GATEWAY_LEAF)), subtreeOf(join(root, "other.service"))]).toEqual([root, undefined]);
  writeFileSync(join(root, "cgroup.subtree_control"), "cpu pids\n");
  expect(subtreeOf(join(root, GATEWAY_LEAF))).toBeUndefined();
});

test("caches do not count, and a cgroup that was reset gets its bounds back and no longer knows the total", async () => {
  const stat = "anon 1000\nfile 90000\nkernel 5020\nkernel_stack 7\nsock 3\nshmem 400\nslab_reclaimable 5000\nslab_unreclaimable 9\n";
  const folder = await folderWith({ "memory.stat": stat, "memory.max": "4096\n", "pids.max": "max\n" });
  const cgroup = new SandboxCgroup(folder, LIMITS);
  expect(cgroup.memory()).toEqual({ total: 1423, shared: 423 });
  writeFileSync(join(folder, "memory.max"), "max\n");
  cgroup.memory();
  expect([readCgroup(folder, "memory.max"), readCgroup(folder, "pids.max")]).toEqual([String(1.25 * 2 ** 30), "612"]);
  expect(cgroup.memory().total).toBe(Number.POSITIVE_INFINITY);
});

test("abandoned cgroups are removed with the next one, unlike those that are new or in use", async () => {
  const root = await temporaryFolder();
  const [own, fresh] = [`sandbox-${Date.now()}-a`, `sandbox-${Date.now()}-b`];
  for (const name of [own, fresh, GATEWAY_LEAF, "sandbox-1-c", "sandbox-1-d/programs"])
    mkdirSync(join(root, name, "programs"), { recursive: true });
  await new SandboxCgroup(join(root, own), LIMITS).remove();
  expect(readdirSync(root).sort()).toEqual([GATEWAY_LEAF, "sandbox-1-d", fresh]);
});

test.each([
  ["v2", "0::/a.service\n", ["/a.service/memory.max", "/cgroup.controllers"], ["/a.service"], "/memory.max", false],
  ["the root of v2", "0::/\n", ["/cgroup.controllers"], [""], "/memory.max", true],
  ["v1", "4:memory:/a\n1:cpu,cpuacct:/b\n0::/\n", ["/memory/a", "/cpu"], ["/memory/a", "/cpu"], "/memory/memory.limit_in_bytes", true],
  ["no cgroups", "", [], [], "/memory/memory.limit_in_bytes", true],
])("with %s, a sandbox without a cgroup shows its limit", (_, memberships, existing, sources, file, isHidden) => {
  const full = (path: string) => `/sys/fs/cgroup${path}`;
  const steps = visibleLimit(4096, undefined, memberships, (path) => existing.map(full).includes(path));
  expect(steps.filter(({ kind }) => kind === "bind")).toMatchObject(sources.map((path) => ({ source: full(path), isWritable: false })));
  expect(steps).toContainEqual({ kind: "file", target: full(file), content: "4096\n" });
  expect(steps.some(({ kind }) => kind === "hide")).toBe(isHidden);
});
