import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";
import { unzipSync } from "node:zlib";
import type { Environment } from "../../../agents/process/process-environment.ts";
import { isRecord } from "../../../core/util/objects.ts";

/** Variables with a list of folders. */
export const FOLDER_LIST = /(PATH|_DIRS)$/;
const MISE_FILES = ["mise.toml", ".mise.toml", "mise.local.toml", ".mise.local.toml", "mise", ".mise", ".config/mise.toml", ".config/mise"];
/** Value by which Bundler records that a variable was not set. */
const BUNDLER_UNSET = "BUNDLER_ENVIRONMENT_PRESERVER_INTENTIONALLY_NIL";

/** Undoes the changes that Bundler, direnv and mise have made for a project, and have recorded in their own variables. */
export function withoutRecordedChanges(given: Environment, repository: string): Environment {
  const env = { ...given };
  for (const [record, original] of Object.entries(given)) {
    const name = /^BUNDLER_ORIG_(\w+)$/.exec(record)?.[1];
    if (name !== undefined) undo(env, name, original === BUNDLER_UNSET ? undefined : original, env[name]);
  }
  const [before, after] = changeIn(env["DIRENV_DIFF"], ["p", "n"], (bytes) => JSON.parse(bytes.toString()));
  for (const name of Object.keys({ ...before, ...after })) undo(env, name, before[name], after[name]);
  // Without settings in the repository, the variables of mise are the user's. Those that name its tools, such as JAVA_HOME, always stay.
  if (!MISE_FILES.some((name) => existsSync(join(repository, name)))) return env;
  const [old, set] = changeIn(env["__MISE_DIFF"], ["old", "new"], readMessagePack);
  for (const [name, value] of Object.entries(set)) if (name !== "PATH" && !value.includes("/installs/")) undo(env, name, old[name], value);
  return env;
}

/** Gives a variable its former value. Keeps what has changed since. */
function undo(env: Environment, name: string, before: string | undefined, after: string | undefined): void {
  const current = env[name];
  if (current === after) {
    if (before === undefined) delete env[name];
    else env[name] = before;
  } else if (current !== undefined && FOLDER_LIST.test(name)) {
    const added = new Set(after?.split(delimiter)).difference(new Set(before?.split(delimiter)));
    const folders = current.split(delimiter).filter((folder) => !added.has(folder));
    env[name] = folders.join(delimiter);
  }
}

/** Returns the variables before and after a change, from its compressed record. Both are empty if that is missing or has another format. */
function changeIn(record: string | undefined, fields: [string, string], parse: (bytes: Buffer) => unknown): [Environment, Environment] {
  try {
    const change = parse(unzipSync(Buffer.from(record ?? "", "base64")));
    const variablesIn = (field: string): Environment => {
      const entries = isRecord(change) && isRecord(change[field]) ? Object.entries(change[field]) : [];
      return Object.fromEntries(entries.flatMap(([name, value]) => (typeof value === "string" ? [[name, value]] : [])));
    };
    return [variablesIn(fields[0]), variablesIn(fields[1])];
  } catch {
    return [{}, {}];
  }
}

/** Reads MessagePack that has only maps, arrays and texts. @throws RangeError for any other */
function readMessagePack(bytes: Buffer): unknown {
  let offset = 0;
  const take = (length: number) => {
    offset += length;
    return bytes.subarray(offset - length, offset);
  };
  const number = (length: number) => take(length).readUIntBE(0, length);
  const read = (): unknown => {
    const tag = number(1);
    if (tag >> 5 === 0b101) return take(tag & 0x1f).toString();
    if (tag >= 0xd9 && tag <= 0xdb) return take(number(2 ** (tag - 0xd9))).toString();
    const isMap = tag >> 4 === 0x8 || tag === 0xde;
    if (!isMap && tag >> 4 !== 0x9 && tag !== 0xdc) throw new RangeError(`MessagePack has the unexpected type ${tag}.`);
    const length = tag < 0xa0 ? tag & 0xf : number(2);
    return isMap ? Object.fromEntries(Array.from({ length }, () => [read(), read()])) : Array.from({ length }, read);
  };
  return read();
}
