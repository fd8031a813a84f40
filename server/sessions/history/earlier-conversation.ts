import type { Cost } from "../../../generated/gateway/types.ts";
import type { Conversation, ConversationEvent, EarlierMessage } from "../../agents/runtime/agent-runtime.ts";
import { addCost } from "../../core/storage/session-totals.ts";
import type { Storage } from "../../core/storage/storage.ts";
import { readLinkedFile } from "../../files/workspace/kept-files.ts";
import { readConversationEvents } from "./conversation-events.ts";
import { countMessagesBefore, type Query, readHistoryBefore, readTurnStartAt } from "./history.ts";
import { withToolOutputs } from "./tool-outputs.ts";

const PAGE_MESSAGES = 100;
/** Number of the newest messages that include the output of their tool calls. */
const MESSAGES_WITH_OUTPUT = 6;

/** Last reported cost of each turn since the agent's process was last replaced. */
const COSTS = `
  SELECT max(seq), json ->> '$.cost.amount' AS amount, json ->> '$.cost.currency' AS currency FROM events
  WHERE seq > coalesce((SELECT seq FROM events WHERE type IN ('context.restored', 'session_rewound') ORDER BY seq DESC LIMIT 1), 0)
    AND type = 'usage.updated' AND amount IS NOT NULL GROUP BY json ->> '$.turnId'`;

/** The conversation of a session without the running turn. */
export class EarlierConversation implements Conversation {
  readonly #storage: Pick<Storage, "applyWal" | "query" | "layout">;
  readonly #sessionId: string;

  constructor(storage: Pick<Storage, "applyWal" | "query" | "layout">, sessionId: string) {
    this.#storage = storage;
    this.#sessionId = sessionId;
  }

  async count(): Promise<number> {
    const query = await this.#upToDate();
    return countMessagesBefore(query, await endOfConversation(query));
  }

  async newest(maxBytes: number): Promise<EarlierMessage[]> {
    const query = await this.#upToDate();
    const newest: EarlierMessage[] = [];
    let bytes = 0;
    for (let before: number | null = await endOfConversation(query); before !== null && bytes <= maxBytes; ) {
      const { messages, nextBeforeSeq } = await readHistoryBefore(query, before, PAGE_MESSAGES);
      for (const { separatedText, ...message } of messages.reverse()) {
        const text = separatedText ?? message.text;
        const hasOutput = message.toolCalls !== undefined && newest.length < MESSAGES_WITH_OUTPUT;
        newest.push({ ...(hasOutput ? await withToolOutputs(query, message) : message), text });
        bytes += Buffer.byteLength(text);
      }
      before = nextBeforeSeq;
    }
    return newest;
  }

  async events(afterSeq: number, maxBytes: number): Promise<ConversationEvent[]> {
    const query = await this.#upToDate();
    return readConversationEvents(query, afterSeq, await endOfConversation(query), maxBytes);
  }

  async cost(): Promise<Cost | null> {
    const query = await this.#upToDate();
    const costs = await query<Cost>(COSTS, []);
    return costs.reduce<Cost | null>((sum, { amount, currency }) => addCost(sum, { amount, currency }), null);
  }

  file(url: string): Promise<Buffer | null> {
    return readLinkedFile(this.#storage.layout, this.#sessionId, url);
  }

  async #upToDate(): Promise<Query> {
    const sessionId = this.#sessionId;
    await this.#storage.applyWal({ sessionId });
    return (sql, params) => this.#storage.query({ kind: "session", sessionId }, sql, params);
  }
}

/** Returns the `seq` at which the running turn starts, or a number greater than any `seq` if there is none. */
async function endOfConversation(query: Query): Promise<number> {
  return (await readTurnStartAt(query, Number.MAX_SAFE_INTEGER)) ?? Number.MAX_SAFE_INTEGER;
}
