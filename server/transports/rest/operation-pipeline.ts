import type { IncomingHttpHeaders } from "node:http";
import type { Operations } from "../../../generated/gateway/operations.ts";
import { REQUEST_SHAPES } from "../../../generated/gateway/request-shapes.ts";
import type { RouteRow } from "../../../generated/gateway/routes.ts";
import type { ByteStream, OperationResult, ReceivedFile } from "../../../generated/runtime/operation-types.ts";
import { explain, type Validator } from "../../../generated/runtime/validation.ts";
import { wellFormedJson } from "../../../packages/event-log/well-formed-json.ts";
import { validateExact } from "../../../packages/json/exact-json.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import type { Logger } from "../../core/observability/logger.ts";
import { authorize, type SessionFinder } from "../../core/request/authorize.ts";
import { Call, currentActor, type HttpContext } from "../../core/request/call.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { Membership } from "../../core/request/membership.ts";
import { preferredWait } from "../../core/request/progress.ts";
import { VisitorAccess } from "../../core/request/visitor.ts";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { bearerOf } from "../../core/util/http-headers.ts";
import type { Denials } from "../../features/audit/denials.ts";
import { checkDeviceLimits } from "../../features/pairing/device-limits.ts";
import type { NoteDeviceWork } from "../../features/pairing/device-work-module.ts";
import { SKILL_FORM } from "../../features/skills/file-rules.ts";
import { type ReceivedForm, receiveForm } from "../../files/uploads/form-receiver.ts";
import type { Authenticated } from "../../identity/people/access/open-access.ts";
import type { Authenticator } from "../../identity/people/auth/authenticator.ts";
import type { SessionForker } from "../../sessions/api/forking/session-forker.ts";
import { unlessDeleted } from "../../sessions/errors.ts";
import type { Subscriber } from "../../sessions/log/broadcaster.ts";
import type { SessionRuntime } from "../../sessions/runtime/session-runtime.ts";
import type { SessionCall } from "../../sessions/session-call.ts";
import { STREAM_HEADERS } from "../http/headers.ts";
import type { Lifecycle } from "../pipeline/lifecycle.ts";
import { awaitClone, needsClone } from "../pipeline/needs-clone.ts";
import { needsWorker } from "../pipeline/needs-worker.ts";
import type { Answer, HttpReply } from "./http-reply.ts";
import { conditionalRead } from "./http-reply.ts";
import type { Idempotency, IdempotentRequest } from "./idempotency.ts";
import { replaceAddresses } from "./named-members.ts";
import { rejectUnknown } from "./reject-unknown.ts";
import type { SlowRequests, SlowWork } from "./slow-requests.ts";

/** An HTTP request. */
export interface HttpRequest {
  method: string;
  url: string;
  params: unknown;
  query: unknown;
  headers: IncomingHttpHeaders;
  /** Parsed JSON; undefined if there is no body. */
  body: unknown;
  /** The body of a request with files or bytes, which is read only after the caller was authorized. */
  form: AsyncIterable<Uint8Array>;
  baseUrl: HttpContext["baseUrl"];
  gatewayUrl: HttpContext["gatewayUrl"];
  closed: HttpContext["closed"];
  end: HttpContext["end"];
  /** IP address of the client. */
  address: string;
  requestId: string;
  /** Whether the client is connected to another gateway. */
  isRelayed?: boolean;
  /** See `HttpContext`. */
  hasClientLeft?: () => Promise<boolean>;
}

/** A handled request. Call `replied` once the response is sent. */
export interface HandledRequest {
  reply: HttpReply;
  replied: () => void;
}

/** A request that was decoded and authorized. */
interface AdmittedRequest {
  readonly row: RouteRow;
  readonly request: HttpRequest;
  readonly input: Record<string, unknown>;
  readonly membership: Membership | null;
  readonly session: SessionRuntime | null;
  readonly logger: () => Logger;
}

export interface OperationPipelineOptions extends Pick<ModuleContext, "gate"> {
  operations: Operations<SessionCall>;
  authenticator: Authenticator;
  members: { userIdOf(tenantId: string, reference: string): Promise<string> };
  /** Whether requests need no token. */
  devMode: boolean;
  sessions: SessionFinder<SessionRuntime>;
  forker: Pick<SessionForker, "whenCloned">;
  lifecycle: Lifecycle;
  idempotency: Idempotency;
  slowRequests: SlowRequests;
  /** Records requests that were rejected for lack of a permission. */
  denials: Pick<Denials, "add">;
  noteDeviceWork: NoteDeviceWork;
  layout: Layout;
}

/** Prefix of the path in the details of an error, by location of the parameter. */
const ERROR_LOCATIONS = { path: "/path", query: "/query", header: "/headers" } as const;
const JSON_TYPE = "application/json; charset=utf-8";

/**
 * Processes HTTP requests: authenticate, decode, authorize, handle, reply. Request bodies are parsed only after authentication.
 *
 * `RequestLimits` counts requests before. Also limited are the messages of a connection to `/ws` (`messagesPerWindow`), and failed attempts
 * to authenticate on both surfaces.
 */
export class OperationPipeline {
  readonly #options: OperationPipelineOptions;

  constructor(options: OperationPipelineOptions) {
    this.#options = options;
  }

  /**
   * Authenticates the caller.
   *
   * @throws GatewayError SHUTTING_DOWN, UNAUTHENTICATED, AUTH_FAILED, AUTH_RATE_LIMITED, FORBIDDEN
   */
  async authenticate(row: RouteRow, headers: IncomingHttpHeaders, address: string): Promise<Authenticated | null> {
    if (!row.authenticated) return null;
    this.#options.lifecycle.check();
    const token = bearerOf(headers);
    if (token === undefined && !this.#options.devMode) {
      throw new GatewayError("UNAUTHENTICATED", "Send a token: Authorization: Bearer <token>.");
    }
    const { authenticator } = this.#options;
    if (row.forOperators) return authenticator.operator(token ?? "", address);
    if (row.forVisitors) return authenticator.roomClient(token ?? "", address);
    if (row.operation === "Mcp.send") return authenticator.mcpClient(token ?? "", address);
    // Those who are not members read nothing. They can call the public writes, by which they join.
    return row.isPublic && row.method !== "GET"
      ? authenticator.identify(token ?? "", address)
      : authenticator.authenticate(token ?? "", address);
  }

  /**
   * Handles an authenticated request.
   *
   * @throws GatewayError
   */
  async handle(row: RouteRow, request: HttpRequest, membership: Membership | null, logger: () => Logger): Promise<HandledRequest> {
    try {
      const running = this.#run(row, request, membership, logger);
      return await (membership === null || row.forOperators ? running : this.#options.gate.track(membership.tenantId, running));
    } catch (error) {
      if (membership !== null && error instanceof GatewayError && error.code === "FORBIDDEN") {
        const { address, requestId: correlationId } = request;
        this.#options.denials.add({ membership, address, correlationId, action: row.operation });
      }
      throw error;
    }
  }

  async #run(row: RouteRow, request: HttpRequest, membership: Membership | null, logger: () => Logger): Promise<HandledRequest> {
    if (membership?.pairedDeviceId !== undefined) checkDeviceLimits(row);
    const input = decodeInput(row, request);
    const { idempotencyKey: key, prefer } = input as { idempotencyKey?: string; prefer?: string };
    let session: SessionRuntime | null;
    try {
      session = membership === null ? null : await authorize(row, input, membership, this.#options.sessions);
      if (session?.workspace.lacksFolder && needsWorker(row.operation)) await session.workspace.restoreFolder();
      // Errors would reveal to a visitor which addresses belong to members.
      if (membership !== null && !row.forOperators && !(membership instanceof VisitorAccess)) {
        await replaceAddresses(row, input, (reference) => this.#options.members.userIdOf(membership.tenantId, reference));
      }
    } catch (error) {
      const isMissing = error instanceof GatewayError && error.code.endsWith("NOT_FOUND");
      if (!isMissing || row.method !== "DELETE" || key === undefined || membership === null) throw error;
      // The first request with this key may have deleted the session or the member.
      const { idempotency } = this.#options;
      const content = idempotentContent(row, request, input);
      const { answer } = await idempotency.once(idempotency.request(membership, key), content, () => Promise.reject(error));
      // A body may describe a session that the caller can no longer see.
      if (answer.body !== "") throw error;
      return { reply: { ...answer, headers: { ...answer.headers, "idempotency-replayed": "true" } }, replied: () => undefined };
    }
    const admitted = { row, request, input, membership, session, logger };
    const waitMs = row.isSlow ? preferredWait(prefer) : null;
    if (waitMs === null || key === undefined || membership === null) return this.#execute(admitted);
    const { slowRequests, gate } = this.#options;
    const name = JSON.stringify([membership.tenantId, membership.userId, key]);
    const { closed, requestId } = request;
    const waiting = { name, content: idempotentContent(row, request, input), waitMs, closed, requestId, logger };
    const reply = await slowRequests.wait(waiting, async (work) => {
      const handled = await gate.track(membership.tenantId, this.#execute(admitted, work));
      // No client may be waiting for the reply.
      setImmediate(handled.replied);
      return handled.reply;
    });
    return { reply, replied: () => undefined };
  }

  /** @param work set if the handler continues without the connection */
  async #execute({ row, request, input, membership, session, logger }: AdmittedRequest, work?: SlowWork): Promise<HandledRequest> {
    const { end, baseUrl, gatewayUrl, address, requestId, isRelayed = false, hasClientLeft } = request;
    const closed = work?.stopped ?? request.closed;
    const { accept = "" } = request.headers;
    const http = { accept, baseUrl, gatewayUrl, closed, end, logger, isRelayed, hasClientLeft };
    const key = row.idempotent ? (input["idempotencyKey"] as string | undefined) : undefined;
    const { idempotency } = this.#options;
    const confirmChange = session === null ? undefined : (seq: number) => session.workspace.confirmChange(seq);
    const idempotent = membership === null || key === undefined ? null : idempotency.request(membership, key, confirmChange);
    const replay: Record<string, string> = {};
    const once = async (keyed: IdempotentRequest, run: () => Promise<OperationResult>) => {
      const content = idempotentContent(row, request, input);
      const answering = async () => completeReply(row, await run());
      const { answer, replayed } = await idempotency.once(keyed, content, () => work?.run(keyed, answering) ?? answering());
      if (replayed) replay["idempotency-replayed"] = "true";
      return answer;
    };
    const call = new Call<SessionRuntime, Subscriber>({
      membership,
      connection: null,
      session,
      http,
      address,
      correlationId: requestId,
      ...(idempotent === null
        ? {}
        : {
            idempotent: {
              responseFor: (answer, sent = answer) =>
                idempotency.responseFor(idempotent, completeReply(row, answer), completeReply(row, sent)),
              resourceId: () => idempotency.resourceId(idempotent),
              once: async (start) => (await once(idempotent, start)).body,
            },
          }),
      logger,
    });
    let form: ReceivedForm | null = null;
    if (session !== null) session.runningRequests++;
    try {
      if (row.takesFiles) {
        const limits = row.operation.startsWith("Skills.") ? SKILL_FORM : undefined;
        form = await receiveForm(this.#options.layout, request.form, request.headers["content-type"], limits);
      }
      if (form !== null) input["body"] = form.files;
      if (row.takesBytes) input["body"] = { contentType: request.headers["content-type"], bytes: request.form };
      const handle = () => this.#handle(row, input, call);
      const answer = idempotent === null || row.waits ? toReply(row, await handle()) : await once(idempotent, handle);
      const reply = conditionalRead(request.method, request.headers, { ...answer, headers: { ...answer.headers, ...replay } });
      return { reply, replied: () => call.replied() };
    } catch (error) {
      // Run the after-reply callbacks even if the request fails.
      call.replied();
      throw await unlessDeleted(error, session);
    } finally {
      if (session !== null) session.runningRequests--;
      if (request.method !== "GET") session?.workspace.touchFolder();
      await form?.discard();
    }
  }

  async #handle(row: RouteRow, input: object, call: SessionCall): Promise<OperationResult> {
    try {
      const handle = () => row.handle(this.#options.operations, input, call);
      // Requests without a caller change no configuration.
      if (!row.authenticated) return await handle();
      if (needsClone(row.operation)) await awaitClone(this.#options.forker, call, row.isSlow);
      const result = await currentActor.run(call.actor, handle);
      if (call.membership.pairedDeviceId !== undefined)
        await this.#options.noteDeviceWork(call.membership, row.operation, input, result.body);
      return result;
    } catch (error) {
      throw withRequestLocations(row, error);
    }
  }
}

/** Returns what must be the same in each request with an `Idempotency-Key`. */
function idempotentContent(row: RouteRow, request: HttpRequest, input: Record<string, unknown>): string {
  const files = row.takesFiles ? (input["body"] as readonly ReceivedFile[]).map(({ path: _, ...file }) => file) : undefined;
  return `${request.method} ${request.url}\n${JSON.stringify(files ?? request.body ?? requestHeaders(row, input))}`;
}

/** Returns the headers that describe what a request without a body creates, as those of a resumable upload do; null if it has none. */
function requestHeaders({ parameters }: RouteRow, input: Record<string, unknown>): unknown[] | null {
  const headers = parameters.filter(({ in: place, wireName }) => place === "header" && wireName.startsWith("upload-"));
  return headers.length === 0 ? null : headers.map(({ name }) => input[name]);
}

/** Maps the paths in an error's details from fields of the input to locations in the request. */
function withRequestLocations({ parameters }: RouteRow, error: unknown): unknown {
  if (!(error instanceof GatewayError) || error.data.details === undefined) return error;
  const details = error.data.details.map(({ path, message }) => {
    const parameter = parameters.find(({ name }) => path === `/${name}`);
    return { path: parameter === undefined ? `/body${path}` : `${ERROR_LOCATIONS[parameter.in]}/${parameter.wireName}`, message };
  });
  return new GatewayError(error.code, error.message, { ...error.data, details });
}

/** Validates parameters and body, and combines them to the input of the handler. */
function decodeInput(row: RouteRow, { params, query, headers, body }: HttpRequest): Record<string, unknown> {
  // Comes first, because a required field may be missing only since it is misspelt.
  rejectUnknown({ query, body }, REQUEST_SHAPES[row.operation] ?? {});
  // Validators modify their input: they add defaults and convert text to numbers.
  const places = {
    path: { ...(params as object) } as Record<string, unknown>,
    query: { ...(query as object) } as Record<string, unknown>,
    header: { ...headers } as Record<string, unknown>,
  };
  // Some clients send an empty Last-Event-ID until they have received an event with an id.
  if (places.header["last-event-id"] === "") delete places.header["last-event-id"];
  for (const place of ["path", "query", "header"] as const) check(row.validators[place], places[place], ERROR_LOCATIONS[place]);
  const input: Record<string, unknown> = {};
  for (const { name, wireName, in: place } of row.parameters) {
    const value = places[place][wireName];
    if (value !== undefined) input[name] = value;
  }
  if (row.validators.body !== undefined) {
    check(row.validators.body, body, "/body");
    input["body"] = body;
  }
  return input;
}

function check(validate: Validator | undefined, value: unknown, place: string): void {
  if (validate === undefined || validateExact(validate, value)) return;
  const details = explain(validate.errors).map(({ path, message }) => ({ path: `${place}${path}`, message }));
  throw new GatewayError("INVALID_MESSAGE", "The request does not match its schema.", { details });
}

/** Converts the result of an idempotent operation, whose response is stored. */
function completeReply(row: RouteRow, result: OperationResult): Answer {
  const reply = toReply(row, result);
  if (reply.stream !== undefined) throw new Error(`${row.operation} answers with a stream and cannot be idempotent.`);
  return reply;
}

function toReply(row: RouteRow, { status, headers = {}, contentType, body }: OperationResult): HttpReply {
  if (contentType !== undefined) {
    return { status, headers: { ...STREAM_HEADERS, ...headers, "content-type": withCharset(contentType) }, stream: body as ByteStream };
  }
  if (body === undefined) return { status, headers, body: "" };
  const serialize = row.serializers[status];
  const text = serialize ? serialize(body as never) : JSON.stringify(body);
  return { status, headers: { ...headers, "content-type": JSON_TYPE }, body: wellFormedJson(text) };
}

/** Adds the charset to text types, whose default depends on the client. */
function withCharset(contentType: string): string {
  return contentType.startsWith("text/") ? `${contentType}; charset=utf-8` : contentType;
}
