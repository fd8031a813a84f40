import { count, text } from "./en.ts";

/** General texts, and those of the changes of a session, which the first page does not load. */
export const changesText = {
  ...text,
  changedCount: (files: number) => count(files, "changed file", "changed files"),
  whichChanges: "Which changes",
  wholeSession: "Whole session",
  lastTurn: "Last turn",
  noChanges: "No file was changed.",
  showMore: (files: number) => `Show ${count(files, "more file", "more files")}`,
  renamedFrom: (path: string) => `renamed from ${path}`,
  before: "Before",
  after: "After",
  earlierChanges: "Earlier turns of this long session are not loaded yet. They may have changed more files.",
  loadEarlier: "Load earlier turns",
  binaryFile: (size: string) => `This file is not text (${size}).`,
  tooLarge: (size: string) => `This file is too large to be shown (${size}).`,
  rewindTurn: "Rewind this turn",
  versions: "Versions",
} as const;
