import { existsSync } from "node:fs";
import { join } from "node:path";
import type { MountStep } from "../mounts/mount-plan.ts";
import { CGROUP_MOUNT, cgroupIn } from "./cgroup-subtree.ts";

/** Java ignores cgroup v1 unless all of these are mounted. */
const V1_CONTROLLERS = ["memory", "cpu", "cpuacct", "cpuset"];

/**
 * Returns the steps that show a limit of memory where programs find that of a container. Node.js only reads the files. Java and .NET also
 * check the list of mounts and the type of the file system, so the files cover those of a real cgroup, which is read-only.
 *
 * @param own folder of the sandbox's cgroup, if it has one
 * @param memberships text of the gateway's `/proc/self/cgroup`
 */
export function visibleLimit(
  bytes: number,
  own: string | undefined,
  memberships: string,
  exists: (path: string) => boolean = existsSync,
): MountStep[] {
  const file = (name: string, value: string | number): MountStep => ({
    kind: "file",
    target: join(CGROUP_MOUNT, name),
    content: `${value}\n`,
  });
  const bind = (source: string, target = source): MountStep => ({ kind: "bind", source, target, isWritable: false });
  const limit = file("memory.max", bytes);
  // Java 25 ignores a cgroup without `cpu`.
  const v2 = [bind(own ?? cgroupIn(memberships), CGROUP_MOUNT), limit, file("cgroup.controllers", "cpu memory pids")];
  if (own !== undefined) return v2;
  // With the gateway's use, programs would conclude that no memory is left.
  const unused = file("memory.current", 0);
  if (exists(join(cgroupIn(memberships), "memory.max"))) return [...v2, unused, file("memory.stat", "")];

  // These have no file to cover, or show the whole machine. Hidden mounts stay in the list.
  const hide: MountStep = { kind: "hide", target: CGROUP_MOUNT, isFolder: true };
  if (exists(join(CGROUP_MOUNT, "cgroup.controllers"))) return [bind(CGROUP_MOUNT), hide, limit, file("memory.high", "max"), unused];
  const mounts = V1_CONTROLLERS.flatMap((name) => {
    const target = join(CGROUP_MOUNT, name);
    // A container has its own cgroup at the mount point.
    const source = [cgroupIn(memberships, name), target].find((path) => exists(path));
    return source === undefined ? [] : [bind(source, target)];
  });
  const v1 = [
    file("memory/memory.limit_in_bytes", bytes),
    file("memory/memory.soft_limit_in_bytes", bytes),
    file("memory/memory.usage_in_bytes", 0),
  ];
  return [...mounts, hide, ...v1];
}
