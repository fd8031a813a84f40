import type { IncomingMessage, ServerResponse } from "node:http";
import { pipeline as pipe } from "node:stream/promises";
import { ROUTES } from "../../../generated/gateway/routes.ts";
import type { ByteStream } from "../../../generated/runtime/operation-types.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import type { Logger } from "../../core/observability/logger.ts";
import { toGatewayError } from "../../core/request/report-error.ts";
import { OwnedElsewhereError, Unreachable } from "../../core/util/gateways.ts";
import type { Lifecycle } from "../../transports/pipeline/lifecycle.ts";
import type { HttpReply } from "../../transports/rest/http-reply.ts";
import { OpenResponse } from "../../transports/rest/open-response.ts";
import type { OperationPipeline } from "../../transports/rest/operation-pipeline.ts";
import { type Members, restoreCaller } from "./relayed-caller.ts";
import { encodeHead, HAS_CLIENT_LEFT, PROGRESS_MS, type RequestHead, type ResponseHead, readHead } from "./request-protocol.ts";

export interface RequestServerOptions extends Pick<ModuleContext, "gateways" | "logger"> {
  readonly pipeline: Pick<OperationPipeline, "handle">;
  /** The lifecycle of the peer port. */
  readonly lifecycle: Lifecycle;
  readonly members: Members;
}

const ROWS = new Map(ROUTES.map((row) => [row.operation, row]));
const DECLINED: Answer = { head: { type: "declined" } };

/** Handles the REST requests that other gateways pass on. */
export class RequestServer {
  readonly #options: RequestServerOptions;

  constructor(options: RequestServerOptions) {
    this.#options = options;
  }

  /** Handles a request that the peer port has authenticated. Never rejects. */
  serve(request: IncomingMessage, response: ServerResponse): Promise<void> {
    return serveRequest<RequestHead>(request, response, this.#options.logger, (head, body, open) => this.#answer(head, body, open));
  }

  async #answer({ operation, caller, request, sender }: RequestHead, body: AsyncGenerator<Buffer>, open: OpenResponse): Promise<Answer> {
    const { gateways, pipeline, lifecycle, members } = this.#options;
    const { requestId, address, method } = request;
    const logger = () => this.#options.logger.child({ requestId, operation, address, tenantId: caller?.tenantId, userId: caller?.userId });
    const row = ROWS.get(operation);
    // A gateway of the version before may not know the endpoint. `RequestRelay` recognizes that because no body was read.
    if (row === undefined) return DECLINED;
    await gateways.sync();
    if (!row.takesFiles && !row.takesBytes) await body.next();
    if (lifecycle.isEnding) return DECLINED;
    try {
      const membership = caller === null ? null : await restoreCaller(caller, members);
      const hasClientLeft = async () => open.hasClientLeft && this.#confirmLeft(sender);
      const input = { ...request, form: body, closed: open.closed, end: () => open.end(), isRelayed: true, hasClientLeft };
      const { reply, replied } = await pipeline.handle(row, input, membership, logger);
      replied();
      return await toAnswer(reply, method);
    } catch (error) {
      if (error instanceof OwnedElsewhereError) return DECLINED;
      if (isDisconnect(error) && open.closed.aborted) throw error;
      const { code, message, data } = toGatewayError(error, logger);
      return { head: { type: "error", code, message, data } };
    }
  }

  /** Asks the sender of a request whether its client has left. The connection also closes when the sender is drained or killed. */
  async #confirmLeft(sender: RequestHead["sender"]): Promise<boolean> {
    const { gateways } = this.#options;
    const peer = gateways.others.find(({ id }) => id === sender.gatewayId);
    if (peer === undefined) return false;
    return gateways.call<boolean>(peer, HAS_CLIENT_LEFT, sender.serial).catch((error: unknown) => {
      if (error instanceof Unreachable) return false;
      throw error;
    });
  }
}

/** Reads the first chunk of a stream ahead, so that a stream that fails at once is answered with its error. */
async function toAnswer(reply: HttpReply, method: string): Promise<Answer> {
  const head = { type: "reply", status: reply.status, headers: reply.headers } as const;
  if (reply.stream === undefined) return { head: { ...head, body: reply.body } };
  if (method === "HEAD") return { head };
  const chunks = reply.stream[Symbol.asyncIterator]();
  let first: IteratorResult<Uint8Array | string> | null = await chunks.next();
  const resumed: AsyncIterator<Uint8Array | string> = {
    next: async () => {
      const ahead = first;
      first = null;
      return ahead ?? chunks.next();
    },
    return: async () => (await chunks.return?.()) ?? { done: true, value: undefined },
  };
  return { head, stream: { [Symbol.asyncIterator]: () => resumed } };
}

/** A response for the gateway of the client. */
export interface Answer {
  readonly head: ResponseHead;
  readonly stream?: ByteStream;
}

/** Reads a relayed request, and writes its response. Never rejects. */
export async function serveRequest<Head>(
  request: IncomingMessage,
  response: ServerResponse,
  logger: Logger,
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
    if (!isDisconnect(error)) logger.error({ error }, "relayed request failed");
    response.destroy();
  }
}

/** Yields the rest of a request, and asks for it at the first read. */
async function* whenAsked(rest: AsyncGenerator<Buffer>, response: ServerResponse): AsyncGenerator<Buffer> {
  response.writeContinue();
  yield* rest;
}

/** Whether an error indicates that the other gateway has closed the connection, as it does when its client has left. */
function isDisconnect(error: unknown): boolean {
  const { code } = error as NodeJS.ErrnoException;
  return code === "ECONNRESET" || code === "ERR_STREAM_PREMATURE_CLOSE" || code === "ERR_STREAM_UNABLE_TO_PIPE";
}
