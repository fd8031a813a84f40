import type { DiffHunk } from "../../../generated/gateway/types.ts";

/** Returns the newer content of a file without the changes of one hunk. Keeps all other bytes, in any encoding. Pure. */
export function revertHunk(older: Buffer, newer: Buffer, { oldStart, oldLines, newStart, newLines, lines }: DiffHunk): Buffer {
  // The start of an empty side is the line before it.
  const removed = linesOf(older).slice(oldLines === 0 ? oldStart : oldStart - 1);
  const start = newLines === 0 ? newStart : newStart - 1;
  const present = linesOf(newer);
  const result = present.slice(0, start);
  let [inOld, inNew] = [0, start];
  for (const [sign] of lines) {
    // Lines around the changes can differ in their whitespace.
    if (sign === " " || sign === "-") result.push((sign === " " ? present[inNew] : removed[inOld]) ?? "");
    if (sign === " " || sign === "-") inOld++;
    if (sign === " " || sign === "+") inNew++;
  }
  const all = result.concat(present.slice(inNew));
  return Buffer.from(all.map((line, index) => (index === all.length - 1 || line.endsWith("\n") ? line : `${line}\n`)).join(""), "latin1");
}

function linesOf(content: Buffer): string[] {
  return content.toString("latin1").match(/[^\n]*\n|[^\n]+/g) ?? [];
}
