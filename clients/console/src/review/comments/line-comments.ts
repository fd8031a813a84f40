import { signal } from "@preact/signals";
import { randomId } from "#sdk/shared/random-id";
import { identity } from "../../gateway/client.ts";
import { showProblem } from "../../page/problems.ts";
import { type Stored, stored } from "../../page/stored.ts";
import { type LineAnchor, type LineComment, promptWith } from "./comment-prompt.ts";

/* The comments on lines that wait for the next prompt of a session. Each key press is stored, so there is no unsaved state. */

/** ID of the comment whose text field is open; null if none is. */
export const editedComment = signal<string | null>(null);

function storeOf(sessionId: string): Stored<readonly LineComment[]> {
  return stored<readonly LineComment[]>(`console.comments ${identity.value?.userId} ${sessionId}`, (json) =>
    Array.isArray(json) ? json.filter(isComment) : [],
  );
}

function isComment(value: unknown): value is LineComment {
  const { id, path, line, quote, text } = Object(value) as Partial<LineComment>;
  return typeof line === "number" && [id, path, quote, text].every((field) => typeof field === "string");
}

function change(sessionId: string, next: (comments: readonly LineComment[]) => readonly LineComment[]): void {
  const store = storeOf(sessionId);
  if (!store.set(next(store.current.peek())))
    showProblem("This browser has no room to store your comments. Send them before you leave the page.");
}

/** Returns the comments of a session that have a text. */
export function pendingComments(sessionId: string): readonly LineComment[] {
  return storeOf(sessionId).current.value.filter(hasText);
}

/** Like `pendingComments`, with the one that is being begun. */
export function shownComments(sessionId: string): readonly LineComment[] {
  const edited = editedComment.value;
  return storeOf(sessionId).current.value.filter((comment) => hasText(comment) || comment.id === edited);
}

function hasText({ text }: LineComment): boolean {
  return text.trim() !== "";
}

/** Begins a comment, and opens its text field. */
export function beginComment(sessionId: string, anchor: LineAnchor): void {
  const id = randomId();
  change(sessionId, (comments) => [...comments.filter(hasText), { ...anchor, id, text: "" }]);
  editedComment.value = id;
}

export function writeComment(sessionId: string, id: string, text: string): void {
  change(sessionId, (comments) => comments.map((comment) => (comment.id === id ? { ...comment, text } : comment)));
}

/** Gives a comment other lines. */
export function moveComment(sessionId: string, { id }: LineComment, anchor: LineAnchor): void {
  change(sessionId, (comments) => comments.map((comment) => (comment.id === id ? { ...anchor, id, text: comment.text } : comment)));
}

export function removeComment(sessionId: string, id: string): void {
  change(sessionId, (comments) => comments.filter((comment) => comment.id !== id));
}

/** Sends a prompt with the pending comments. They are removed once that has succeeded, except those that were edited meanwhile. */
export async function sendWithComments(sessionId: string, prompt: string, send: (text: string) => Promise<unknown>): Promise<void> {
  const sent = pendingComments(sessionId);
  await send(promptWith(prompt, sent));
  if (sent.length > 0) change(sessionId, (all) => all.filter(({ id, text }) => !sent.some((one) => one.id === id && one.text === text)));
}
