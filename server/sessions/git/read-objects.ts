import { yieldIfBusy } from "../../core/util/time-slice.ts";
import type { StoredObjects } from "../../files/workspace/versions/version-blobs.ts";
import { expectSuccess, type Git, GitError } from "./git.ts";

/* A name is anything that git resolves to an object, and has no line feed. All functions throw a `GitError` if git fails. */

type UseObject = Parameters<StoredObjects["read"]>[1];

/** The line with which `git cat-file` describes an object. */
export interface ObjectHeader {
  readonly id: string;
  readonly type: string;
  /** Size in bytes. */
  readonly size: number;
}

const BATCH = ["cat-file", "--batch", "--buffer"];

/** Returns the headers of objects. Omits missing ones. */
export async function objectHeaders(git: Git, names: readonly string[], signal?: AbortSignal): Promise<ObjectHeader[]> {
  if (names.length === 0) return [];
  const output = await git.text(["cat-file", "--batch-check", "--buffer"], { input: lines(names), signal });
  return output.split("\n").flatMap((line) => parseHeader(line) ?? []);
}

/** Returns the contents of objects, by name. Omits missing ones. The limit on the output of `Git.bytes` applies to all together. */
export async function readObjects(git: Git, names: readonly string[], signal?: AbortSignal): Promise<Map<string, Buffer>> {
  const contents = new Map<string, Buffer>();
  if (names.length === 0) return contents;
  const output = await git.bytes(BATCH, { input: lines(names), signal });
  await parseBatch([output].values(), names.length, async (index, pieces) => {
    // The output is one piece, and so is each content.
    let content = output.subarray(0, 0);
    for await (const piece of pieces) content = piece;
    contents.set(names[index] ?? "", content);
  });
  return contents;
}

/** Passes the content of objects of any size to a function, which has to read all of it. Skips missing objects. */
export async function streamObjects(git: Git, names: readonly string[], use: UseObject): Promise<void> {
  if (names.length === 0) return;
  expectSuccess(await git.read(BATCH, { input: lines(names) }, (output) => parseBatch(output[Symbol.asyncIterator](), names.length, use)));
}

function lines(names: readonly string[]): string {
  return `${names.join("\n")}\n`;
}

/** Returns null for the line about a missing object. Pure. */
function parseHeader(line: string): ObjectHeader | null {
  const [, id, type = "", size] = /^([0-9a-f]+) (\w+) (\d+)$/.exec(line) ?? [];
  return id === undefined ? null : { id, type, size: Number(size) };
}

/** Reads the output of `cat-file --batch` for a number of names. */
async function parseBatch(source: AsyncIterator<Buffer> | Iterator<Buffer>, count: number, use: UseObject): Promise<void> {
  let rest: Buffer = Buffer.alloc(0);
  const readMore = async () => {
    const { done, value } = await source.next();
    if (done) throw new GitError("The objects of the repository cannot be read.");
    rest = rest.length === 0 ? value : Buffer.concat([rest, value]);
  };
  const readLine = async () => {
    while (!rest.includes("\n")) await readMore();
    const line = rest.toString("latin1", 0, rest.indexOf("\n"));
    rest = rest.subarray(line.length + 1);
    return line;
  };
  async function* readBytes(size: number): AsyncGenerator<Buffer> {
    for (let left = size; left > 0;) {
      if (rest.length === 0) await readMore();
      const piece = rest.subarray(0, left);
      rest = rest.subarray(piece.length);
      left -= piece.length;
      yield piece;
    }
    await readLine();
  }
  try {
    for (let index = 0; index < count; index++) {
      await yieldIfBusy();
      const header = parseHeader(await readLine());
      if (header !== null) await use(index, readBytes(header.size), header.size);
    }
    await source.next();
  } finally {
    await source.return?.();
  }
}
