/** Length of the field that has the length of a line in git's protocol. */
const LENGTH_BYTES = 4;
/** Maximum size of the commands that are read, in bytes. */
const MAX_COMMAND_BYTES = 64 * 1024;
/** A command whose ref has no earlier value. */
const CREATION = /^0{40,64} [0-9a-f]{40,64} refs\/heads\/([^\0\n]+)/;

/**
 * Returns the branches that the beginning of a push creates; null if its commands are not complete yet. See "Reference Update Request" in
 * gitprotocol-pack(5). Pure.
 */
export function createdBranches(bytes: Buffer): string[] | null {
  const branches: string[] = [];
  for (let offset = 0; offset < MAX_COMMAND_BYTES; ) {
    if (offset + LENGTH_BYTES > bytes.length) return null;
    const length = Number(`0x${bytes.toString("latin1", offset, offset + LENGTH_BYTES)}`);
    // The length 0 ends the commands.
    if (!(length > LENGTH_BYTES)) break;
    if (offset + length > bytes.length) return null;
    const [, branch] = CREATION.exec(bytes.toString("utf8", offset + LENGTH_BYTES, offset + length)) ?? [];
    if (branch !== undefined) branches.push(branch);
    offset += length;
  }
  return branches;
}

/** Passes the body of a push on unchanged. Reports the branches that it creates before they can exist. */
export async function* reportingBranches(
  body: AsyncIterable<Buffer>,
  report: (branches: string[]) => Promise<void>,
): AsyncGenerator<Buffer> {
  let head: Buffer | null = Buffer.alloc(0);
  for await (const chunk of body) {
    if (head !== null) {
      head = Buffer.concat([head, chunk]);
      const branches = createdBranches(head);
      if (branches !== null) head = null;
      if (branches !== null && branches.length > 0) await report(branches);
    }
    yield chunk;
  }
}
