import type { IncomingMessage, ServerResponse } from "node:http";
import { pipeline as pipe } from "node:stream/promises";
import type { ByteStream } from "../../../generated/runtime/operation-types.ts";
import type { Logger } from "../../core/observability/logger.ts";
import { OpenResponse } from "../../transports/rest/open-response.ts";
import { encodeHead, PROGRESS_MS, type ResponseHead, readHead } from "./request-protocol.ts";

/** An answer for the gateway of the client. */
export interface Answer {
  readonly head: ResponseHead;
  readonly stream?: ByteStream;
}

/** Reads a relayed request, and writes its answer. Never rejects. */
export async function serveRequest<Head>(
  request: IncomingMessage,
  response: ServerResponse,
  log: Logger,
  handle: (head: Head, body: AsyncGenerator<Buffer>, open: OpenResponse) => Promise<Answer>,
): Promise<void> {
  const open = new OpenResponse(response);
  const progress = setInterval(() => response.writeProcessing(), PROGRESS_MS);
  try {
    const { head, rest } = await readHead<Head>(request);
    const answer = await handle(head, whenAsked(rest, response), open);
    clearInterval(progress);
    if (answer.stream === undefined) {
      response.end(encodeHead(answer.head));
      return;
    }
    response.write(encodeHead(answer.head));
    await pipe(answer.stream, response);
  } catch (error) {
    clearInterval(progress);
    if (!isDisconnect(error)) log.error({ error }, "relayed request failed");
    response.destroy();
  }
}

/** Yields the rest of a request, and asks for it at the first read. */
async function* whenAsked(rest: AsyncGenerator<Buffer>, response: ServerResponse): AsyncGenerator<Buffer> {
  response.writeContinue();
  yield* rest;
}

/** Whether an error says that the other gateway has closed the connection, as it does when its client has left. */
export function isDisconnect(error: unknown): boolean {
  const { code } = error as NodeJS.ErrnoException;
  return code === "ECONNRESET" || code === "ERR_STREAM_PREMATURE_CLOSE" || code === "ERR_STREAM_UNABLE_TO_PIPE";
}
