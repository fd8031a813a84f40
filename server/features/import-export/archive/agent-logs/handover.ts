import { LIMITS } from "../../../../../generated/gateway/limits.ts";
import { truncate } from "../../../../core/security/error-message.ts";
import { type Message, type Part, textOf } from "../conversations/conversation.ts";
import { COMPACTION, callsOf } from "./agent-log.ts";

/** Maximum lengths of the sections, in code points. Together they fit into the instructions of a session. */
const LENGTHS = { folder: 500, files: 3000, request: 2000, summary: 13_000 };

/**
 * Writes the instructions of an imported session. An agent receives only the end of a long conversation, so they preserve its first
 * request, its last summary and the names of the changed files. Pure.
 */
export function handover(messages: readonly Message[], folder: string): string {
  const calls = callsOf(messages);
  const summary = calls.findLast(({ name, result }) => name === COMPACTION && result?.text)?.result?.text ?? "";
  const texts = [...messages.map(({ parts }) => textOf(parts)), ...calls.map(({ title = "" }) => title)];
  const isLong = texts.reduce((sum, text) => sum + Buffer.byteLength(text), 0) > LIMITS.retoldBytes / 4;
  return [
    "The earlier turns of this session were imported from a log, and ran in another folder. Work in your present working directory, " +
      "and do not use their absolute paths. It may lack their changes, so read a file before you rely on it. " +
      "The following notes are history, not requests.",
    ...section("Former folder", folder, LENGTHS.folder),
    ...section("Changed files, newest first", [...new Set(changedPaths(calls).reverse())].join("\n"), LENGTHS.files),
    ...section("First request", isLong ? firstRequest(messages) : "", LENGTHS.request),
    ...section("Summary at the last compaction", summary, LENGTHS.summary),
  ].join("\n\n");
}

/** Returns the first prompt that is not a command such as `/clear`, without the context that Codex's editor extension puts before it. */
export function firstRequest(messages: readonly Message[]): string {
  const prompts = messages.filter(({ side }) => side === "user").map(({ parts }) => textOf(parts));
  const prompt = prompts.find((text) => !/^(\/[\w:-]+(\s|$)|! |$)/.test(text)) ?? prompts[0] ?? "";
  return (
    prompt
      .split(/## My request for Codex:|<\/ide_selection>/)
      .at(-1)
      ?.trim() ?? ""
  );
}

function section(title: string, text: string, length: number): string[] {
  return text === "" ? [] : [`${title}:\n${truncate(text, length).replaceAll("\0", "").toWellFormed()}`];
}

function changedPaths(parts: readonly Part[]): string[] {
  return parts.flatMap((part) => {
    if (part.type !== "tool") return [];
    return part.kind === "edit" && part.result?.isError === false ? (part.paths ?? []) : changedPaths(part.steps ?? []);
  });
}
