import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { onTestFinished } from "vitest";

/** A container that has not started, with the settings of its image. */
export interface Container {
  /** Folder with its file system. */
  readonly root: string;
  readonly User: string;
  readonly WorkingDir: string;
  readonly Env: readonly string[];
  readonly Entrypoint: readonly string[];
  readonly Cmd: readonly string[];
  readonly Healthcheck: { readonly Test: readonly string[] };
}

export interface ContainerProcess {
  /** Returns its standard output and standard error so far. */
  output(): string;
  readonly exitCode: Promise<unknown>;
}

const HOME = "/home/node";
/** Sandboxes need a `/proc` without masked paths, as `systempaths=unconfined` gives it in Docker. Takes a user, a group and a command. */
const ENTER = `mount -t proc proc /proc; user=$1 group=$2; shift 2
exec setpriv --reuid "$user" --regid "$group" --clear-groups --bounding-set=-all "$@" 2>&1`;

/**
 * Starts a command as process 1 of a container, in the caller's network. It has the image's user and variables, no capabilities, and a
 * read-only root. It ends with the test. `buildah run` cannot replace this, because bubblewrap does not start in its chroot.
 */
export function runInContainer(container: Container, command: readonly string[], variables: readonly string[] = []): ContainerProcess {
  const { root, User, WorkingDir, Env } = container;
  const args = [
    ...["--unshare-pid", "--as-pid-1", "--cap-add", "ALL", "--clearenv"],
    ...["--ro-bind", root, "/", "--dev", "/dev", "--proc", "/proc", "--perms", "1777", "--tmpfs", "/tmp", "--chmod", "1777", "/dev/shm"],
    ...[WorkingDir, HOME].flatMap((path) => ["--bind", join(root, path), path]),
    ...[`HOME=${HOME}`, ...Env, ...variables].flatMap((variable) => ["--setenv", ...variable.split(/=(.*)/s, 2)]),
    ...["--chdir", WorkingDir, "sh", "-ec", ENTER, "sh", ...User.split(":"), ...command],
  ];
  // The change of the user would cancel `--die-with-parent`, so an outer PID namespace ends the processes.
  const child = spawn("unshare", ["--pid", "--fork", "--kill-child", "--mount-proc", "bwrap", ...args], {
    stdio: ["ignore", "pipe", "inherit"],
  });
  let output = "";
  child.stdout.setEncoding("utf8").on("data", (text: string) => {
    output += text;
  });
  const exitCode = once(child, "close").then(([code]) => code);
  onTestFinished(async () => void (child.kill("SIGKILL") && (await exitCode)));
  return { output: () => output, exitCode };
}
