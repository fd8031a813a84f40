import { parsed } from "./frames.ts";
import { type CallId, errorFrame, notificationFrame, resultFrame } from "./rpc.ts";
import { explain, type Validator } from "./validation.ts";

/** JSON-RPC error. Handlers throw it to fail a call, and calls that fail reject with it. */
export class RpcError extends Error {
  readonly code: number;
  readonly data: unknown;

  constructor(code: number, message: string, data?: unknown) {
    super(message);
    this.name = "RpcError";
    this.code = code;
    this.data = data;
  }
}

/** Codes that JSON-RPC 2.0 reserves. */
export const RPC_CODES = {
  /** The frame is not JSON. */
  parseError: -32700,
  /** The frame is JSON, but not a call. */
  invalidRequest: -32600,
  methodNotFound: -32601,
  invalidParams: -32602,
  internalError: -32603,
} as const;

/** A method or notification that this side of the connection handles. */
export interface Incoming {
  readonly validate: Validator;
  /** Names of the parameters in their order, if they can be an array. */
  readonly positions?: readonly string[] | null;
  /** Handles the parameters. Resolves with the result as JSON text; undefined for a notification. */
  readonly handle: (params: object) => Promise<string | undefined>;
}

/** A method in the generated table `METHODS`. */
interface MethodRow {
  readonly validate: Validator;
  readonly positions?: readonly string[] | null;
  readonly serialize: (result: never) => string;
}

/** Returns a method with its handler; undefined if there is no such method. */
export function incomingMethod<Row extends MethodRow>(
  row: Row | undefined,
  handler: (row: Row, params: object) => Promise<unknown>,
): Incoming | undefined {
  if (row === undefined) return undefined;
  const handle = async (params: object) => row.serialize((await handler(row, params)) as never);
  return { validate: row.validate, positions: row.positions ?? null, handle };
}

/** A notification without its handler. */
export type NotificationRow = Omit<Incoming, "handle">;

/** Returns a notification with its handler; undefined if there is no such notification, or no handler. */
export function incomingNotification<Call>(
  rows: Readonly<Record<string, NotificationRow>>,
  name: string,
  handlers: object,
  call: Call,
): Incoming | undefined {
  const handler = (handlers as Readonly<Record<string, ((params: object, call: Call) => unknown) | undefined>>)[name];
  const row = Object.hasOwn(rows, name) && Object.hasOwn(handlers, name) ? rows[name] : undefined;
  if (row === undefined || handler === undefined) return undefined;
  const handle = async (params: object) => {
    await handler(params, call);
    return undefined;
  };
  return { ...row, handle };
}

/** A method or notification that this side of the connection sends. */
export interface Outgoing {
  readonly positions: readonly string[] | null;
  readonly serialize: (params: never) => string;
}

/** Everything that a side of a connection can receive and send. */
export interface PeerContract {
  readonly incoming: (name: string) => Incoming | undefined;
  readonly outgoing: Readonly<Record<string, Outgoing>>;
}

/** Connection to the other side. */
export interface PeerOptions {
  /** Sends a frame. */
  readonly send: (frame: string) => void;
  /** Receives unexpected errors of handlers. The default writes them to the console. */
  readonly onError?: (error: unknown) => void;
}

/** Methods by name. */
type Calls<Names> = { [Name in keyof Names]: { params: object; result: unknown } };

/** Arguments for parameters, which can be omitted if none is required. */
type Arguments<Params> = object extends Params ? [params?: Params] : [params: Params];

interface Response {
  id: CallId;
  result?: unknown;
  /** Some libraries send null beside a result. */
  error?: { code: number; message: string; data?: unknown } | null;
}

interface Waiting {
  resolve: (result: unknown) => void;
  reject: (error: Error) => void;
}

/** One side of a JSON-RPC 2.0 connection, which can call the other side and be called. */
export class RpcPeer<Sent extends Calls<Sent>, Notified extends Record<keyof Notified, object>> {
  readonly #contract: PeerContract;
  readonly #send: (frame: string) => void;
  readonly #onError: (error: unknown) => void;
  readonly #waiting = new Map<CallId, Waiting>();
  #lastId = 0;

  constructor(contract: PeerContract, { send, onError = logged }: PeerOptions) {
    this.#contract = contract;
    this.#send = send;
    this.#onError = onError;
  }

  /** Calls a method of the other side. Rejects with an `RpcError` if the call fails. */
  call<Name extends keyof Sent & string>(name: Name, ...[params]: Arguments<Sent[Name]["params"]>): Promise<Sent[Name]["result"]> {
    const id = ++this.#lastId;
    const text = this.#serialized(name, params);
    return new Promise((resolve, reject) => {
      this.#waiting.set(id, { resolve, reject });
      this.#send(`{"jsonrpc":"2.0","id":${id},"method":${JSON.stringify(name)},"params":${text}}`);
    });
  }

  /** Sends a notification, which the other side does not answer. */
  notify<Name extends keyof Notified & string>(name: Name, ...[params]: Arguments<Notified[Name]>): void {
    this.#send(notificationFrame(name, this.#serialized(name, params)));
  }

  /** Handles a frame of the other side, and answers it if it is a call. */
  async receive(frame: string): Promise<void> {
    const value = parsed(frame);
    const answer = Array.isArray(value) && value.length > 0 ? await this.#batch(value) : await this.#single(value);
    if (answer !== undefined) this.#send(answer);
  }

  /** Rejects all calls that wait for a response. Call it when the connection has closed. */
  close(reason = "The connection has closed."): void {
    for (const { reject } of this.#waiting.values()) reject(new Error(reason));
    this.#waiting.clear();
  }

  async #batch(values: readonly unknown[]): Promise<string | undefined> {
    const answers = (await Promise.all(values.map((value) => this.#single(value)))).filter((answer) => answer !== undefined);
    return answers.length > 0 ? `[${answers.join(",")}]` : undefined;
  }

  async #single(value: unknown): Promise<string | undefined> {
    if (value === undefined) return failure(null, RPC_CODES.parseError, "The frame is not JSON.");
    if (!isObject(value)) return failure(null, RPC_CODES.invalidRequest, "The frame is not a call.");
    const { id, method } = value;
    if (method === undefined && isCallId(id) && ("result" in value || "error" in value)) return this.#settle(value as unknown as Response);
    if (typeof method !== "string" || (id !== undefined && !isCallId(id))) {
      return failure(isCallId(id) ? id : null, RPC_CODES.invalidRequest, "The frame is not a call.");
    }
    const answer = await this.#handled(id ?? null, method, value["params"]);
    return id === undefined ? undefined : answer;
  }

  async #handled(id: CallId, name: string, given: unknown): Promise<string> {
    const incoming = this.#contract.incoming(name);
    if (incoming === undefined) return failure(id, RPC_CODES.methodNotFound, `Unknown method: ${name}`);
    const params = namedParams(given, incoming.positions ?? null);
    if (!incoming.validate(params)) {
      return failure(id, RPC_CODES.invalidParams, "The parameters are not valid.", explain(incoming.validate.errors));
    }
    try {
      return resultFrame(id, (await incoming.handle(params as object)) ?? "null");
    } catch (error) {
      if (error instanceof RpcError) return failure(id, error.code, error.message, error.data);
      // The message of an unexpected error can contain secrets, so the other side does not receive it.
      this.#onError(error);
      return failure(id, RPC_CODES.internalError, "Internal error.");
    }
  }

  #settle({ id, result, error }: Response): undefined {
    const waiting = this.#waiting.get(id);
    this.#waiting.delete(id);
    if (error === undefined || error === null) waiting?.resolve(result);
    else waiting?.reject(new RpcError(error.code, error.message, error.data));
  }

  #serialized(name: string, params: object = {}): string {
    const outgoing = this.#contract.outgoing[name];
    if (outgoing === undefined) throw new TypeError(`Unknown method: ${name}`);
    const text = outgoing.serialize(params as never);
    if (outgoing.positions === null) return text;
    const values = JSON.parse(text) as Record<string, unknown>;
    const list = outgoing.positions.map((position) => values[position]);
    return JSON.stringify(list.slice(0, list.findLastIndex((value) => value !== undefined) + 1));
  }
}

/** Returns parameters as an object. Parameters can be omitted, and those with positions can be an array. */
export function namedParams(params: unknown, positions: readonly string[] | null): unknown {
  if (params === undefined) return {};
  if (!Array.isArray(params) || positions === null || params.length > positions.length) return params;
  return Object.fromEntries(params.map((value, index) => [positions[index], value]));
}

function logged(error: unknown): void {
  // biome-ignore lint/suspicious/noConsole: the default of a library for programs without a log
  console.error(error);
}

function failure(id: CallId, code: number, message: string, data?: unknown): string {
  return errorFrame(id, JSON.stringify({ code, message, data }));
}

function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

function isCallId(id: unknown): id is CallId {
  return id === null || typeof id === "string" || typeof id === "number";
}
