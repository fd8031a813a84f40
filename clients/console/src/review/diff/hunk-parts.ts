import type { DiffHunk } from "#sdk";
import { type Diff, diffOfLines, type NumberedLine } from "../../content/diff-parts.ts";

/** Returns git's hunks as a diff, with the unchanged lines around them. Pure. @param newContent empty if the file was deleted */
export function diffOfHunks(hunks: readonly DiffHunk[], newContent: string): Diff {
  const content = newContent === "" ? [] : newContent.replace(/\n$/, "").split("\n");
  const lines: NumberedLine[] = [];
  let last = 0;
  const fillUpTo = (end: number) => {
    for (const text of content.slice(last, end)) lines.push({ kind: "same", text, number: ++last });
    last = Math.max(last, end);
  };
  for (const { newStart, newLines, lines: written } of hunks) {
    // A hunk without new lines names the line before it.
    fillUpTo(newLines === 0 ? newStart : newStart - 1);
    for (const line of written) {
      const text = line.slice(1);
      if (line.startsWith("\\")) lines.push({ kind: "same", text: line, number: null });
      else if (line.startsWith("-")) lines.push({ kind: "removed", text, number: null });
      else lines.push({ kind: line.startsWith("+") ? "added" : "same", text, number: ++last });
    }
  }
  fillUpTo(content.length);
  return diffOfLines(lines);
}
