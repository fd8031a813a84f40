import { type Fields, isRecord, objectsIn, textField } from "../../../core/util/objects.ts";
import { blockText } from "./content-blocks.ts";

/** Labels of the tool call that shows a compaction. */
export const COMPACTION_CALL = { name: "compact", title: "Compact the conversation", kind: "think" } as const;

/** Maximum length of a summary that arrives in chunks, in UTF-16 units. Further chunks are ignored. */
const MAX_SUMMARY_UNITS = 256 * 1024;
/** Maximum number of unfinished compactions whose summaries are kept. */
const MAX_SUMMARIES = 100;

/** Converts the compactions of an agent and its sub-agents to tool calls, whose result is the summary. */
export class Compactions {
  readonly #summaries = new Map<string, string>();

  /** Returns the tool call that an update of a compaction stands for. Returns other updates unchanged. */
  convert(update: unknown): unknown {
    if (!isRecord(update)) return update;
    const { sessionUpdate, status, _meta } = update;
    const id = textField(update, "compactionId");
    if (id === undefined || (sessionUpdate !== "compaction_update" && sessionUpdate !== "compaction_summary_chunk")) return update;
    const call = { sessionUpdate: "tool_call", toolCallId: `compaction-${id}`, ...COMPACTION_CALL, _meta };
    const summary = summaryAfter(this.#summaries.get(id) ?? "", update);
    this.#summaries.delete(id);
    if (status === "completed") return { ...call, status, rawOutput: summary || undefined };
    if (status === "failed") return { ...call, status, rawOutput: textField(update, "error") ?? "The compaction failed." };
    if (status === "cancelled") return { ...call, status: "failed", rawOutput: "The compaction was cancelled." };
    if (this.#summaries.size < MAX_SUMMARIES) this.#summaries.set(id, summary);
    return { ...call, status: "in_progress" };
  }
}

/** Whether an update reports that the agent has replaced its conversation by a summary. Pure. */
export function completesCompaction({ sessionUpdate, status }: Fields): boolean {
  return sessionUpdate === "compaction_update" && status === "completed";
}

/** A chunk extends the summary, and the field `summary` replaces it. */
function summaryAfter(before: string, { content, summary }: Fields): string {
  if (summary !== undefined) return objectsIn(summary).map(blockText).join("");
  return before.length < MAX_SUMMARY_UNITS ? before + blockText(content) : before;
}
