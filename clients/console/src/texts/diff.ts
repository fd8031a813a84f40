import { number } from "../page/format.ts";
import { count } from "./en.ts";
import { paneText } from "./pane.ts";
import { reviewText } from "./review.ts";

/** Texts of the diffs in the tab Changes. */
export const diffText = {
  ...paneText,
  ...reviewText,
  diffLayout: "Layout of diffs",
  unified: "Unified",
  split: "Split",
  viewed: "Viewed",
  viewedFile: (path: string) => `Viewed ${path}`,
  editFile: (path: string) => `Edit ${path}`,
  downloadFile: (path: string) => `Download ${path}`,
  versionsOf: (path: string) => `Versions of ${path}`,
  showBelow: (lines: number) => `Show the first ${lines} of these lines`,
  showAbove: (lines: number) => `Show the last ${lines} of these lines`,
  showLongDiff: (lines: number) => `Show ${number(lines)} changed lines`,
  longDiff: "This diff is long. Showing it may slow the page down.",
  currentImage: "As it is in the workspace now",
  noLineFeed: "No line feed at the end of the file",
  commentOnLine: (line: number, isRemoved: boolean) => `${isRemoved ? "Removed line" : "Line"} ${line}: comment`,
  commentOn: (place: string) => `Comment on ${place}`,
  commentPlaceholder: "What should change here?",
  commentCount: (comments: number) => count(comments, "comment", "comments"),
  goesWithNext: "Goes with the next message",
  otherComments: "Comments on lines that are not shown",
} as const;
