import { mkdirSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

/* Runs a gateway as if on its own machine, in namespaces of Linux. The machines share the system, the program and the loopback network. */

/** Values of `GATEWAY_ROLE`. */
export type Role = "all" | "front" | "worker";

/** A command line, and the variables that name its folders. */
export interface Launch {
  readonly program: string;
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
}

/** Covers the parent of the folder `$0`, and mounts only that folder again. */
const HIDE_OTHER_DISKS = '(cd "$0"; mount -t tmpfs tmpfs "$(dirname "$0")"; mkdir "$0"; mount --no-canonicalize --bind . "$0")';
const PID_NAMESPACE = ["--pid", "--fork", "--kill-child", "--mount-proc"];

/**
 * Creates the data, home and temporary folders on a disk. Returns how to run a command for which the disks beside it do not exist.
 *
 * @param isContainer whether all processes of the machine end with the command. It is then not the started process: see `commandPid`
 */
export function onMachine(disk: string, command: readonly string[], isContainer = false): Launch {
  const folders = { DATA_DIR: join(disk, "data"), HOME: join(disk, "home"), TMPDIR: join(disk, "tmp") };
  for (const folder of Object.values(folders)) mkdirSync(folder, { recursive: true, mode: 0o700 });
  const [uid, gid] = [process.getuid?.(), process.getgid?.()];
  // Another user is root only to mount.
  const [asRoot, asUser] = uid === 0 ? [[], []] : [["--map-root-user"], ["unshare", `--map-user=${uid}`, `--map-group=${gid}`]];
  // In a container the shell stays as process 1 to reap orphans, which Node.js would not.
  const script = `${HIDE_OTHER_DISKS}; ${isContainer ? '"$@"; exit' : 'exec "$@"'}`;
  return {
    program: "unshare",
    args: [...asRoot, "--mount", ...(isContainer ? PID_NAMESPACE : []), "sh", "-ec", script, disk, ...asUser, ...command],
    env: { ...folders, NODE_COMPILE_CACHE: process.env["NODE_COMPILE_CACHE"] ?? join(tmpdir(), "node-compile-cache") },
  };
}

/** Returns the ID of the command that runs in a container. @param pid ID of the started process */
export function commandPid(pid: number): number {
  const firstChild = (parent: number) => Number.parseInt(readFileSync(`/proc/${parent}/task/${parent}/children`, "utf8"), 10);
  return firstChild(firstChild(pid));
}
