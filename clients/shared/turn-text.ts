import type { QuestionAnswered, QuestionRequested } from "#sdk";
import type { TurnView } from "#sdk/view";
import { asSchema, schemaChoices } from "../../packages/conversation/schema-choices.ts";
import { localMinute } from "./local-time.ts";

/** Returns the message of a turn's error without the exceeded limit at its start, if the turn already shows that as a note. Pure. */
export function failureText(message: string, turn: Pick<TurnView, "items"> | null | undefined): string {
  for (const item of turn?.items ?? []) {
    if (item.type !== "note" || item.event.type !== "sandbox.limit_exceeded") continue;
    const cause = `${item.event.message} `;
    if (message.startsWith(cause)) return message.slice(cause.length);
  }
  return message;
}

/** Returns the code of a text that is one fenced code block, as agents report the output of tools; else the text. Pure. */
export function withoutFence(text: string): string {
  const [, fence, code = ""] = /^(`{3,})\w*\n(.*)\n\1\n?$/s.exec(text) ?? [];
  return fence === undefined || code.split("\n").includes(fence) ? text : code;
}

/** Describes the `missingFolders` of a fork. */
export function missingFoldersText(folders: readonly string[]): string {
  return `The fork lacks these ignored folders of the original, or files in them: ${folders.join(", ")}`;
}

/** Describes the event `files_lost`. */
export function lossText({ storedAt, lostEvents }: { readonly storedAt?: number; readonly lostEvents?: number }): string {
  if (lostEvents !== undefined) {
    return `The database of the session was missing or outdated. Events lost here: ${lostEvents}. The files may not match the conversation.`;
  }
  const since = storedAt === undefined ? "" : ` after ${localMinute(storedAt)}`;
  return `The session has lost its worker. Changes to files${since} may be missing. The conversation is complete.`;
}

/** Reasons why a turn waits for its model. */
export const RETRY_REASONS = { overloaded: "The model is overloaded.", rate_limited: "The model's rate limit is reached." };

/** Describes pending background work in one line. Pure. */
export function backgroundText(work: readonly { readonly title: string }[]): string {
  return `In the background: ${work.map(({ title }) => title).join(", ")}`;
}

/** Words the answer to a question, with the titles of the choices in place of their values. Pure. */
export function answerText(answers: QuestionAnswered["answers"] = {}, question?: Pick<QuestionRequested, "options" | "fields">): string {
  const option = question?.options?.find(({ optionId }) => optionId === answers["optionId"]);
  if (option !== undefined) return option.name;
  const fields = asSchema(question?.fields?.["properties"]);
  const texts = Object.entries(answers).map(([name, given]) => {
    const field = asSchema(fields[name]);
    const choices = schemaChoices(asSchema(field["items"] ?? field));
    return [given]
      .flat()
      .map((value) => choices.find((choice) => choice.value === value)?.title ?? valueText(value))
      .join(", ");
  });
  return texts.filter(Boolean).join("; ");
}

function valueText(value: unknown): string {
  if (typeof value === "boolean") return value ? "yes" : "no";
  return typeof value === "object" ? JSON.stringify(value) : String(value);
}
