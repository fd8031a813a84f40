import { BrokenCircuitError, ExponentialBackoff, handleWhen, retry } from "cockatiel";
import { WebSocket } from "ws";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { outgoingSocketOptions } from "../../../packages/network/agents.ts";
import type { PodiumConfig } from "../../core/config/podium.ts";
import { type Fields, isRecord, objectsIn } from "../../core/util/objects.ts";
import { whenNotHeld } from "../../core/util/work-guard.ts";
import { EndpointFetch, RedirectError } from "../model/requests/endpoint-fetch.ts";
import { AgentError } from "../runtime/agent-runtime.ts";
import { firstCount, firstText } from "./podium-messages.ts";

/** A file in the workspace of an instance. */
export interface RemoteFile {
  readonly path: string;
  /** Size in bytes; undefined if it is not reported. */
  readonly size: number | undefined;
  /** Hash of the content; undefined if it is not reported. */
  readonly hash: string | undefined;
}

export interface NewInstance {
  readonly deploymentId: string;
  readonly config: Readonly<Record<string, unknown>>;
  readonly secrets: Readonly<Record<string, string>>;
}

interface RequestOptions {
  readonly body?: string | Uint8Array<ArrayBuffer>;
  readonly type?: string;
  readonly signal?: AbortSignal;
  /** Whether a second request would have another effect than the first one. */
  readonly isCreation?: boolean;
}

/** Maximum time until a response starts, in ms. */
const RESPONSE_MS = 10_000;
/** Maximum time to open a connection to an agent, in ms. */
const HANDSHAKE_MS = 10_000;
const RETRIES = 3;
const BACKOFF = { initialDelay: 200, maxDelay: 2_000 };
/** Levels of folders that are listed. */
const FILE_DEPTH = 64;
/** States of instances that no longer work. */
const DEAD = new Set(["stopped", "stopping", "failed", "dead", "terminated", "error", "crashed", "exited"]);
const TEMPORARY = new Set([429, 502, 503, 504]);
/** Statuses of temporary errors after which the request certainly had no effect. */
const UNPROCESSED = new Set([429, 503]);
const NOT_FOUND = 404;

/** A response with a temporary error. */
class TemporaryError extends Error {
  readonly status: number;

  constructor(status: number) {
    super(`HTTP status ${status}`);
    this.status = status;
  }
}

/**
 * Sends requests to Podium. Repeats them if Podium is unavailable for a moment; after several failures in a row, they fail at once for
 * some time.
 */
export class PodiumClient {
  /** Base URL of Podium's API. */
  readonly url: string;
  readonly #base: URL;
  readonly #headers: Readonly<Record<string, string>>;
  readonly #endpoint = new EndpointFetch(() => undefined);
  readonly #fetch: typeof fetch;

  constructor({ url, apiKey }: PodiumConfig) {
    this.url = url;
    this.#base = new URL(url.endsWith("/") ? url : `${url}/`);
    this.#headers = apiKey === null ? {} : { authorization: `Bearer ${apiKey}` };
    this.#fetch = this.#endpoint.of(url, RESPONSE_MS);
  }

  /** False if the last requests have failed. */
  get isAvailable(): boolean {
    return this.#endpoint.unavailable.length === 0;
  }

  /** Starts an instance, and returns its ID. */
  async createInstance({ deploymentId, config, secrets }: NewInstance, signal: AbortSignal): Promise<string> {
    const body = JSON.stringify({ deployment_id: deploymentId, config, secrets });
    const response = await this.#request("POST", "api/v1/instances", { body, type: "application/json", signal, isCreation: true });
    if (response.status === NOT_FOUND) throw failure("AGENT_NOT_FOUND", `Podium has no agent "${deploymentId}".`);
    const answer = await read(response);
    const instanceId = firstText(answer, "instance_id", "instanceId", "id");
    if (instanceId === undefined) throw failure("AGENT_FAILED", "Podium has started an instance without an ID.");
    return instanceId;
  }

  async isAlive(instanceId: string, signal: AbortSignal): Promise<boolean> {
    const response = await this.#request("GET", `api/v1/instances/${encodeURIComponent(instanceId)}`, { signal });
    if (response.status === NOT_FOUND) return false;
    return !DEAD.has((firstText(await read(response), "status", "state") ?? "").toLowerCase());
  }

  /** Deletes an instance. No-op if there is none. */
  async deleteInstance(instanceId: string): Promise<void> {
    const response = await this.#request("DELETE", `api/v1/instances/${encodeURIComponent(instanceId)}`);
    if (response.status !== NOT_FOUND) accept(response);
    await response.body?.cancel();
  }

  /** Lists the files of an instance. */
  async listFiles(instanceId: string, signal: AbortSignal): Promise<RemoteFile[]> {
    const response = await this.#request("GET", `${filesPath(instanceId)}?depth=${FILE_DEPTH}`, { signal });
    const answer = await read(response);
    return [...objectsIn(answer["files"]), ...objectsIn(answer["entries"])].flatMap((entry) => {
      const path = firstText(entry, "path");
      const kind = firstText(entry, "type", "kind") ?? "file";
      if (path === undefined || kind !== "file" || entry["is_directory"] === true) return [];
      return [{ path, size: firstCount(entry, "size"), hash: firstText(entry, "hash") }];
    });
  }

  /** Reads a file. Returns null if it was deleted, or exceeds `iterationBytes`. */
  async readFile(instanceId: string, path: string, signal: AbortSignal): Promise<Buffer | null> {
    const response = await this.#request("GET", filePath(instanceId, path), { signal });
    if (response.status === NOT_FOUND) return null;
    accept(response);
    const chunks: Uint8Array[] = [];
    let size = 0;
    for await (const chunk of response.body ?? []) {
      size += chunk.length;
      // Leaving the loop ends the request.
      if (size > LIMITS.iterationBytes) return null;
      chunks.push(chunk);
    }
    return Buffer.concat(chunks);
  }

  async writeFile(instanceId: string, path: string, content: Buffer, signal: AbortSignal): Promise<void> {
    const response = await this.#request("POST", filePath(instanceId, path), {
      body: new Uint8Array(content),
      type: "application/octet-stream",
      signal,
    });
    accept(response);
    await response.body?.cancel();
  }

  /** Deletes a file. No-op if there is none. */
  async deleteFile(instanceId: string, path: string, signal: AbortSignal): Promise<void> {
    const response = await this.#request("DELETE", filePath(instanceId, path), { signal });
    if (response.status !== NOT_FOUND) accept(response);
    await response.body?.cancel();
  }

  /** Opens the connection to an agent. */
  async connect(instanceId: string): Promise<WebSocket> {
    const url = new URL(`agent/${encodeURIComponent(instanceId)}`, this.#base);
    url.protocol = url.protocol === "https:" ? "wss:" : "ws:";
    const socket = new WebSocket(url, {
      ...outgoingSocketOptions(url),
      headers: this.#headers,
      handshakeTimeout: HANDSHAKE_MS,
      maxPayload: LIMITS.iterationBytes,
      perMessageDeflate: false,
    });
    await new Promise<void>((resolve, reject) => {
      socket.once("open", resolve);
      socket.once("error", () => reject(failure("AGENT_UNAVAILABLE", "Podium accepts no connection to the agent.")));
    });
    return socket;
  }

  async #request(method: string, path: string, { body, type, signal, isCreation = false }: RequestOptions = {}): Promise<Response> {
    const headers = { ...this.#headers, ...(type === undefined ? {} : { "content-type": type }) };
    const init = { method, headers, ...(body === undefined ? {} : { body }), ...(signal === undefined ? {} : { signal }) };
    const isRepeatable = (error: unknown) => error instanceof TemporaryError || isLost(error);
    const repeated = retry(handleWhen(isCreation ? isUnprocessed : isRepeatable), {
      maxAttempts: RETRIES,
      backoff: new ExponentialBackoff(BACKOFF),
    });
    try {
      return await repeated.execute(async () => {
        await whenNotHeld();
        const response = await this.#fetch(new URL(path, this.#base), init);
        if (!TEMPORARY.has(response.status)) return response;
        await response.body?.cancel();
        throw new TemporaryError(response.status);
      }, signal);
    } catch (error) {
      signal?.throwIfAborted();
      throw explained(error);
    }
  }
}

function filesPath(instanceId: string): string {
  return `agent/${encodeURIComponent(instanceId)}/files`;
}

function filePath(instanceId: string, path: string): string {
  return `${filesPath(instanceId)}/${path.split("/").map(encodeURIComponent).join("/")}`;
}

/** Checks the status of a response. */
function accept(response: Response): void {
  if (response.ok) return;
  response.body?.cancel().catch(() => undefined);
  const { status } = response;
  if (status === 401 || status === 403) {
    throw failure("AGENT_UNAVAILABLE", "Podium does not accept the gateway's key. Check PODIUM_API_KEY.");
  }
  throw failure(status >= 500 ? "AGENT_UNAVAILABLE" : "AGENT_FAILED", `Podium rejects a request with HTTP status ${status}.`);
}

/** Reads a JSON object; a list becomes its field `files`. */
async function read(response: Response): Promise<Fields> {
  accept(response);
  const answer: unknown = await response.json().catch(() => null);
  if (Array.isArray(answer)) return { files: answer };
  if (!isRecord(answer)) throw failure("AGENT_FAILED", "Podium has sent a response that is not a JSON object.");
  return answer;
}

function explained(error: unknown): unknown {
  if (error instanceof BrokenCircuitError) {
    return failure("AGENT_UNAVAILABLE", "Podium has failed several times in a row. Try again in a few seconds.");
  }
  if (error instanceof TemporaryError) {
    return failure("AGENT_UNAVAILABLE", `Podium is not available: it answers with HTTP status ${error.status}.`);
  }
  if (error instanceof RedirectError) {
    return failure("AGENT_UNAVAILABLE", "Podium redirects to another address. Set PODIUM_URL to the address that answers.");
  }
  return failure("AGENT_UNAVAILABLE", "Podium cannot be reached. Check PODIUM_URL, and whether its coordinator is running.");
}

/** Whether a request has failed without a response. The server may have received it. */
function isLost(error: unknown): boolean {
  return error instanceof TypeError;
}

/** Whether a request certainly had no effect. */
function isUnprocessed(error: unknown): boolean {
  if (error instanceof TemporaryError) return UNPROCESSED.has(error.status);
  return isLost(error) && ((error as Error).cause as NodeJS.ErrnoException | undefined)?.code === "ECONNREFUSED";
}

/** Creates an error whose message may be shown to people. */
export function failure(code: AgentError["failure"]["code"], message: string): AgentError {
  return new AgentError({ code, message }, { isSafe: true });
}
