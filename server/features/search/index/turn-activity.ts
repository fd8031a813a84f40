import type { DurableEvent, SearchActivity } from "../../../../generated/gateway/types.ts";
import { linesOfTool, pathsChangedBy, type ToolState } from "../text/tool-text.ts";
import type { Document } from "./document.ts";

/** Types of the events that report what an agent has done. */
export const ACTIVITY_EVENTS = [
  "tool_call_start",
  "tool_call",
  "tool_call_update",
  "tool_result",
  "tool_error",
  "terminal.stream",
  "file_changed",
  "checkpoint.created",
] as const;

export type ActivityEvent = Extract<DurableEvent, { type: (typeof ACTIVITY_EVENTS)[number] }>;

/** A text about the tool calls or the changed files of a turn. */
export type Activity = Pick<Document, "type" | "seq" | "time" | "text">;

type Position = Pick<ActivityEvent, "seq" | "ts">;

/** Length after which a further document begins. Marking a result and removing it take time in proportion. */
const DOCUMENT_LENGTH = 16_000;

/**
 * Returns the texts by which the work of a turn is found. Its tool calls share documents, in which each line occurs once: agents repeat
 * their commands, and a row for each call would be larger than its text. Pure.
 */
export function activityOf(events: Iterable<ActivityEvent>): Activity[] {
  const [calls, changes] = [new DistinctLines("tool_call"), new DistinctLines("file_change")];
  const open = new Map<string, { start: Position; tool: ToolState }>();
  for (const event of events) {
    if (event.type === "file_changed" || event.type === "checkpoint.created") {
      changes.add(event, event.type === "file_changed" ? [event.path] : (event.changedPaths ?? []));
      continue;
    }
    const id = event.type === "terminal.stream" ? (event.toolCallId ?? event.terminalId) : event.toolCallId;
    const { start, tool } = open.get(id) ?? { start: event, tool: {} as ToolState };
    open.set(id, { start, tool });
    if (event.type === "terminal.stream") tool.printed = (tool.printed ?? "") + event.data;
    else Object.assign(tool, event);
    if (event.type !== "tool_result" && event.type !== "tool_error") continue;
    open.delete(id);
    calls.add(start, linesOfTool(tool));
    changes.add(event, pathsChangedBy(tool));
  }
  for (const { start, tool } of open.values()) calls.add(start, linesOfTool(tool));
  return [...calls.documents, ...changes.documents];
}

/** Collects lines in documents of a limited length. */
class DistinctLines {
  readonly documents: (Activity & { text: string })[] = [];
  readonly #type: SearchActivity;
  readonly #seen = new Set<string>();

  constructor(type: SearchActivity) {
    this.#type = type;
  }

  /** Adds lines, to one document if they fit. */
  add({ seq, ts }: Position, lines: readonly string[]): void {
    let needed = lines.reduce((sum, line) => sum + line.length + 1, 0);
    for (const line of lines) {
      const last = this.documents.at(-1);
      if (last === undefined || last.text.length + needed > DOCUMENT_LENGTH) {
        this.documents.push({ type: this.#type, seq, time: ts, text: line });
        this.#seen.clear();
      } else if (!this.#seen.has(line)) last.text += `\n${line}`;
      this.#seen.add(line);
      needed = 0;
    }
  }
}
