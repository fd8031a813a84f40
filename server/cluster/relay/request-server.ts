import type { IncomingMessage, ServerResponse } from "node:http";
import { ROUTES } from "../../../generated/gateway/routes.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { toGatewayError } from "../../core/request/report-error.ts";
import { OwnedElsewhereError } from "../../core/util/gateways.ts";
import type { Lifecycle } from "../../transports/pipeline/lifecycle.ts";
import type { HttpReply } from "../../transports/rest/http-reply.ts";
import type { OpenResponse } from "../../transports/rest/open-response.ts";
import type { OperationPipeline } from "../../transports/rest/operation-pipeline.ts";
import { type Members, restoreCaller } from "./relayed-caller.ts";
import type { RequestHead } from "./request-protocol.ts";
import { type Answer, isDisconnect, serveRequest } from "./serve-request.ts";

export interface RequestServerOptions extends Pick<ModuleContext, "gateways" | "log"> {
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
    return serveRequest<RequestHead>(request, response, this.#options.log, (head, body, open) => this.#answer(head, body, open));
  }

  async #answer({ operation, caller, request }: RequestHead, body: AsyncGenerator<Buffer>, open: OpenResponse): Promise<Answer> {
    const { gateways, pipeline, lifecycle, members } = this.#options;
    const { requestId, address, method } = request;
    const log = () => this.#options.log.child({ requestId, operation, address, tenantId: caller?.tenantId, userId: caller?.userId });
    const row = ROWS.get(operation);
    // A gateway of the version before may not know the endpoint.
    if (row === undefined) return DECLINED;
    await gateways.sync();
    if (!row.takesFiles && !row.takesBytes) await body.next();
    if (lifecycle.isEnding) return DECLINED;
    try {
      const membership = caller === null ? null : await restoreCaller(caller, members);
      const input = { ...request, form: body, closed: open.closed, end: () => open.end(), isRelayed: true };
      const { reply, replied } = await pipeline.handle(row, input, membership, log);
      replied();
      return await toAnswer(reply, method);
    } catch (error) {
      if (error instanceof OwnedElsewhereError) return DECLINED;
      if (isDisconnect(error) && open.closed.aborted) throw error;
      const { code, message, data } = toGatewayError(error, log);
      return { head: { type: "error", code, message, data } };
    }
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
