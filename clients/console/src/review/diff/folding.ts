import { signal } from "@preact/signals";
import { type Stored, stored } from "../../page/stored.ts";
import { editedComment, shownComments } from "../comments/line-comments.ts";
import type { ListedFile } from "./listed-file.ts";

/* The files that are viewed or folded. Both are kept by fingerprint, so they end when a file changes again. */

/** Maximum number of fingerprints that are kept for a session. */
const MAX_VIEWED = 20_000;

/** The files that the person has folded or unfolded on this page. */
const chosen = signal<ReadonlyMap<string, boolean>>(new Map());
const sets = new WeakMap<readonly string[], ReadonlySet<string>>();

function storeOf(sessionId: string): Stored<readonly string[]> {
  return stored<readonly string[]>(`console.viewed ${sessionId}`, (json) =>
    Array.isArray(json) ? json.filter((key) => typeof key === "string") : [],
  );
}

function keyOf({ fingerprint, path }: ListedFile): string {
  return fingerprint ?? path;
}

export function isViewed(sessionId: string, file: ListedFile): boolean {
  const keys = storeOf(sessionId).current.value;
  const viewed = sets.get(keys) ?? new Set(keys);
  sets.set(keys, viewed);
  return viewed.has(keyOf(file));
}

/** Marks files as viewed, or removes the mark if all have it. */
export function toggleViewed(sessionId: string, files: readonly ListedFile[]): void {
  const store = storeOf(sessionId);
  const keys = new Set(files.map(keyOf));
  const added = files.every((file) => isViewed(sessionId, file)) ? [] : keys;
  chosen.value = new Map([...chosen.value].filter(([key]) => !keys.has(key)));
  store.set([...store.current.value.filter((key) => !keys.has(key)), ...added].slice(-MAX_VIEWED));
}

/** Whether only the header of a file is shown. */
export function isFolded(sessionId: string, file: ListedFile): boolean {
  const edited = editedComment.value;
  if (edited !== null && shownComments(sessionId).some(({ id, path }) => id === edited && path === file.path)) return false;
  return chosen.value.get(keyOf(file)) ?? (file.generated === true || isViewed(sessionId, file));
}

export function setFolded(file: ListedFile, folded: boolean): void {
  chosen.value = new Map(chosen.value).set(keyOf(file), folded);
}
