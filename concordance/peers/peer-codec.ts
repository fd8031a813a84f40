import { PeerMessage as isPeerMessage } from "../../generated/concordance/peer-validators.js";
import type { PeerEntry, PeerMessage } from "../../generated/concordance/types.ts";
import { explain } from "../../generated/runtime/validation.ts";
import type { Entry } from "../raft/entry.ts";
import { isElection, type Message } from "../raft/messages.ts";
import { EncodedCommand } from "../store/command.ts";
import type { NodeAddress } from "./address-book.ts";

/** Encodes a message for sending. @param addresses current addresses of members, added to the messages of elections */
export function encodeMessage(message: Message, addresses: readonly NodeAddress[] = []): string {
  if (isElection(message)) return JSON.stringify({ ...message, addresses });
  if (message.kind === "append_request")
    return JSON.stringify({ ...message, entries: message.entries.map(toWireEntry) } satisfies PeerMessage);
  if (message.kind === "snapshot_chunk") return JSON.stringify({ ...message, data: (message.data as Buffer).toString("base64") });
  return JSON.stringify(message);
}

/** A received message, with the addresses that its sender has learned. */
export interface ReceivedMessage {
  readonly message: Message;
  readonly addresses: readonly NodeAddress[];
}

/** Decodes a received message. @throws Error if it is not valid, with the violated rule */
export function decodeMessage(text: string): ReceivedMessage {
  const value: unknown = JSON.parse(text);
  if (!isPeerMessage(value)) {
    const [first] = explain(isPeerMessage.errors);
    throw new Error(`Invalid peer message: ${first?.path ?? ""} ${first?.message ?? ""}`);
  }
  const message = value as PeerMessage;
  if (isElection(message)) {
    const { addresses = [], ...rest } = message;
    return { message: rest, addresses };
  }
  return { message: fromWireMessage(message), addresses: [] };
}

function fromWireMessage(message: Exclude<PeerMessage, { kind: "vote_request" | "vote_response" }>): Message {
  if (message.kind === "append_request") return { ...message, entries: message.entries.map(fromWireEntry) };
  if (message.kind === "snapshot_chunk") return { ...message, data: Buffer.from(message.data, "base64") };
  return message;
}

function toWireEntry(entry: Entry): PeerEntry {
  if (entry.kind !== "command") return entry as PeerEntry;
  const { index, term, kind, payload } = entry;
  return { index, term, kind, payload: (payload as EncodedCommand).text };
}

function fromWireEntry(entry: PeerEntry): Entry {
  return entry.kind === "command" ? { ...entry, payload: new EncodedCommand(entry.payload) } : entry;
}
