import { existsSync, mkdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { orElse, readProc } from "../../process/process-table.ts";

/*
 * The subtree of cgroup v2 that is delegated to the gateway. A cgroup that passes controllers on cannot have processes, so the gateway and
 * its agent hosts are in a leaf beside the sandboxes. Each of them finds the subtree by its own position.
 */

export const CGROUP_MOUNT = "/sys/fs/cgroup";
export const GATEWAY_LEAF = "diminuendo-gateway";
const NEEDED_CONTROLLERS = ["memory", "pids"];
/** Ten times that of a sandbox. */
const GATEWAY_CPU_WEIGHT = 1000;
/** Maximum number of passes over processes that keep starting others. */
const MAX_MOVES = 10;

/** Returns the folder of the cgroup v2 of a process. It does not exist on a machine with cgroup v1. */
export function cgroupOf(pid: number): string {
  return cgroupIn(readProc(`${pid}/cgroup`));
}

/** Returns the folder that the text of `/proc/{pid}/cgroup` names for v2, or for a controller of v1. Pure. */
export function cgroupIn(memberships: string, controller = ""): string {
  const found = [...memberships.matchAll(/^\d+:([^:]*):\/(.*)$/gm)].find(([, names = ""]) => names.split(",").includes(controller));
  return join(CGROUP_MOUNT, controller, found?.[2] ?? "");
}

/** Returns the subtree in which the processes of a cgroup can limit sandboxes; undefined if there is none. */
export function subtreeOf(cgroup: string): string | undefined {
  return basename(cgroup) === GATEWAY_LEAF && listsControllers(dirname(cgroup), "cgroup.subtree_control") ? dirname(cgroup) : undefined;
}

/** Properties of a process and its cgroup. */
export interface CgroupFacts {
  readonly pid: number;
  readonly user: number;
  /** ID of the process that systemd has started. */
  readonly servicePid: number;
  readonly owner: number;
  readonly parentOwner: number;
  readonly members: readonly number[];
}

/**
 * Whether a cgroup was delegated to a process. Permission to write proves nothing: root owns all cgroups, a desktop's user owns that of each
 * terminal, and the gateway may be a child of another service. Pure.
 */
export function isDelegated({ pid, user, servicePid, owner, parentOwner, members }: CgroupFacts): boolean {
  return user !== 0 && owner === user && parentOwner !== user && (servicePid === pid || members.every((member) => member === pid));
}

/** Prepares the cgroup of this process for sandboxes if it is delegated, and else changes nothing. @throws NodeJS.ErrnoException */
export function claimSubtree(): void {
  const own = cgroupOf(process.pid);
  // After a reload, the process is in the leaf already.
  const root = basename(own) === GATEWAY_LEAF ? dirname(own) : own;
  if (!listsControllers(root, "cgroup.controllers") || (root === own && !isDelegated(factsOf(own)))) return;
  const leaf = join(root, GATEWAY_LEAF);
  mkdirSync(leaf, { recursive: true });
  // This includes an agent host that has started before the delegation.
  for (let pass = 0; pass < MAX_MOVES && membersOf(root).length > 0; pass++) {
    for (const pid of membersOf(root)) orElse(() => writeCgroup(leaf, { "cgroup.procs": pid }), undefined);
  }
  const controllers = readCgroup(root, "cgroup.controllers").split(" ");
  const enabled = [...NEEDED_CONTROLLERS, "cpu"].filter((name) => controllers.includes(name));
  writeCgroup(root, { "cgroup.subtree_control": enabled.map((name) => `+${name}`).join(" ") });
  // Node.js reads only the limit of its own cgroup, and the default of `MAX_RUNNING_AGENTS` follows from that.
  const inherited = Object.fromEntries(["memory.max", "memory.high"].map((file) => [file, readCgroup(root, file)]));
  writeCgroup(leaf, { ...inherited, "cpu.weight": GATEWAY_CPU_WEIGHT });
}

/** Returns the content of a cgroup's file; empty if it cannot be read. */
export function readCgroup(folder: string, file: string): string {
  return orElse(() => readFileSync(join(folder, file), "utf8").trim(), "");
}

/** Writes those of the files that the cgroup has. They depend on the kernel and the controllers. */
export function writeCgroup(folder: string, values: Readonly<Record<string, string | number>>): void {
  for (const [file, value] of Object.entries(values)) if (existsSync(join(folder, file))) writeFileSync(join(folder, file), String(value));
}

function listsControllers(folder: string, file: string): boolean {
  const listed = readCgroup(folder, file).split(" ");
  return NEEDED_CONTROLLERS.every((name) => listed.includes(name));
}

function membersOf(folder: string): number[] {
  return readCgroup(folder, "cgroup.procs").match(/\d+/g)?.map(Number) ?? [];
}

function factsOf(folder: string): CgroupFacts {
  return {
    pid: process.pid,
    user: process.geteuid?.() ?? 0,
    servicePid: Number(process.env["SYSTEMD_EXEC_PID"]),
    owner: statSync(folder).uid,
    parentOwner: statSync(dirname(folder)).uid,
    members: membersOf(folder),
  };
}
