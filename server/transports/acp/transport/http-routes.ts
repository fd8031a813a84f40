import { Readable, Transform } from "node:stream";
import type { FastifyError, FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { SOCKETS } from "../../../../generated/gateway/sockets.ts";
import type { ModuleContext } from "../../../core/modules/module.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import type { Authenticated } from "../../../identity/people/access/open-access.ts";
import { SSE_TYPE } from "../../../sessions/api/event-streams.ts";
import { STREAM_HEADERS } from "../../http/headers.ts";
import { toProblem } from "../../http/problem.ts";
import { sendProblemDetails } from "../../http/send-problem.ts";
import { type AcpHttpBinding, CONNECTION_HEADER } from "./http-binding.ts";

const JSON_TYPE = "application/json";

/** A method of the binding that may have to ask another gateway. */
type Awaitable<Method extends (...args: never[]) => unknown> = (
  ...args: Parameters<Method>
) => ReturnType<Method> | Promise<ReturnType<Method>>;

/** The binding of this gateway, or one that also finds the connections of other gateways. */
export type AcpRequests = Pick<AcpHttpBinding, "authenticate" | "addressOf" | "post" | "closeAll"> & {
  readonly [Name in "bodyLimit" | "get" | "delete"]: Awaitable<AcpHttpBinding[Name]>;
};

export interface AcpRoutesOptions extends Pick<ModuleContext, "metrics"> {
  readonly binding: AcpRequests;
  /** Sends an error response. */
  readonly reject: (error: FastifyError | GatewayError, request: FastifyRequest, reply: FastifyReply) => void;
}

/** Adds the routes of the Agent Client Protocol over HTTP, as defined by its proposal "Streamable HTTP". */
export function addAcp(app: FastifyInstance, { binding, reject, metrics }: AcpRoutesOptions): void {
  app.register(async (acp) => {
    const callers = new WeakMap<FastifyRequest, Authenticated | null>();
    const callerOf = (request: FastifyRequest) => callers.get(request) ?? null;
    acp.removeAllContentTypeParsers();
    acp.addContentTypeParser("*", { parseAs: "buffer", bodyLimit: LIMITS.acpFrameBytes }, (_request, body, done) => done(null, body));
    acp.setErrorHandler((error: FastifyError, request, reply) => reject(translate(error), request, reply));
    // Authenticate before the body is read.
    acp.addHook("onRequest", async (request, reply) => {
      reply.header("x-request-id", request.id);
      callers.set(request, await binding.authenticate(request.raw));
      if (request.method === "POST" && !isJson(request)) return rejectAs(415, "Send a message as application/json.", request, reply);
    });
    acp.addHook("preParsing", async (request, _reply, payload) => {
      const max = await binding.bodyLimit(request.headers, callerOf(request));
      if (max === LIMITS.acpFrameBytes) return payload;
      if (Number(request.headers["content-length"]) > max) throw tooLarge(max);
      return limited(payload as Readable, max);
    });
    acp.addHook("onResponse", async (request, { statusCode, elapsedTime }) => {
      metrics.recordRequest({ operation: `Acp.${request.method.toLowerCase()}`, status: statusCode, durationMs: elapsedTime });
    });
    acp.post(SOCKETS.acp, async (request, reply) => {
      const posted = { headers: request.headers, body: requestBody(request), address: binding.addressOf(request.raw) };
      const answer = await binding.post(posted, callerOf(request));
      reply.code(answer.status);
      if (answer.status === 202) return reply.send();
      if (answer.connectionId !== undefined) reply.header(CONNECTION_HEADER, answer.connectionId);
      return reply.type(JSON_TYPE).send(answer.json);
    });
    acp.get(SOCKETS.acp, { exposeHeadRoute: false }, async (request, reply) => {
      if (!request.headers.accept?.toLowerCase().includes(SSE_TYPE)) return rejectAs(406, `Accept ${SSE_TYPE}.`, request, reply);
      const over = new AbortController();
      reply.raw.once("close", () => over.abort());
      const stream = await binding.get(request.headers, callerOf(request), { over: over.signal, destroy: () => reply.raw.destroy() });
      return reply
        .type(`${SSE_TYPE}; charset=utf-8`)
        .headers(STREAM_HEADERS)
        .send(Readable.from(stream, { objectMode: false }));
    });
    acp.delete(SOCKETS.acp, async (request, reply) => {
      await binding.delete(request.headers, callerOf(request));
      return reply.code(202).send();
    });
  });
}

function isJson({ headers }: FastifyRequest): boolean {
  return headers["content-type"]?.split(";", 1)[0]?.trim().toLowerCase() === JSON_TYPE;
}

/** Returns the body of a request. Empty if there is none. */
function requestBody({ body }: FastifyRequest): Buffer {
  return Buffer.isBuffer(body) ? body : Buffer.alloc(0);
}

/** Sends an error response with a specific status code. */
function rejectAs(status: number, message: string, request: FastifyRequest, reply: FastifyReply): FastifyReply {
  const problem = toProblem(new GatewayError("INVALID_MESSAGE", message), request.id, status);
  sendProblemDetails(problem, request, reply);
  return reply;
}

function translate(error: FastifyError): FastifyError | GatewayError {
  if (error.code !== "FST_ERR_CTP_BODY_TOO_LARGE") return error;
  return tooLarge(LIMITS.acpFrameBytes);
}

function tooLarge(max: number): GatewayError {
  return new GatewayError("MESSAGE_TOO_LARGE", `Message exceeds the maximum size of ${max} bytes.`);
}

/** Passes a body on. Fails if it exceeds the maximum size. */
function limited(payload: Readable, max: number): Readable {
  let bytes = 0;
  const counter = new Transform({
    transform(chunk: Buffer, _encoding, done) {
      bytes += chunk.length;
      if (bytes <= max) return done(null, chunk);
      // Read and discard the rest, so that the client can receive the response.
      payload.unpipe(counter).resume();
      done(tooLarge(max));
    },
  });
  return payload.pipe(counter);
}
