import { join, posix } from "node:path";
import { ACCOUNT_SECRETS } from "../../../core/storage/data-folder/folder-rules.ts";
import { namesIn } from "../../../core/util/files.ts";
import { nullIfMissing } from "../../../files/workspace/workspace-path.ts";

/* All paths are relative to a data folder. In a pattern, `*` stands for one name. */

const SIGN_INS = ["sign-ins/*", "tenants/*/sign-ins/*/*"];
/** Files that running agents depend on. */
const ACCESS = [...SIGN_INS, "tenants/*/host-grants.json"];
/** Files that agent hosts or `doctor` read, and that are therefore on the disk of each gateway. Only old data has the last one. */
export const COPIED = [...ACCESS, "programs/*/choice.json", "assistant.json", "sandbox-defaults"];
export const KEY_FILES = [
  ...COPIED,
  ACCOUNT_SECRETS,
  "api-keys/secret",
  "api-keys/tenants/*",
  "audiences.json",
  "encryption-keys",
  "podium/*",
];
/** They hold no secret, and their loss with a key would loosen a restriction. */
const UNSEALED = ["audiences.json", "sandbox-defaults"];

/** Returns the part of a path that matches one of some patterns. */
function matchOf(patterns: readonly string[], path: string): string | undefined {
  const names = path.split("/");
  const matches = (pattern: string[]) => pattern.length <= names.length && pattern.every((name, at) => name === "*" || name === names[at]);
  const found = patterns.map((pattern) => pattern.split("/")).find(matches);
  return found && names.slice(0, found.length).join("/");
}

export const isCopied = (path: string): boolean => matchOf(COPIED, path) !== undefined;
export const givesAccess = (path: string): boolean => matchOf(ACCESS, path) !== undefined;
export const isSignIn = (path: string): boolean => matchOf(SIGN_INS, path) !== undefined;
export const isSealed = (path: string): boolean => !UNSEALED.includes(path);

/** Returns the folder of the sign-in that a file belongs to; else the file itself. */
export function unitOf(path: string): string {
  return /^sign-ins\/[^/]+\.tenants\/[^/]+/.exec(path)?.[0] ?? matchOf(SIGN_INS, path) ?? path;
}

/** Returns an empty text for a file of no tenant. */
export function tenantOf(path: string): string {
  return /^(?:sign-ins\/[^/]+\.)?tenants\/([^/]+)/.exec(path)?.[1] ?? "";
}

/** Lists the entries of a data folder that match patterns. */
export async function findEntries(root: string, patterns: readonly string[]): Promise<string[]> {
  const below = async (folder: string, [wanted, ...rest]: string[]): Promise<string[]> => {
    if (wanted === undefined) return [folder];
    const names = ((await namesIn(join(root, folder)).catch(nullIfMissing)) ?? []).filter((name) => wanted === "*" || name === wanted);
    return (await Promise.all(names.map((name) => below(posix.join(folder, name), rest)))).flat();
  };
  return (await Promise.all(patterns.map((pattern) => below("", pattern.split("/"))))).flat();
}
