import { once } from "node:events";
import { Agent, type IncomingMessage, type ServerResponse, request as send } from "node:http";
import { text } from "node:stream/consumers";
import type { ErrorCode } from "../../../generated/gateway/types.ts";
import { LeftClusterError } from "../../../packages/event-log/storage-error.ts";
import { parseExact } from "../../../packages/json/exact-json.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import type { Logger } from "../../core/observability/logger.ts";
import { GatewayError, type GatewayErrorData } from "../../core/request/gateway-error.ts";
import { toGatewayError } from "../../core/request/report-error.ts";
import { OwnedElsewhereError, type Peer, Unreachable } from "../../core/util/gateways.ts";
import { CALLS, type PeerServer } from "./peer-server.ts";

export interface PeerCallsOptions extends Pick<ModuleContext, "logger"> {
  readonly id: string;
  readonly server: Pick<PeerServer, "relay" | "headers">;
  readonly sync: () => Promise<void>;
}

/** Body of the response to a call. */
type Outcome =
  | { result: unknown }
  | { elsewhere: { key: string; owner: Peer } }
  | { error: { code: ErrorCode; message: string; data: GatewayErrorData } };

type Answer = (request: never, closed: AbortSignal) => unknown;

/** Header with the ID of the gateway that a call is meant for. Its successor may have the same address. */
const TO_HEADER = "diminuendo-peer-to";
/** Time for which a connection is kept unused, in ms. */
const IDLE_MS = 30_000;
/** Number of gateways that are remembered as gone. */
const REMEMBERED = 1000;

/** Calls functions of other gateways, and answers their calls. */
export class PeerCalls {
  readonly #options: PeerCallsOptions;
  readonly #answers = new Map<string, Answer>();
  readonly #agent = new Agent({ keepAlive: true, timeout: IDLE_MS });
  /** Running calls, with the gateway that each is waiting for. */
  readonly #running = new Map<AbortController, string>();
  /** A caller may have learned of one just before it went. If it hangs, its port still accepts the call, and nothing would end it. */
  #gone: readonly string[] = [];

  constructor(options: PeerCallsOptions) {
    this.#options = options;
    options.server.relay(CALLS, { request: (request, response) => void this.#answer(request, response) });
  }

  /** See `Gateways.serve`. */
  serve(name: string, answer: Answer): void {
    this.#answers.set(name, answer);
  }

  /** See `Gateways.call`. Waits until the other gateway responds or is gone. */
  async call<Result>(peer: Peer, name: string, request: unknown, signal?: AbortSignal): Promise<Result> {
    if (this.#gone.includes(peer.id)) throw new Unreachable(`The gateway ${peer.id} is gone.`);
    const gone = new AbortController();
    this.#running.set(gone, peer.id);
    let outcome: Outcome;
    try {
      outcome = await this.#send(peer, name, request, signal ? AbortSignal.any([signal, gone.signal]) : gone.signal);
    } catch (cause) {
      signal?.throwIfAborted();
      throw new Unreachable(`The gateway ${peer.id} did not answer the call "${name}".`, { cause });
    } finally {
      this.#running.delete(gone);
    }
    if ("elsewhere" in outcome) throw new OwnedElsewhereError(outcome.elsewhere.key, outcome.elsewhere.owner);
    if ("error" in outcome) throw new GatewayError(outcome.error.code, outcome.error.message, outcome.error.data);
    return outcome.result as Result;
  }

  /** Like `call`, with a time limit in ms after which it throws `Unreachable`. */
  callWithin<Result>(peer: Peer, name: string, request: unknown, withinMs: number): Promise<Result> {
    const late = AbortSignal.timeout(withinMs);
    return this.call<Result>(peer, name, request, late).catch((error: unknown) => {
      throw error === late.reason ? new Unreachable(`The gateway ${peer.id} did not answer within ${withinMs} ms.`) : error;
    });
  }

  /** Rejects the calls that wait for a gateway, and later ones. */
  abort(id: string): void {
    this.#gone = [id, ...this.#gone].slice(0, REMEMBERED);
    for (const [call, peerId] of this.#running) if (peerId === id) call.abort();
  }

  close(): void {
    this.#agent.destroy();
  }

  async #send(peer: Peer, name: string, request: unknown, signal: AbortSignal): Promise<Outcome> {
    const headers = { ...this.#options.server.headers, [TO_HEADER]: peer.id };
    const sent = send(`${peer.address}${CALLS}${encodeURIComponent(name)}`, { method: "POST", headers, agent: this.#agent, signal });
    // After the response has begun, its stream reports the error.
    sent.on("error", () => undefined);
    const [response] = (await once(sent.end(JSON.stringify({ request })), "response")) as [IncomingMessage];
    if (response.statusCode === 200) return parseExact(await text(response)) as Outcome;
    response.resume();
    throw new Error(response.statusCode === 401 ? "It has another PEER_KEY." : `It answered with status ${response.statusCode}.`);
  }

  async #answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { id, sync, logger } = this.#options;
    const closed = new AbortController();
    response.once("close", () => closed.abort());
    const refuse = () => void response.writeHead(503, { connection: "close" }).end();
    let hasBegun = false;
    let body: string;
    try {
      const answer = this.#answers.get(decodeURIComponent(request.url?.slice(CALLS.length) ?? ""));
      if (answer === undefined || request.headers[TO_HEADER] !== id) return refuse();
      const [sent] = await Promise.all([text(request).then(parseExact), sync()]);
      hasBegun = true;
      body = JSON.stringify({ result: await answer((sent as { request: never }).request, closed.signal) });
    } catch (error) {
      if (closed.signal.aborted) return;
      // The call has had no effect, so its caller can continue without this gateway.
      if (!hasBegun && error instanceof LeftClusterError) return refuse();
      body = JSON.stringify(failedOutcome(error, logger));
    }
    response.writeHead(200, { "content-type": "application/json" }).end(body);
  }
}

function failedOutcome(error: unknown, logger: Logger): Outcome {
  if (error instanceof OwnedElsewhereError) return { elsewhere: { key: error.key, owner: error.owner } };
  const { code, message, data } = toGatewayError(error, () => logger);
  return { error: { code, message, data } };
}
