import { createReadStream } from "node:fs";
import { mkdtemp, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { removeTree } from "../../../core/storage/data-folder/remove-tree.ts";
import { Rejection } from "./git-request.ts";
import type { ReceivedPush } from "./ref-updates.ts";

/** The body of a push. It is streamed, unless its pack is read first: then it is kept in a temporary file until `remove`. */
export class PushBody {
  readonly #push: ReceivedPush;
  #folder: string | undefined;

  constructor(push: ReceivedPush) {
    this.#push = push;
  }

  /** Returns the objects of the push. It can be called again. @throws Rejection if they are too large */
  async pack(): Promise<AsyncIterable<Buffer>> {
    if (this.#folder === undefined) {
      this.#folder = await mkdtemp(join(tmpdir(), "diminuendo-push-"));
      await writeFile(join(this.#folder, "body"), limited(this.#push.body));
    }
    return createReadStream(join(this.#folder, "body"), { start: this.#push.commandBytes });
  }

  /** Returns the commands and the pack. Call it once. */
  whole(): AsyncIterable<Buffer> {
    return this.#folder === undefined ? this.#push.body : createReadStream(join(this.#folder, "body"));
  }

  async remove(): Promise<void> {
    if (this.#folder !== undefined) await removeTree(this.#folder);
  }
}

async function* limited(pieces: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  let bytes = 0;
  for await (const piece of pieces) {
    bytes += piece.length;
    if (bytes > LIMITS.cloneBytes) throw new Rejection(413, `The push exceeds the maximum size of ${LIMITS.cloneBytes} bytes.`);
    yield piece;
  }
}
