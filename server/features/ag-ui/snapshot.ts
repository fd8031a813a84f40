import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { DurableEvent } from "../../../generated/gateway/types.ts";
import type { SessionRef } from "../../core/request/call.ts";
import type { HistoryService } from "../../sessions/history/history-service.ts";
import { addPiece, type Message, type MessageReader } from "./messages.ts";

/** Number of prompts and answers that a snapshot goes back. */
const HISTORY_MESSAGES = 200;
const EVENTS_PER_READ = 2000;

/**
 * Reads the events of the newest turns, page by page, without those that were rewound.
 *
 * @param untilSeq a committed event
 */
export async function* recentEvents(history: HistoryService, session: SessionRef, untilSeq: number): AsyncGenerator<DurableEvent[]> {
  const [page, rewound] = await Promise.all([history.messages(session, untilSeq + 1, HISTORY_MESSAGES), history.rewound(session)]);
  const oldest = page.nextBeforeSeq === null ? undefined : page.messages[0]?.seq;
  // An answer has the position of the end of its turn.
  let afterSeq = oldest === undefined ? 0 : ((await history.turnStartAt(session, oldest - 1)) ?? oldest) - 1;
  while (afterSeq < untilSeq) {
    const { events } = await history.events(session, afterSeq, Math.min(EVENTS_PER_READ, untilSeq - afterSeq));
    yield events.filter(({ seq }) => !rewound.some((range) => range.afterSeq < seq && seq <= range.untilSeq));
    afterSeq = events.at(-1)?.seq ?? untilSeq;
  }
}

/** Converts events to messages. Omits the oldest ones beyond `eventsPageBytes`, because clients send all of them back with each run. */
export async function readMessages(pages: AsyncIterable<DurableEvent[]>, reader: MessageReader): Promise<Message[]> {
  let messages: Message[] = [];
  for await (const events of pages) {
    for (const piece of events.flatMap((event) => reader.read(event) ?? [])) addPiece(messages, piece);
    messages = newestThatFit(messages);
  }
  return messages;
}

/** Keeps the last message whatever its size. */
function newestThatFit(messages: Message[]): Message[] {
  let bytes = 0;
  const tooOld = messages.findLastIndex((message) => {
    bytes += Buffer.byteLength(JSON.stringify(message));
    return bytes > LIMITS.eventsPageBytes;
  });
  return messages.slice(Math.min(tooOld + 1, messages.length - 1));
}
