import { effect, type Signal, signal } from "@preact/signals";
import { readFromTab, storeInTab } from "./tab-storage.ts";

/** A message that is written in a session, or for the next new task. */
interface Message {
  readonly draft: Signal<string>;
  /** Text that is on its way to the gateway; null if none is. */
  readonly sending: Signal<string | null>;
  /** Reason why the last message was not sent; null if it was. */
  readonly problem: Signal<string | null>;
}

const messages = new Map<string, Message>();

/** Returns the draft of a session, or of the next new task (`new`). It survives a reload, and ends with the tab. */
export function draftOf(id: string): Signal<string> {
  return messageOf(id).draft;
}

/** Returns a draft with the state of the message that was sent last. A reload returns text that was on its way to the draft. */
export function messageOf(id: string): Message {
  const known = messages.get(id);
  if (known !== undefined) return known;
  const key = `draft ${id}`;
  const message = {
    draft: signal(readFromTab(key) ?? ""),
    sending: signal<string | null>(null),
    problem: signal<string | null>(null),
  };
  messages.set(id, message);
  effect(() => storeInTab(key, joined(message.sending.value, message.draft.value)));
  return message;
}

/** Returns two parts of a draft as one. Pure. */
export function joined(first: string | null, second: string): string {
  return [first, second].filter(Boolean).join("\n\n");
}

/** Adds a quote of a file to a draft, and puts the cursor behind it. */
export function quote(id: string, path: string, line: number, content: string): void {
  const draft = draftOf(id);
  const before = draft.value === "" ? "" : `${draft.value.trimEnd()}\n\n`;
  draft.value = `${before}\`${path}:${line}\`\n> ${content.trim()}\n\n`;
  focusComposer();
}

/** Adds text that has lost its own field to the end of a draft. */
export function addToDraft(id: string, text: string): void {
  const draft = draftOf(id);
  if (text !== "") draft.value = joined(draft.value.trimEnd(), text);
}

/** Returns the text field for messages; null on a page without one. */
export function composerField(): HTMLTextAreaElement | null {
  return document.querySelector(".composer textarea");
}

/** Puts the cursor at the end of the text field, once the page shows what has just changed, and before the next key. */
export function focusComposer(): void {
  queueMicrotask(() => {
    const field = composerField();
    field?.focus();
    field?.setSelectionRange(field.value.length, field.value.length);
  });
}
