import type { IncomingMessage } from "node:http";
import { pipeline, type Readable, type Transform } from "node:stream";
import { createBrotliDecompress, createUnzip, createZstdDecompress } from "node:zlib";
import { KeyProxyError } from "./proxy-error.ts";

/** Maximum size of a request or response after decompression, and of all requests of a session that are open at once. */
export const MAX_BODY_BYTES = 64 * 1024 * 1024;

const DECODERS = new Map<string, () => Transform>([
  ["gzip", createUnzip],
  ["deflate", createUnzip],
  ["br", createBrotliDecompress],
  ["zstd", createZstdDecompress],
]);

/**
 * Returns the decompressed body of a request or response.
 *
 * @throws KeyProxyError if its encoding is unknown
 */
export function decoded(message: IncomingMessage): Readable {
  const encoding = message.headers["content-encoding"]?.toLowerCase() ?? "identity";
  if (encoding === "identity") return message;
  const decoder = DECODERS.get(encoding);
  if (decoder === undefined) throw new KeyProxyError(400, `The content encoding must be one of ${[...DECODERS.keys()].join(", ")}.`);
  // The reader receives the error.
  return pipeline(message, decoder(), () => undefined);
}

/**
 * Reads the decompressed body of a request.
 *
 * @param take called with the size of each chunk; throws to reject the request
 * @throws KeyProxyError
 */
export async function readBody(request: IncomingMessage, take: (bytes: number) => void): Promise<Buffer> {
  const chunks: Buffer[] = [];
  try {
    for await (const chunk of decoded(request).iterator({ destroyOnReturn: false }) as AsyncIterable<Buffer>) {
      take(chunk.length);
      chunks.push(chunk);
    }
  } catch (error) {
    throw error instanceof KeyProxyError ? error : new KeyProxyError(400, "The body cannot be read.");
  }
  return Buffer.concat(chunks);
}
