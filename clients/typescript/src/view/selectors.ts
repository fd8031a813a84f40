import { paragraphBreak } from "../generated/paragraph-break.ts";
import type { AgentSettings, ProcessExited, ProcessStarted, SessionOption, Steered, TurnError } from "../generated/types.ts";
import { omitUndefined } from "./omit-undefined.ts";
import type { TerminalView, TurnEnding, TurnItem, TurnView, WorkspaceEvent } from "./session-view.ts";
import { joinOutput } from "./terminal-output.ts";

/** Returns what the agent has written in a turn. Unlike in `finalText`, an empty line separates the texts around a tool call or request. */
export function textOf({ items }: Pick<TurnView, "items">): string {
  const parts: string[] = [];
  let isApart = false;
  for (const item of items) {
    isApart ||= separatesText(item);
    if (item.type !== "text" || item.text === "") continue;
    if (isApart) parts.push(paragraphBreak(parts.at(-1) ?? "", item.text));
    parts.push(item.text);
    isApart = false;
  }
  return parts.join("");
}

/** Returns the reason why a turn has failed; null if it has not. A prompt that led to nothing has failed with `OUTPUT_INVALID`. */
export function failureOf(end: TurnEnding): Pick<TurnError, "code" | "message" | "retryable"> | null {
  if (end.type === "turn_error") return { code: end.code, message: end.message, retryable: end.retryable };
  if (end.type === "turn_stopped" || end.emptyReason === undefined) return null;
  return { code: "OUTPUT_INVALID", message: end.emptyReason, retryable: false };
}

/** Returns the guidance of an ended turn that the agent has not taken. */
export function untakenGuidanceOf({ items, end }: Pick<TurnView, "items" | "end">): Steered[] {
  if (!end?.untakenGuidance) return [];
  return items.flatMap((item) => (item.type === "note" && item.event.type === "steered" ? [item.event] : [])).slice(-end.untakenGuidance);
}

/** Whether the text after an item starts a new paragraph. A sub-agent may make a call while the agent is in the middle of a sentence. */
export function separatesText(item: TurnItem | undefined): boolean {
  return (item?.type === "tool" && item.parentId === undefined) || item?.type === "request";
}

/** A command that the gateway runs for a session, such as the set-up command of its repository. */
export interface ProcessView {
  readonly terminal: TerminalView;
  /** Absent while the command is running. */
  readonly end?: ProcessExited;
}

/** Returns the output and the end of a process. Pure. */
export function processOf(events: readonly WorkspaceEvent[], { processId: id }: ProcessStarted): ProcessView {
  const own = events.filter((event) => "processId" in event && event.processId === id);
  const text = own.map((event) => (event.type === "process.output" ? event.data : "")).join("");
  const end = own.find((event) => event.type === "process.exited");
  const ending = omitUndefined({ hasEnded: end !== undefined, exitCode: end?.exitCode ?? undefined });
  return { terminal: { id, ...joinOutput({ text: "" }, { text }), ...ending }, ...omitUndefined({ end }) };
}

/** Returns the options to show beside the modes. Some agents repeat their modes as an option, which is omitted. */
export function distinctOptions({
  modes,
  options,
}: Pick<AgentSettings, "modes"> & { readonly options: readonly SessionOption[] }): SessionOption[] {
  const isMode = (value: string) => modes?.available.some(({ modeId }) => modeId === value) === true;
  return options.filter(({ category, choices }) => category !== "mode" || !choices?.every(({ value }) => isMode(value)));
}
