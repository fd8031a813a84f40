import { existsSync, statSync } from "node:fs";

/** Settings of the kernel that root can write without any capability, and that bubblewrap leaves writable. */
const KERNEL_SETTINGS = ["sys", "fs", "acpi", "asound", "driver", "dynamic_debug", "latency_stats", "scsi"].map((name) => `/proc/${name}`);
/** The machine may mount a writable file system here at any time. */
const BINARY_FORMATS = "/proc/sys/fs/binfmt_misc";

/** The risk that remains in sandboxes of bubblewrap if `isMachineRoot` holds. */
export const ROOT_RISK = {
  cause:
    "The gateway runs as root, so programs in sandboxes own root's files: they can read all that are visible, and change the permissions of the machine's devices, such as /dev/null.",
  remedy: "Run the gateway as a dedicated user.",
};

/** Whether this process is root of the machine, and not only of a user namespace. The kernel then treats sandboxed programs as root, too. */
export function isMachineRoot(): boolean {
  return process.geteuid?.() === 0 && statSync("/proc/sys", { throwIfNoEntry: false })?.uid === 0;
}

/**
 * Returns the options of `bwrap` that make the kernel's settings read-only. Through `kernel.core_pattern`, a program could otherwise run a
 * command on the machine. Other users need none, and their nested sandboxes could not mount `/proc` with them.
 */
export function kernelProtection(): string[] {
  if (!isMachineRoot()) return [];
  const readOnly = KERNEL_SETTINGS.filter(existsSync).flatMap((path) => ["--ro-bind", path, path]);
  return existsSync(BINARY_FORMATS) ? [...readOnly, "--tmpfs", BINARY_FORMATS, "--remount-ro", BINARY_FORMATS] : readOnly;
}
