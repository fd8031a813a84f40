import { Agent, request as httpRequest, type IncomingMessage } from "node:http";
import { connect } from "node:net";
import { text } from "node:stream/consumers";
import { isOwnPort, readSocketTable } from "../../../../packages/network/tcp-sockets.ts";
import { CommandFailure } from "../command-failure.ts";

/*
 * Requests to the user's gateway. They do not use `fetch`, which takes longer to load than all the rest of the command.
 */

const REQUEST_MS = 60_000;
/** Time in ms after which an unused connection is closed, before the gateway does so during a request. */
const IDLE_MS = 4000;

interface RequestOptions {
  readonly method?: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
}

const agent = new Agent({ keepAlive: true, timeout: IDLE_MS });
// The record of a gateway that is restarting or shutting down names a port that anybody can take.
agent.createConnection = ({ host, port }, done) => {
  const finish = done as (error: unknown, socket?: unknown) => void;
  expectOwnPort(`http://${host}:${port}`).then(() => finish(null, connect(Number(port), String(host))), finish);
  return undefined;
};

async function expectOwnPort(origin: string): Promise<void> {
  if (isOwnPort(await readSocketTable(), Number(new URL(origin).port || 80))) return;
  const needs = "To recognize your programs, the gateway needs /proc/net/tcp, which WSL 1 lacks, or lsof.";
  throw new CommandFailure(`No program of yours is found to listen at ${origin}. Run diminuendo stop, and try again. ${needs}`);
}

/** Returns the status and the JSON of a response. @throws CommandFailure if there is none */
export async function send<Body>(url: string, { body, ...options }: RequestOptions = {}): Promise<{ status: number; body: Body }> {
  try {
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      httpRequest(url, { ...options, agent, signal: AbortSignal.timeout(REQUEST_MS) }, resolve)
        .on("error", reject)
        .end(body);
    });
    return { status: response.statusCode ?? 0, body: JSON.parse(await text(response)) };
  } catch (error) {
    throw error instanceof CommandFailure ? error : new CommandFailure("The gateway does not answer. Run diminuendo stop, and try again.");
  }
}

/** Returns the JSON of a successful response. @throws CommandFailure */
export async function request<Body>(url: string, options?: RequestOptions): Promise<Body> {
  const { status, body } = await send<Body & { detail?: string }>(url, options);
  if (status >= 300) throw new CommandFailure(body.detail ?? `The gateway has responded with status ${status}.`);
  return body;
}

/** Returns the items of all pages of a list. @throws CommandFailure */
export async function listAll<Item>(url: string, cursor?: string): Promise<Item[]> {
  const query = cursor === undefined ? "" : `?${new URLSearchParams({ cursor })}`;
  const { items, nextCursor } = await request<{ items: Item[]; nextCursor?: string | null }>(url + query);
  return nextCursor ? [...items, ...(await listAll<Item>(url, nextCursor))] : items;
}

export function withJson(method: string, body: unknown): RequestOptions {
  return { method, headers: { "content-type": "application/json" }, body: JSON.stringify(body) };
}
