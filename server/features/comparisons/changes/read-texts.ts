import { yieldIfBusy } from "../../../core/util/time-slice.ts";
import { SNIFFED_BYTES } from "../../../sessions/changes/file-diff.ts";
import type { Git } from "../../../sessions/git/git.ts";
import { decodeLines } from "../../../sessions/git/git-text.ts";

export const MAX_TEXT_BYTES = 2 * 1024 * 1024;
const MAX_TOTAL_BYTES = 32 * 1024 * 1024;

/** Returns the texts of blobs by their IDs. Leaves out binary and oversized ones, and the largest ones if all together are too large. */
export async function readTexts(git: Git, ids: ReadonlySet<string>): Promise<Map<string, string>> {
  const listed = await git.text(["cat-file", "--batch-check"], { input: [...ids, ""].join("\n") });
  const blobs = [...listed.matchAll(/^(\w+) blob (\d+)$/gm)].map(([header, id = "", size]) => ({ header, id, size: Number(size) }));
  let total = 0;
  const wanted = blobs
    .sort((one, other) => one.size - other.size)
    .filter(({ size }) => {
      total += size;
      return size <= MAX_TEXT_BYTES && total <= MAX_TOTAL_BYTES;
    });
  const output = await git.bytes(["cat-file", "--batch"], { input: wanted.map(({ id }) => `${id}\n`).join("") });
  const texts = new Map<string, string>();
  let next = 0;
  for (const { header, id, size } of wanted) {
    await yieldIfBusy();
    // A line feed follows the header and the content.
    const start = next + header.length + 1;
    next = start + size + 1;
    const bytes = output.subarray(start, start + size);
    if (!bytes.subarray(0, SNIFFED_BYTES).includes(0)) texts.set(id, decodeLines(bytes));
  }
  return texts;
}
