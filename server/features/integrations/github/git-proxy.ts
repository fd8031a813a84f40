import { createHmac } from "node:crypto";
import { once } from "node:events";
import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { pipeline } from "node:stream/promises";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { safeMessage } from "../../../core/security/error-message.ts";
import { newToken } from "../../../core/security/random-token.ts";
import { HostNotPermittedError, type OpenRequest } from "../../../core/security/restricted-fetch.ts";
import { readIfExists } from "../../../core/util/missing-files.ts";
import { parsedJson } from "../../../core/util/parsed-json.ts";
import { replaceFile } from "../../../core/util/replace-file.ts";
import { gitHostOf, type Repository } from "./git-address.ts";
import type { GithubAccess } from "./github-client.ts";
import { reportingBranches } from "./ref-updates.ts";

export interface GitProxyOptions {
  /** File with the port and the secret of the proxy, so that agents which outlive the gateway still reach GitHub. */
  readonly file: string;
  /** Returns the token of a tenant. @throws GatewayError */
  readonly access: (tenantId: string) => Promise<GithubAccess>;
  readonly open: OpenRequest;
  /** Whether this gateway still owns a session. Only its owner learns that it was archived or deleted. True by default. */
  readonly owns?: (tenantId: string, sessionId: string) => boolean;
  /** Called when GitHub rejects the token of a tenant. */
  readonly onRefused: (tenantId: string) => void;
  /** Called before a push creates branches. The push waits for it. */
  readonly onNewBranches?: (sessionId: string, branches: readonly string[]) => Promise<void>;
}

/** Access of a session to its repository. */
interface Grant extends Repository {
  readonly tenantId: string;
  readonly sessionId: string;
  readonly key: string;
}

/** A session's way to the proxy. */
interface ProxyAccess {
  /** URL of the proxy, with the key. */
  readonly url: string;
  readonly key: string;
  /** The port in the URL, and `GitProxyOptions.file`. */
  readonly listener: { readonly port: number; readonly file: string };
}

interface Listening {
  readonly server: Server;
  readonly port: number;
  readonly secret: string;
}

/** The requests that git makes to fetch and to push. */
const REQUEST = /^\/git\/([\w-]+)\/([^/]+)\/([^/]+?)(?:\.git)?\/(info\/refs|git-upload-pack|git-receive-pack)$/;
const SERVICES: readonly (string | null)[] = ["git-upload-pack", "git-receive-pack"];
const REQUEST_HEADERS = ["accept", "accept-encoding", "content-type", "content-encoding", "content-length", "git-protocol", "user-agent"];
const RESPONSE_HEADERS = ["cache-control", "content-type", "content-encoding", "content-length"];
/** Time without data after which a request to GitHub fails, in ms. */
const SILENCE_MS = 120_000;

/**
 * A server on loopback by which git reaches GitHub. It adds the token of the tenant, so that neither agents nor their commands have it. Each
 * session has its own key, which is good for one repository.
 */
export class GitProxy {
  readonly #options: GitProxyOptions;
  /** By session. */
  readonly #grants = new Map<string, Grant>();
  #server: Promise<Listening> | undefined;

  constructor(options: GitProxyOptions) {
    this.#options = options;
  }

  /** Gives a session access to its repository. */
  async open(tenantId: string, sessionId: string, { owner, name }: Repository): Promise<ProxyAccess> {
    this.#server ??= this.#listen();
    const { port, secret } = await this.#server;
    const key = createHmac("sha256", secret).update(sessionId).digest("base64url");
    this.#grants.set(sessionId, { tenantId, sessionId, owner, name, key });
    return { url: `http://127.0.0.1:${port}/git/${key}`, key, listener: { port, file: this.#options.file } };
  }

  /** Whether this gateway owns a session. */
  serves(tenantId: string, sessionId: string): boolean {
    return this.#options.owns?.(tenantId, sessionId) ?? true;
  }

  /** Ends the access of a session. */
  end(sessionId: string): void {
    this.#grants.delete(sessionId);
  }

  async close(): Promise<void> {
    this.#grants.clear();
    const opened = await this.#server;
    this.#server = undefined;
    opened?.server.close();
    opened?.server.closeAllConnections();
  }

  async #listen(): Promise<Listening> {
    const server = createServer((request, response) => void this.#answer(request, response));
    // A push may take as long as it needs; the silence of GitHub is limited instead.
    server.requestTimeout = 0;
    const kept = parsed(await readIfExists(this.#options.file));
    // Another program may have taken the port meanwhile. Agents of the former gateway that have no sandbox then have to be started again.
    const port = (kept && (await listening(server, kept.port))) || (await listening(server, 0));
    server.unref();
    const secret = kept?.secret ?? newToken();
    if (port !== kept?.port) await replaceFile(this.#options.file, JSON.stringify({ port, secret }));
    return { port, secret, server };
  }

  async #answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    try {
      await this.#forward(request, response);
    } catch (error) {
      if (response.headersSent) response.destroy();
      else reject(response, 502, reasonOf(error));
    }
  }

  async #forward(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { pathname, searchParams } = new URL(request.url ?? "/", "http://127.0.0.1");
    const [, key, owner = "", name = "", action = ""] = REQUEST.exec(pathname) ?? [];
    for (const [sessionId, { tenantId }] of this.#grants) if (!this.serves(tenantId, sessionId)) this.end(sessionId);
    const grant = [...this.#grants.values()].find((each) => each.key === key);
    if (grant === undefined) return reject(response, 403, "The session of this key has ended.");
    const isRepository = owner.toLowerCase() === grant.owner.toLowerCase() && name.toLowerCase() === grant.name.toLowerCase();
    if (!isRepository) return reject(response, 403, `This session has access to ${grant.owner}/${grant.name} only.`);
    const isRead = action === "info/refs" && request.method === "GET" && SERVICES.includes(searchParams.get("service"));
    if (!isRead && (action === "info/refs" || request.method !== "POST")) return reject(response, 403, "Only fetch and push are possible.");

    const access = await this.#options.access(grant.tenantId);
    const url = new URL(`${gitHostOf(access)}/${grant.owner}/${grant.name}.git/${action}`);
    if (isRead) url.searchParams.set("service", searchParams.get("service") ?? "");
    const authorization = `Basic ${Buffer.from(`x-access-token:${access.token}`).toString("base64")}`;
    const headers = { ...picked(request, REQUEST_HEADERS), authorization };
    const outgoing = await this.#options.open(url, { method: request.method ?? "GET", headers, timeout: SILENCE_MS });
    outgoing.on("timeout", () => outgoing.destroy(new Error("GitHub has not answered in time.")));
    response.on("close", () => outgoing.destroy());
    const answered = once(outgoing, "response") as Promise<[IncomingMessage]>;
    const report = async (branches: string[]) => this.#options.onNewBranches?.(grant.sessionId, branches);
    const body = action === "git-receive-pack" ? reportingBranches(request, report) : request;
    // GitHub may answer before it has read the whole request, for example to reject it.
    pipeline(body, outgoing).catch((error: Error) => outgoing.destroy(error));
    const [answer] = await answered;
    const { statusCode = 502 } = answer;
    if (statusCode === 401) {
      answer.resume();
      this.#options.onRefused(grant.tenantId);
      return reject(response, 403, "GitHub rejects the token of the tenant, or it has no access to this repository.");
    }
    if (statusCode >= 300 && statusCode < 400) {
      answer.resume();
      return reject(response, 502, "The repository has moved. Begin a new session with its new name.");
    }
    response.writeHead(statusCode, picked(answer, RESPONSE_HEADERS));
    await pipeline(answer, response);
  }
}

/** Listens on loopback. Returns the port; 0 if it is in use. */
async function listening(server: Server, port: number): Promise<number> {
  server.listen(port, "127.0.0.1");
  try {
    await once(server, "listening");
  } catch (error) {
    if (port !== 0 && (error as NodeJS.ErrnoException).code === "EADDRINUSE") return 0;
    throw error;
  }
  return (server.address() as AddressInfo).port;
}

/** Reads the file of the proxy. A damaged one counts as missing. */
function parsed(text: string | null): { readonly port: number; readonly secret: string } | null {
  const { port, secret } = Object(parsedJson(text ?? "")) as Record<string, unknown>;
  const isPort = typeof port === "number" && Number.isInteger(port) && port > 0 && port < 65_536;
  return isPort && typeof secret === "string" && secret !== "" ? { port, secret } : null;
}

function picked({ headers }: IncomingMessage, names: readonly string[]): Record<string, string> {
  return Object.fromEntries(names.flatMap((name) => (headers[name] === undefined ? [] : [[name, String(headers[name])]])));
}

/** Sends an error that git shows to whoever has called it. */
function reject(response: ServerResponse, status: number, message: string): void {
  response.writeHead(status, { "content-type": "text/plain", connection: "close" }).end(`${message}\n`);
}

function reasonOf(error: unknown): string {
  if (error instanceof GatewayError) return error.message;
  if (error instanceof HostNotPermittedError) return `${error.message} The operator can permit the network with INTEGRATION_NETWORKS.`;
  return `GitHub cannot be reached: ${safeMessage(error instanceof Error ? error.message : String(error))}`;
}
