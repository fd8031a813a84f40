import type { IncomingMessage } from "node:http";
import { LIMITS } from "../../generated/concordance/limits.ts";
import { ConcordanceError } from "../errors/concordance-error.ts";
import { parseJson } from "../wire/json.ts";
import type { RequestHead } from "./http-call.ts";

const JSON_CONTENT_TYPE = /^\s*application\/json\s*(;|$)/i;

/**
 * Returns whether a request has a JSON body to read. Many clients send a content type with every request, so it has no meaning
 * without a body, unless a body is required.
 *
 * @throws ConcordanceError INVALID_REQUEST if the body has another type
 */
export function hasJsonBody({ method, headers }: RequestHead, isRequired: boolean): boolean {
  if (method === "GET" || method === "HEAD") return false;
  const type = headers["content-type"];
  const isEmpty = headers["transfer-encoding"] === undefined && Number(headers["content-length"] ?? 0) === 0;
  if (isEmpty && (type === undefined || !isRequired)) return false;
  if (type !== undefined && JSON_CONTENT_TYPE.test(type)) return true;
  throw new ConcordanceError("INVALID_REQUEST", "Send the body as application/json.", {
    details: [{ path: "/headers/content-type", message: "must be application/json" }],
  });
}

/** Returns undefined if there is no body: an empty one in chunks is recognized only here. @throws ConcordanceError INVALID_JSON */
export function parseBody(bytes: Buffer, isRequired: boolean): unknown {
  return bytes.length === 0 && !isRequired ? undefined : parseJson(bytes);
}

/** Receives the body. @throws ConcordanceError TOO_LARGE; the error of the request if the client has disconnected */
export function receiveBody(request: IncomingMessage): Promise<Buffer> {
  return new Promise((resolve, reject) => {
    const tooLarge = () => new ConcordanceError("TOO_LARGE", `Body exceeds the maximum size of ${LIMITS.frameBytes} bytes.`);
    if (Number(request.headers["content-length"] ?? 0) > LIMITS.frameBytes) return reject(tooLarge());
    const chunks: Buffer[] = [];
    let length = 0;
    request.on("data", (chunk: Buffer) => {
      length += chunk.length;
      if (length <= LIMITS.frameBytes) chunks.push(chunk);
      else reject(tooLarge());
    });
    request.on("end", () => resolve(chunks.length === 1 ? (chunks[0] as Buffer) : Buffer.concat(chunks)));
    request.on("error", reject);
  });
}
