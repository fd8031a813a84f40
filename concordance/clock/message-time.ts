import type { Message } from "../raft/messages.ts";
import type { RaftLog } from "../raft/raft-log.ts";
import type { RaftState } from "../raft/state.ts";
import type { EncodedCommand } from "../store/command.ts";
import type { StoreClock } from "./store-clock.ts";

/** Adds the time of the store to the messages that spread it. */
export function withTime(message: Message, clock: StoreClock): Message {
  if (message.kind === "heartbeat") return { ...message, time: clock.lead() };
  if (message.kind === "vote_response") return { ...message, time: clock.now(), isTimeGuessed: clock.isGuessed };
  return message;
}

/**
 * Takes over the time in a message: that of the leader, and during an election that of a voter. A candidate that does not know the time
 * may have received commands since its start, and continues from the last one at least.
 */
export function takeTime(message: Message, clock: StoreClock, { term, role, log }: Pick<RaftState, "term" | "role" | "log">): void {
  if (message.kind === "heartbeat" && message.time !== undefined && message.term >= term) clock.follow(message.term, message.time);
  if (message.kind !== "vote_response" || role === "leader") return;
  if (clock.isGuessed) clock.reached(lastProposedAt(log));
  if (message.time !== undefined) clock.learn(message.time, message.isTimeGuessed ?? true);
}

/** Returns the time of the last command in a log, or 0. */
export function lastProposedAt(log: RaftLog): number {
  for (let index = log.lastIndex; index > log.baseIndex; index -= 1) {
    const entry = log.entry(index);
    if (entry?.kind === "command") return (entry.payload as EncodedCommand).decode().at;
  }
  return 0;
}
