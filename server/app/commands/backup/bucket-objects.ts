import { createHash } from "node:crypto";
import type { BucketConfig } from "../../../core/config/objects.ts";
import { createLogger } from "../../../core/observability/logger.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import type { ObjectStore } from "../../../core/storage/file-store/object-store.ts";
import { CommandFailure } from "../command-failure.ts";

/** Content of uploaded files, as a registry lists it. */
export interface ListedObject {
  readonly hash: string;
  readonly size: number;
}

const REMEDY = "Check OBJECTS_URL, or back up the bucket by other means and pass --without objects.";

/** Reads the content of uploaded files from the bucket of `OBJECTS_URL`. */
export class BucketObjects {
  readonly #store: ObjectStore;
  readonly #signal: AbortSignal;

  private constructor(store: ObjectStore, signal: AbortSignal) {
    this.#store = store;
    this.#signal = signal;
  }

  static async open(bucket: BucketConfig, signal: AbortSignal): Promise<BucketObjects> {
    const { S3Store } = await import("../../../files/uploads/objects/s3-store.ts");
    return new BucketObjects(new S3Store({ bucket, logger: createLogger("silent") }), signal);
  }

  /** Opens an object; null if it does not exist. Reading it fails if its content does not match its hash. @throws CommandFailure */
  async read(tenantId: string, { hash, size }: ListedObject): Promise<AsyncIterable<Uint8Array> | null> {
    const content = await this.#store.open(tenantId, hash, { signal: this.#signal }).catch(unreachable);
    if (content === null) return null;
    return (async function* () {
      const actual = createHash("sha256");
      let length = 0;
      try {
        for await (const piece of content) {
          actual.update(piece);
          length += piece.length;
          if (length <= size) yield piece;
        }
      } catch (error) {
        unreachable(error);
      }
      if (actual.digest("hex") !== hash) throw new CommandFailure(`The object ${hash} of the tenant ${tenantId} is damaged. ${REMEDY}`);
    })();
  }

  close(): void {
    this.#store.close();
  }
}

function unreachable(error: unknown): never {
  throw error instanceof GatewayError ? new CommandFailure(`The bucket cannot be read. ${REMEDY}`) : error;
}
