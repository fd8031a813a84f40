import { LIMITS } from "../../../../../generated/gateway/limits.ts";
import { COMPACTION_CALL } from "../../../../agents/acp/updates/compactions.ts";
import { truncate } from "../../../../core/security/error-message.ts";
import { promptTitle } from "../../../../sessions/session-naming.ts";
import { joinedText, type Message, type Part } from "../conversations/conversation.ts";
import { callsOf } from "./agent-log.ts";

/** Maximum lengths of the sections, in code points. Together they fit into the instructions of a session. */
const LENGTHS = { folder: 500, files: 3000, request: 2000, summary: 13_000 };
/** A slash command, a shell command, or a prompt without text. */
const COMMAND = /^(\/[\w:-]+(\s|$)|! |$)/;
/** The sentences with which Claude Code and Codex pass an accepted plan to a new session. */
const PLAN_PREFACE = /^(Implement the following plan:|A previous agent produced the plan below.*)/;

/**
 * Writes the instructions of an imported session. An agent receives only the end of a long conversation, so they preserve its first
 * request, its last summary and the names of the changed files. Pure.
 */
export function handover(messages: readonly Message[], folder: string): string {
  const calls = callsOf(messages);
  const summary = calls.findLast(({ name, result }) => name === COMPACTION_CALL.name && result?.text)?.result?.text ?? "";
  const texts = [...messages.map(({ parts }) => joinedText(parts)), ...calls.map(({ title = "" }) => title)];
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

/**
 * Returns the first prompt that states a task, without the context that Codex's editor extension puts before it. A command does so if it
 * has arguments and the model has answered it, unlike `/clear` or `/model opus`.
 */
export function firstRequest(messages: readonly Message[]): string {
  const prompts = messages.flatMap(({ side, parts }, at) =>
    side === "user" ? { text: joinedText(parts), isAnswered: isFromModel(messages[at + 1]) } : [],
  );
  const task = prompts.find(({ text, isAnswered }) => !COMMAND.test(text) || (isAnswered && /^\/\S+\s+\S/.test(text)));
  const prompt = (task ?? prompts.find(({ isAnswered }) => isAnswered) ?? prompts[0])?.text ?? "";
  return (
    prompt
      .split(/## My request for Codex:|<\/ide_selection>/)
      .at(-1)
      ?.trim() ?? ""
  );
}

/** Returns the title of a log that has none. A plan has that of its heading. Pure. */
export function titleOfRequest(messages: readonly Message[]): string {
  const request = firstRequest(messages);
  // All uses of a prompt template share its leading section heading.
  const task = PLAN_PREFACE.test(request) ? withoutPlanPreface(request) : request.replace(/^#{2,6} .*/, "");
  return promptTitle(task) ?? promptTitle(request) ?? "";
}

/** Returns a plan from its heading on, without a label such as "Plan:", which most plans share. */
function withoutPlanPreface(request: string): string {
  const plan = request.replace(PLAN_PREFACE, "").trimStart();
  return plan.replace(/^#+ (Implementation )?Plan(:| [-–—] )/i, "");
}

/** Whether the model has written a message. The program's own reports are calls without input. */
function isFromModel(message: Message | undefined): boolean {
  return message?.side === "agent" && message.parts.some((part) => part.type !== "tool" || part.input !== null);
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
