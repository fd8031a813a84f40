import type { NotificationKind } from "../../../../generated/gateway/types.ts";
import { isRecord } from "../../../core/util/is-record.ts";
import { reasonOf } from "../../notifications/channels/message-texts.ts";

/** Fields in which chats send the text of a message. */
const TEXT_FIELDS = ["text", "content", "body", "message", "msg"] as const;
/** Fields in which chats wrap a message. Those with a quoted or an earlier message are not among them. */
const WRAPPERS = ["event", "message", "data", "post", "payload", "content"] as const;
/** Kinds of the notifications about runs. */
const RUN_NOTIFICATION_KINDS = ["report", "automationFailed", "approval"] as const;
/** Longest text that can be a notification. */
const MAX_ECHO_LENGTH = 50_000;
/** Length from which a text may have been shortened for a chat, and that of the note which then ends it. */
const SHORTENED = { from: 500, note: 100 } as const;

/** Returns the texts of the chat message in a request that begin like a notification about a run, without markup. Pure. */
export function chatTexts(body: Readonly<Record<string, unknown>>): string[] {
  const wrapped = (outer: Readonly<Record<string, unknown>>) => WRAPPERS.map((name) => outer[name]).filter(isRecord);
  return [body, ...wrapped(body), ...wrapped(body).flatMap(wrapped)]
    .flatMap((message) => TEXT_FIELDS.map((name) => message[name]))
    .flatMap((text) => (typeof text === "string" && text.length <= MAX_ECHO_LENGTH ? [lettersAndDigits(text)] : []))
    .filter((text) => RUN_NOTIFICATION_KINDS.some((kind) => text.startsWith(lettersAndDigits(reasonOf(kind)))));
}

/** Whether one of the `chatTexts` is a notification and nothing more. A person who quotes it adds their own words. Pure. */
export function isEcho(texts: readonly string[], { kind, title, text }: { kind: NotificationKind; title: string; text: string }): boolean {
  const sent = lettersAndDigits(`${reasonOf(kind)}: ${title}\n${text}`);
  const isShortened = (one: string) =>
    one.length >= SHORTENED.from && one.length < sent.length && sent.startsWith(one.slice(0, -SHORTENED.note));
  return texts.some((one) => one === sent || isShortened(one));
}

/** Returns the letters and digits of a text. Chats rewrite links, entities, emoji and markup. */
function lettersAndDigits(text: string): string {
  return text.replace(/https?:\/\/\S+|&#?\w{1,8};|:[a-z0-9_+-]{1,40}:/g, "").replace(/[^\p{L}\p{N}]/gu, "");
}
