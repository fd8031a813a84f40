import type { IncomingMessage } from "node:http";
import { Readable } from "node:stream";
import type { FastifyError, FastifyReply, FastifyRequest } from "fastify";
import { serializeProblemDetails } from "../../../generated/gateway/serializers.ts";
import type { ProblemDetails } from "../../../generated/gateway/types.ts";
import type { Logger } from "../../core/observability/logger.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { toGatewayError } from "../../core/request/report-error.ts";
import { problemHeaders, toProblem } from "./problem.ts";

/** Maximum time for which further data of a rejected request is discarded, in ms. */
const LINGER_MS = 30_000;

/** Responds to a request with an error. */
export function sendProblem(error: FastifyError | GatewayError, request: FastifyRequest, reply: FastifyReply, logger: () => Logger): void {
  const shown = toGatewayError(translateFastifyError(error, request), logger);
  if (shown.data.size !== undefined) reply.header("content-range", `bytes */${shown.data.size}`);
  sendProblemDetails(toProblem(shown, request.id), request, reply);
}

/** Responds to a request with problem details. */
export function sendProblemDetails(problem: ProblemDetails, request: FastifyRequest, reply: FastifyReply): void {
  const json = serializeProblemDetails(problem);
  reply.code(problem.status).headers({ ...problemHeaders(problem), "content-length": Buffer.byteLength(json) });
  reply.send(request.raw.complete ? json : Readable.from(answerWhileReceiving(json, request.raw), { objectMode: false }));
}

/**
 * Sends a response to a client that is still sending its request. The connection closes only when the client has finished:
 * otherwise TCP resets it, and the client sees a connection error instead of the response.
 */
async function* answerWhileReceiving(answer: string, request: IncomingMessage): AsyncGenerator<Buffer> {
  yield Buffer.from(answer);
  if (request.complete || request.destroyed) return;
  const { promise, resolve } = Promise.withResolvers<void>();
  const timer = setTimeout(resolve, LINGER_MS);
  request.once("end", resolve).once("close", resolve).resume();
  await promise;
  clearTimeout(timer);
}

/** Returns the error for an unknown path. */
export function unknownPathError(): GatewayError {
  return new GatewayError("NOT_FOUND", "There is no resource at this path.");
}

/** Translates Fastify's errors to those of the spec. */
export function translateFastifyError(error: FastifyError | GatewayError, { routeOptions }: FastifyRequest): Error {
  if (error instanceof GatewayError) return error;
  switch (error.code) {
    case "FST_ERR_CTP_BODY_TOO_LARGE":
      return new GatewayError("MESSAGE_TOO_LARGE", `Body exceeds the maximum size of ${routeOptions.bodyLimit} bytes.`);
    case "FST_ERR_CTP_INVALID_MEDIA_TYPE":
      return new GatewayError("INVALID_MESSAGE", "Send the body as application/json.", {
        details: [{ path: "/headers/content-type", message: "must be application/json" }],
      });
    case "FST_ERR_CTP_EMPTY_JSON_BODY":
    case "FST_ERR_CTP_INVALID_CONTENT_LENGTH":
      return new GatewayError("INVALID_JSON", "The body is not valid JSON.");
    case "FST_ERR_BAD_URL":
    case "FST_ERR_MAX_PARAM_LENGTH":
    case "FST_ERR_ASYNC_CONSTRAINT":
      return unknownPathError();
    default:
      return error;
  }
}
