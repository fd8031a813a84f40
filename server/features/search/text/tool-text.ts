import { win32 } from "node:path";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { ToolCallUpdate, ToolKind } from "../../../../generated/gateway/types.ts";
import { PATCHED_FILE } from "../../../core/util/patched-file.ts";
import { digestOf, linesOf } from "./output-digest.ts";
import { textPrefix } from "./words.ts";

/** The last reported state of a tool call. */
export interface ToolState extends Pick<ToolCallUpdate, "title" | "kind" | "input" | "locations" | "content" | "output"> {
  toolName?: string;
  /** Output of its terminals. */
  printed?: string;
  /** Reason for its failure; absent unless it has failed. */
  message?: string;
}

const CHANGING: readonly (ToolKind | undefined)[] = ["edit", "delete", "move"];
/** Kinds of tools whose results repeat files, pages or thoughts. */
const QUOTING: readonly (ToolKind | undefined)[] = [...CHANGING, "read", "search", "fetch", "think"];
const PATH_FIELD = /paths?$|^file(_?name)?s?$|_file$|^(source|destination)$/i;
/** Images and other binary data in Base64. */
const ENCODED = /(?<![\w+/])[\w+/]{200}[\w+/]*/g;
const MAX_DEPTH = 8;

/** Returns the lines by which a tool call is found. Pure. */
export function linesOfTool(tool: ToolState): string[] {
  const { toolName = "", title = "", kind, input, content = [], output, printed = "", message } = tool;
  const given = CHANGING.includes(kind) ? [] : textsIn(input);
  const name = toolName === (kind ?? "other") || title.includes(toolName) ? "" : toolName;
  const call = withoutRepeated([name, title, ...given, ...pathsOf(tool)]);
  const shown = content.flatMap((block) => (block.type === "text" ? block.text : []));
  const returned = message === undefined && QUOTING.includes(kind) ? [] : [...shown, ...textsIn(output)];
  return [...linesOf(call.replace(ENCODED, "")), ...digestOf([printed, ...returned, message ?? ""].join("\n").replace(ENCODED, ""))];
}

/** Returns the paths that a tool call has changed. A file that it names in both ways has only its relative path. Pure. */
export function pathsChangedBy(tool: ToolState): string[] {
  if (tool.message !== undefined) return [];
  const paths = new Set(CHANGING.includes(tool.kind) ? pathsOf(tool) : patchedPaths(tool));
  const location = tool.locations?.[0]?.path;
  return [...paths].filter((path) => location === undefined || !isAbsoluteOf(path, location));
}

function isAbsoluteOf(path: string, relative: string): boolean {
  return win32.isAbsolute(path) && path.replaceAll("\\", "/").endsWith(`/${relative}`);
}

function pathsOf(tool: ToolState): string[] {
  return [...textsIn(tool.input, PATH_FIELD), ...(tool.locations ?? []).map(({ path }) => path), ...patchedPaths(tool)];
}

function patchedPaths({ input, content = [] }: ToolState): string[] {
  const headers = textsIn(input)
    .filter((text) => text.includes("*** "))
    .flatMap((text) => Array.from(text.matchAll(PATCHED_FILE), ([, , path = ""]) => path));
  return [...headers, ...content.flatMap((block) => (block.type === "diff" ? block.path : []))];
}

/** Returns the strings in a JSON value. @param fields pattern for the names of their fields */
function textsIn(value: unknown, fields?: RegExp, name = "", depth = 0): string[] {
  if (typeof value === "string") return fields?.test(name) === false ? [] : [value];
  if (typeof value !== "object" || value === null || depth === MAX_DEPTH) return [];
  return Object.entries(value).flatMap(([key, inner]) => textsIn(inner, fields, Array.isArray(value) ? name : key, depth + 1));
}

/** Joins texts. Omits those that repeat a part of the title, or of another text at the start. */
function withoutRepeated(texts: readonly string[]): string {
  let joined = "";
  for (const text of texts) {
    // A single word may be an argument of a command, which has to stay complete.
    const isRepeated = joined.length < LIMITS.searchOutputLength && /[\s/]/.test(text) && `${joined} `.includes(` ${text} `);
    if (!isRepeated && text !== "") joined += ` ${text}`;
  }
  return textPrefix(joined, LIMITS.searchTextLength);
}
