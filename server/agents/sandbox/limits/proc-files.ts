import { closeSync, opendirSync, openSync, readlinkSync, readSync, type Stats, statSync } from "node:fs";

/* These reads are synchronous: the kernel answers them from memory, and the thread pool would cost several times as much. */

/** Maximum number of descriptors that are examined in a process. */
const MAX_DESCRIPTORS = 1024;
/** Receives a file. Its size bounds each read, because a program controls the length of some files, such as its list of mounts. */
const BUFFER = Buffer.allocUnsafeSlow(1024 ** 2);

/** Returns the result of a read, or the fallback if the process has exited or denies it. */
export function orElse<T>(read: () => T, fallback: T): T {
  try {
    return read();
  } catch {
    return fallback;
  }
}

/** Returns the first MiB of a file below `/proc`; empty if it cannot be read. */
export function readProc(path: string): string {
  return orElse(() => {
    const descriptor = openSync(`/proc/${path}`, "r");
    try {
      for (let length = 0; ; ) {
        const count = readSync(descriptor, BUFFER, length, BUFFER.length - length, null);
        if (count === 0) return BUFFER.toString("utf8", 0, length);
        length += count;
      }
    } finally {
      closeSync(descriptor);
    }
  }, "");
}

/** Returns the first names in a folder below `/proc`; none if it cannot be read. */
export function listProc(path: string, maxNames = Number.POSITIVE_INFINITY): string[] {
  return orElse(() => {
    const folder = opendirSync(`/proc/${path}`);
    try {
      const names: string[] = [];
      for (let entry = folder.readSync(); entry !== null && names.length < maxNames; entry = folder.readSync()) names.push(entry.name);
      return names;
    } finally {
      folder.closeSync();
    }
  }, []);
}

/** Returns the number that follows a name at the start of a line other than the first; undefined if there is no such line. */
export function numberAfter(text: string, name: string): number | undefined {
  const start = text.indexOf(`\n${name}`);
  return start === -1 ? undefined : Number.parseInt(text.slice(start + name.length + 1, start + name.length + 40), 10);
}

/** Returns the sum of fields that are given in KiB, in bytes. */
export function bytesIn(text: string, ...names: string[]): number {
  return names.reduce((sum, name) => sum + (numberAfter(text, `${name}:`) ?? 0), 0) * 1024;
}

/** Returns the open files of a process that no folder lists, and whose former path has a prefix. */
export function unlinkedFiles(path: string, prefix: string): Stats[] {
  return listProc(`${path}/fd`, MAX_DESCRIPTORS)
    .flatMap((name) =>
      orElse(() => {
        const link = `/proc/${path}/fd/${name}`;
        const target = readlinkSync(link);
        return target.startsWith(prefix) && target.endsWith(" (deleted)") ? [statSync(link)] : [];
      }, []),
    )
    .filter(({ nlink }) => nlink === 0);
}

/** Returns the writable file systems in memory that a process sees, each with its device number and a path that leads to it. */
export function memoryMountsOf(path: string): { device: string; folder: string }[] {
  return [...readProc(`${path}/mountinfo`).matchAll(/^\d+ \d+ (\S+) \S+ (\S+) rw.* - tmpfs /gm)].map(([, device = "", target = ""]) => ({
    device,
    folder: `/proc/${path}/root${target.replace(/\\([0-7]{3})/g, (_, code: string) => String.fromCharCode(Number.parseInt(code, 8)))}`,
  }));
}
