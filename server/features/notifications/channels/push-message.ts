import { createHash } from "node:crypto";
import type { PushMessage } from "../../../../generated/gateway/types.ts";
import { shortened } from "../../../core/util/shortened.ts";
import type { Message } from "./message.ts";
import { answerPath, notificationReason } from "./message-texts.ts";

/** Maximum size of a message in bytes: what is left of the 4,096 that push services accept after encryption. */
export const PUSH_BYTES = 3993;
/** Number of buttons that browsers show. */
const MAX_BUTTONS = 2;
const TITLE_LENGTH = 200;
const TOPIC_LENGTH = 32;

/** Returns the message for a browser, which fits into the limit. Pure. @param closed text that says that nothing is left to do */
export function pushMessageOf({ entry, key, answer }: Message, closed: string | null = null): string {
  const { kind, title, text, subject } = entry;
  const choices = answer?.choices ?? [];
  const message: PushMessage = {
    tag: key,
    closed: closed !== null,
    title: shortened(title || notificationReason(kind), TITLE_LENGTH),
    text: "",
    subject,
    // More answers than buttons are given on the page.
    ...(answer === null || choices.length === 0 || choices.length > MAX_BUTTONS
      ? {}
      : { answerPath: answerPath(answer.token), choices: choices.map(({ label, value }) => ({ label: shortened(label, 50), value })) }),
  };
  return withText(message, closed ?? text);
}

/** Returns the name under which a push service replaces an older message that it could not deliver yet. Pure. */
export function pushTopic(key: string): string {
  return createHash("sha256").update(key).digest("base64url").slice(0, TOPIC_LENGTH);
}

/** Adds as much of a text as fits. */
function withText(message: PushMessage, text: string): string {
  for (let length = text.length; ; length = Math.floor(length * 0.8)) {
    const json = JSON.stringify({ ...message, text: shortened(text.toWellFormed(), length) });
    if (Buffer.byteLength(json) <= PUSH_BYTES || length === 0) return json;
  }
}
