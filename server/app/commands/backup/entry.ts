import { isUtf8 } from "node:buffer";
import type { Header } from "tar-stream";
import { type BytePath, pathBytes, toBytePath } from "../../../core/util/byte-path.ts";

/** A file, folder or link in an archive. */
export interface Entry {
  readonly path: BytePath;
  readonly type: "file" | "directory" | "symlink";
  readonly mode: number;
  /** In Unix seconds. */
  readonly mtime: number;
  readonly size: number;
  /** Empty unless it is a link. */
  readonly target: BytePath;
}

/** Extended headers with the base64 of names that are not UTF-8. */
const RAW_PATH = "DIMINUENDO.path";
const RAW_TARGET = "DIMINUENDO.linkpath";
const PERMISSIONS = 0o777;
/** The library replaces a mode of 0 by a default, and ignores this bit. */
const NOT_ZERO = 0o100000;
/** Latest time that the library can write, in Unix seconds. */
const LAST_SECOND = 2 ** 31 - 1;

/** Returns a path for a message. An agent may have put control characters into it. */
export function displayPath(path: BytePath): string {
  return JSON.stringify(pathBytes(path).toString()).replace(/\p{Cc}/gu, "?");
}

/** Returns the mode and time of a file as an archive can store them. */
export function storedFacts({ mode, mtimeMs }: { mode: number; mtimeMs: number }): Pick<Entry, "mode" | "mtime"> {
  return { mode: mode & PERMISSIONS, mtime: Math.min(Math.max(Math.floor(mtimeMs / 1000), 0), LAST_SECOND) };
}

export function toHeader({ path, type, mode, mtime, size, target }: Entry): Partial<Header> & Pick<Header, "name"> {
  const [name, linkname] = [pathBytes(path), pathBytes(target)];
  const pax = {
    ...(!isUtf8(name) && { [RAW_PATH]: name.toString("base64") }),
    ...(!isUtf8(linkname) && { [RAW_TARGET]: linkname.toString("base64") }),
  };
  return {
    name: name.toString(),
    linkname: linkname.toString(),
    type,
    mode: mode | NOT_ZERO,
    mtime: new Date(mtime * 1000),
    size,
    ...(Object.keys(pax).length > 0 && { pax }),
  };
}

/** Returns null for a type that backups do not have. */
export function fromHeader({ name, linkname, type, mode, mtime, size, pax }: Header): Entry | null {
  if (type !== "file" && type !== "directory" && type !== "symlink") return null;
  const pathOf = (key: string, text: string) => {
    const raw = (pax as Record<string, string> | null)?.[key];
    return raw === undefined ? toBytePath(text) : Buffer.from(raw, "base64").toString("latin1");
  };
  const facts = storedFacts({ mode, mtimeMs: mtime.getTime() });
  return { path: pathOf(RAW_PATH, name), type, ...facts, size, target: pathOf(RAW_TARGET, linkname ?? "") };
}

/** Returns the text by which the header of an entry counts in the checksum. */
export function checkedText({ path, type, mode, mtime, size, target }: Entry): string {
  return JSON.stringify([path, type, mode, mtime, size, target]);
}
