import { hash } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import { RepositoryFile as validateFile } from "../../../generated/gateway/config-validators.js";
import type { ErrorDetail, RepositoryFile, RepositoryPatch, RepositorySetup, SetupChoice } from "../../../generated/gateway/types.ts";
import { explain } from "../../../generated/runtime/validation.ts";
import { decodeText, TextFileError } from "../../../packages/text-files/decode-text.ts";
import { describePosition, fieldOffset } from "../../../packages/text-files/json-positions.ts";
import { blankComments, parseJsonWithComments } from "../../../packages/text-files/json-with-comments.ts";
import { isRecord } from "../../core/util/objects.ts";
import { isBranchPattern } from "../../sessions/git/session-branch.ts";
import { type FileContents, MAX_FILE_BYTES } from "../folders/read-files.ts";
import type { RepositoryFields } from "../remotes/repository-store.ts";
import { fromConductor, fromPaseo, patternsIn, type ToolSetup } from "./other-tools.ts";

export const OWN_FILE = "diminuendo.json";
const CONDUCTOR_FILES = [".conductor/settings.toml", ".conductor/settings.local.toml"];
const INCLUDE_FILE = ".worktreeinclude";
/** The files of Conductor and Paseo. */
export const TOOL_FILES: readonly string[] = [...CONDUCTOR_FILES, "conductor.json", "paseo.json"];
/** The files with a set-up, in the order of precedence. */
export const SETUP_FILES: readonly string[] = [OWN_FILE, ...TOOL_FILES, INCLUDE_FILE];

const COMMANDS = ["setupCommand", "runCommand", "testCommand", "fixCommand"] as const;
const FIELDS = [
  "setupCommand",
  "copyFiles",
  "runCommand",
  "testCommand",
  "testPaths",
  "testTimeLimitMs",
  "fixCommand",
  "branchPattern",
] as const;
/** Maximum number of unused fields that are named. */
const MAX_NAMED = 20;

/** The set-up that the files of a repository describe. */
export interface FileSetup {
  /** The file that takes precedence. */
  readonly path: string;
  /** Empty if there is a problem. */
  readonly settings: RepositorySetup;
  readonly choices: readonly SetupChoice[];
  readonly notes: readonly string[];
  /** Names a position and a rule, but no content. */
  readonly problem?: string;
  /** The fields of `diminuendo.json`; absent for another file, and if they are not all that it has. */
  readonly plain?: RepositoryFile;
}

/** The fields of a repository that a file is compared with. */
export type SavedSetup = Pick<RepositoryFields, "kind" | "reviewedSetups" | (typeof FIELDS)[number]>;

/** Returns the set-up in some of `SETUP_FILES`; null if there are none. */
export async function parseSetup(files: FileContents): Promise<FileSetup | null> {
  const present = SETUP_FILES.filter((name) => files.has(name));
  const [path] = present;
  if (path === undefined) return null;
  const used = new Set<string>();
  const read = (name: string) => {
    used.add(name);
    const bytes = files.get(name);
    if (bytes === null) throw new TextFileError(`${name} must be a regular file of at most ${MAX_FILE_BYTES} bytes.`);
    return bytes === undefined ? "" : decodeText(bytes, name).replace(/\r\n?/g, "\n");
  };
  try {
    const found = path === OWN_FILE ? parseOwnFile(read(path)) : await parseToolFiles(path, read);
    const hidden = present.filter((name) => !used.has(name)).map((name) => `${name} is not used, because ${path} takes precedence.`);
    return { path, ...found, notes: [...found.notes, ...hidden] };
  } catch (error) {
    if (error instanceof TextFileError) return { path, settings: {}, choices: [], notes: [], problem: error.message };
    throw error;
  }
}

/** @throws TextFileError */
function parseOwnFile(text: string): Omit<FileSetup, "path"> {
  const isEmptyCommand = ([name, value]: [string, unknown]) =>
    COMMANDS.some((field) => field === name) && typeof value === "string" && value.trim() === "";
  const fields = Object.fromEntries(Object.entries(parseObject(text, OWN_FILE)).filter((entry) => !isEmptyCommand(entry)));
  const at = (...path: (string | number)[]) => `${describePosition(OWN_FILE, text, fieldOffset(text, path))}: ${path.join("/")}`;
  const violation = violationOf(fields);
  if (violation !== undefined) {
    const [, field = "", ...items] = violation.path.split("/");
    throw new TextFileError(`${at(field, ...items.map(Number))} ${violation.message}.`);
  }
  // Not an error, because a colleague's newer version may have written it.
  const unknown = Object.keys(fields).filter((name) => name !== "$schema" && !FIELDS.some((field) => field === name));
  const notes = unknown.slice(0, MAX_NAMED).map((name) => `${at(name)} is not used. The fields are ${FIELDS.join(", ")}.`);
  const isPlain = unknown.length === 0 && blankComments(text) === text;
  return { settings: setupOf(fields), choices: [], notes, ...(isPlain && { plain: fields }) };
}

/** @throws TextFileError */
async function parseToolFiles(path: string, read: (name: string) => string): Promise<Omit<FileSetup, "path">> {
  let found: ToolSetup = { settings: {}, choices: [], taken: [], unused: [] };
  if (path === "paseo.json") found = fromPaseo(parseObject(read(path), path));
  else if (path === "conductor.json") found = fromConductor([parseObject(read(path), path)]);
  else if (path !== INCLUDE_FILE)
    found = fromConductor(await Promise.all(CONDUCTOR_FILES.map(async (name) => parseToml(read(name), name))));
  const included = patternsIn(read(INCLUDE_FILE));
  const copyFiles = [...new Set([...(included.length > 0 ? included : (found.settings.copyFiles ?? [])), ...found.taken])];
  const settings = { ...found.settings, copyFiles };
  const violation = violationOf(settings);
  if (violation !== undefined) throw new TextFileError(`${path}: The value for ${violation.path.slice(1)} ${violation.message}.`);
  const choices = found.choices.filter((choice) => violationOf(choice.settings) === undefined);
  const unused = [...new Set(found.unused)];
  const named = `${unused.slice(0, MAX_NAMED).join(", ")}${unused.length > MAX_NAMED ? " and more" : ""}`;
  return { settings: setupOf(settings), choices, notes: unused.length === 0 ? [] : [`Not used from ${path}: ${named}.`] };
}

/** @throws TextFileError */
function parseObject(text: string, path: string): Record<string, unknown> {
  const value = parseJsonWithComments(text, path);
  if (isRecord(value)) return value;
  const json = blankComments(text);
  throw new TextFileError(`${describePosition(path, json, json.search(/\S/))}: The file must contain an object.`);
}

/** @throws TextFileError */
async function parseToml(text: string, path: string): Promise<Record<string, unknown>> {
  const { parse, TomlError } = await import("smol-toml");
  try {
    return parse(text);
  } catch (error) {
    const position = error instanceof TomlError ? `, line ${error.line}, column ${error.column}` : "";
    throw new TextFileError(`${path}${position}: This is not valid TOML.`);
  }
}

/** Returns the first rule that some settings break. Pure. */
export function violationOf(settings: object): ErrorDetail | undefined {
  return validateFile(settings) ? textViolationOf(settings) : explain(validateFile.errors)[0];
}

/** Like `violationOf`, for the rules that the schema does not express. Pure. */
export function textViolationOf(settings: Partial<SavedSetup> | RepositoryPatch): ErrorDetail | undefined {
  for (const field of COMMANDS) {
    if (settings[field]?.includes("\0")) return { path: `/${field}`, message: "must not contain a null character" };
    // The shell exits with 0 for a blank command, so every attempt would pass.
    if (field !== "setupCommand" && settings[field]?.trim() === "") return { path: `/${field}`, message: "must not be blank" };
  }
  for (const field of ["copyFiles", "testPaths"] as const) {
    const index = settings[field]?.findIndex((pattern) => /[\0\r\n]/.test(pattern)) ?? -1;
    if (index !== -1) return { path: `/${field}/${index}`, message: "must be one line" };
  }
  if (settings.branchPattern == null || isBranchPattern(settings.branchPattern)) return undefined;
  return { path: "/branchPattern", message: "must be the name of a branch, in which only {user}, {slug} and {id} are placeholders" };
}

/** Returns the settings among some fields in a fixed order, without null and empty lists. Pure. */
export function setupOf(fields: Partial<Record<(typeof FIELDS)[number], unknown>>): RepositorySetup {
  const entries = FIELDS.map((name) => [name, fields[name]] as const);
  return Object.fromEntries(entries.filter(([, value]) => (Array.isArray(value) ? value.length > 0 : value != null)));
}

/** Returns the hash by which a review is remembered. Comments and formatting do not change it. Pure. */
export function hashOf(file: Pick<FileSetup, "settings" | "problem"> | null): string {
  return hash("sha256", JSON.stringify(file && (file.problem ?? file.settings)));
}

/** Returns the settings that accepting a file leads to. `diminuendo.json` replaces all of them, another file only those that it has. Pure. */
export function accepted({ path, settings }: FileSetup, saved: SavedSetup): RepositorySetup {
  const all = path === OWN_FILE ? settings : { ...saved, ...settings };
  return setupOf(saved.kind === "folder" ? all : { ...all, copyFiles: null });
}

/** Whether a file is invalid, or would change the saved settings. Pure. */
export function differs(file: FileSetup, saved: SavedSetup): boolean {
  return file.problem !== undefined || !isDeepStrictEqual(accepted(file, saved), setupOf(saved));
}

/** Whether a file would change the saved settings, and nobody has seen it. Pure. */
export function isUnreviewed(file: FileSetup, saved: SavedSetup): boolean {
  return differs(file, saved) && !saved.reviewedSetups?.includes(hashOf(file));
}
