import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { SessionRef } from "../../core/request/call.ts";
import type { HistoryService } from "../../sessions/history/history-service.ts";
import { addPiece, type Message, type MessageReader } from "./messages.ts";

/** Number of prompts and answers that a snapshot goes back. */
const HISTORY_MESSAGES = 200;
const EVENTS_PER_READ = 2000;

/**
 * Reads the newest messages up to an event, without rewound turns. Omits the oldest ones beyond `eventsPageBytes`, because clients send
 * all of them back with each run.
 *
 * @param untilSeq a committed event
 */
export async function readMessages(
  history: HistoryService,
  session: SessionRef,
  untilSeq: number,
  reader: MessageReader,
): Promise<Message[]> {
  const [page, rewound] = await Promise.all([history.messages(session, untilSeq + 1, HISTORY_MESSAGES), history.rewound(session)]);
  const oldest = page.nextBeforeSeq === null ? undefined : page.messages[0]?.seq;
  // An answer has the position of the end of its turn.
  let afterSeq = oldest === undefined ? 0 : ((await history.turnStartAt(session, oldest - 1)) ?? oldest) - 1;
  let messages: Message[] = [];
  while (afterSeq < untilSeq) {
    const { events } = await history.events(session, afterSeq, Math.min(EVENTS_PER_READ, untilSeq - afterSeq));
    const kept = events.filter(({ seq }) => !rewound.some((range) => range.afterSeq < seq && seq <= range.untilSeq));
    for (const piece of kept.flatMap((event) => reader.read(event) ?? [])) addPiece(messages, piece);
    messages = newestThatFit(messages);
    afterSeq = events.at(-1)?.seq ?? untilSeq;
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
