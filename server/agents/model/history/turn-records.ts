import type { ModelMessage } from "ai";
import { z } from "zod";
import { parsedJson } from "../../../core/util/json.ts";
import type { AgentContext } from "../../runtime/agent-runtime.ts";
import type { Transcript } from "./transcript.ts";

const call = { toolCallId: z.string(), toolName: z.string() };
const Part = z.discriminatedUnion("type", [
  z.object({ type: z.literal(["text", "reasoning"]), text: z.string() }),
  z.object({ type: z.literal("tool-call"), ...call }),
  z.object({ type: z.literal("tool-result"), ...call, output: z.object({ type: z.string() }) }),
  z.object({ type: z.literal(["file", "reasoning-file"]), mediaType: z.string() }),
  z.object({ type: z.literal(["image", "custom"]) }),
]);
const Message = z.union([
  z.object({ role: z.literal(["user", "assistant"]), content: z.string() }),
  z.object({ role: z.literal(["user", "assistant", "tool"]), content: z.array(Part) }),
]);

/** Checked, since a malformed message would fail every later turn. Kept as they are, because parsing drops and reorders fields. */
const messages = z.array(z.custom<ModelMessage>((value) => Message.safeParse(value).success));
/** Messages that begin turns: their index in `messages`, and the `seq` of their event. */
const prompts = z.array(z.tuple([z.int(), z.int()]));

const TurnRecord = z.discriminatedUnion("type", [
  /** Always first. The conversation is that of the first `records` of a previous turn, followed by `messages`, which end with the prompt. */
  z.object({ type: z.literal("start"), previous: z.object({ turnId: z.string(), records: z.int() }).nullable(), messages, prompts }),
  /** The `id` of a call is that of its events in the log. */
  z.object({ type: z.literal("answer"), messages, calls: z.array(z.object({ id: z.string(), providerId: z.string(), name: z.string() })) }),
  z.object({ type: z.literal("results"), messages }),
  /** An answer that the endpoint broke off, and the request to continue it. */
  z.object({ type: z.literal("continuation"), messages }),
  /** One for each `steered` event. */
  z.object({ type: z.literal("guidance"), messages }),
  /** Replaces the whole conversation. */
  z.object({ type: z.literal("compaction"), messages, prompts }),
  z.object({ type: z.literal("end") }),
]);

/** A line of the stored transcript of a turn. */
export type TurnRecord = z.output<typeof TurnRecord>;

/** Parses the transcript of a turn up to its first damaged line. Returns no records unless it begins with its start. Pure. */
export function parseRecords(text: string): TurnRecord[] {
  const records: TurnRecord[] = [];
  for (const line of text.split("\n")) {
    const { data } = TurnRecord.safeParse(parsedJson(line));
    if (data === undefined) break;
    records.push(data);
  }
  return records[0]?.type === "start" ? records : [];
}

/** Converts a conversation to the fields of a record. Pure. */
export function recordFields({ messages, turns }: Transcript): { messages: ModelMessage[]; prompts: [number, number][] } {
  const prompts = messages.flatMap((message, index): [number, number][] => {
    const seq = turns.get(message);
    return seq === undefined ? [] : [[index, seq]];
  });
  return { messages: [...messages], prompts };
}

/** Returns the conversation that records add up to. Pure. */
export function replay(records: readonly TurnRecord[]): Transcript {
  const compaction = records.findLastIndex(({ type }) => type === "compaction");
  const current = records.slice(Math.max(0, compaction));
  const turns = new Map<ModelMessage, number>();
  for (const record of current) {
    if (!("prompts" in record)) continue;
    for (const [index, seq] of record.prompts) {
      const message = record.messages[index];
      if (message !== undefined) turns.set(message, seq);
    }
  }
  return { messages: current.flatMap((record) => ("messages" in record ? record.messages : [])), turns };
}

/** Stores the transcript of a turn in the background. Stops at the first failure: later turns then read the rest from the log. */
export class TurnRecorder {
  readonly #turnId: string;
  readonly #context: Pick<AgentContext, "transcripts" | "warn">;
  #written: Promise<void> = Promise.resolve();
  #hasFailed = false;

  constructor(turnId: string, context: Pick<AgentContext, "transcripts" | "warn">) {
    this.#turnId = turnId;
    this.#context = context;
  }

  /** Resolves when the records so far are stored, or have failed. */
  get written(): Promise<void> {
    return this.#written;
  }

  add(record: TurnRecord): void {
    const { transcripts, warn } = this.#context;
    this.#written = this.#written.then(async () => {
      if (this.#hasFailed) return;
      try {
        await transcripts[record.type === "start" ? "create" : "append"](this.#turnId, `${JSON.stringify(record)}\n`);
      } catch (error) {
        this.#hasFailed = true;
        warn("storing the transcript of a turn failed", { reason: String(error) });
      }
    });
  }
}
