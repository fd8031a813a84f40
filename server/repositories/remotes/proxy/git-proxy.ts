import { createHmac } from "node:crypto";
import { once } from "node:events";
import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { peerOf } from "../../../../packages/network/peer-user.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { safeMessage } from "../../../core/security/error-message.ts";
import { HostNotPermittedError } from "../../../core/security/restricted-fetch.ts";
import { newToken } from "../../../core/security/tokens.ts";
import { replaceFile } from "../../../core/util/durable-files.ts";
import { readIfExists } from "../../../core/util/files.ts";
import { parsedRecord } from "../../../core/util/json.ts";
import { GitError } from "../../../sessions/git/git.ts";
import { classifyRequest, type GitRequest, Rejection } from "./git-request.ts";

/** Access to the proxy for one holder. */
export interface Grant {
  /** Whether the holder still has access. */
  isValid(): boolean;
  /** @throws Rejection, or an error whose reason git then shows */
  answer(request: GitRequest): Promise<void>;
}

/** A holder's way to the proxy. */
export interface ProxyAccess {
  /** URL of the proxy. It lacks the key, because git writes it into the messages of merges. */
  readonly url: string;
  /** Header with the key, which each request needs. */
  readonly header: string;
  readonly key: string;
  /** The port in the URL, and the file of the proxy. */
  readonly listener: { readonly port: number; readonly file: string };
}

interface Listening {
  readonly server: Server;
  readonly port: number;
  readonly secret: string;
}

/** The transfers of Git LFS have the key in the path. Others have `-` there. */
const PATH = /^\/git\/([\w-]+)(\/.*)$/;
const KEY_HEADER = "git-proxy-key";

/** A server on loopback by which git reaches remotes without having their tokens. Each holder, such as a session, has its own key. */
export class GitProxy {
  readonly #file: string;
  readonly #ownerOnly: boolean;
  /** By holder. */
  readonly #grants = new Map<string, { readonly key: string; readonly grant: Grant }>();
  #server: Promise<Listening> | undefined;

  /**
   * @param file has the port and the secret of the proxy, so that agents which outlive the gateway still reach their remote
   * @param ownerOnly whether other users of the machine are rejected. They may be able to read a key
   */
  constructor(file: string, ownerOnly = false) {
    this.#ownerOnly = ownerOnly;
    this.#file = file;
  }

  /** Gives a holder access. It always gets the same key. */
  async open(holder: string, grant: Grant): Promise<ProxyAccess> {
    this.#server ??= this.#listen();
    const { port, secret } = await this.#server;
    const key = createHmac("sha256", secret).update(holder).digest("base64url");
    this.#grants.set(holder, { key, grant });
    return { url: `http://127.0.0.1:${port}/git/-`, header: `${KEY_HEADER}: ${key}`, key, listener: { port, file: this.#file } };
  }

  /** Ends the access of a holder. */
  end(holder: string): void {
    this.#grants.delete(holder);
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
    // A push may take as long as it needs; the silence of the server is limited instead.
    server.requestTimeout = 0;
    const kept = parsed(await readIfExists(this.#file));
    // Another program may have taken the port meanwhile. Agents of the former gateway that have no sandbox then have to be started again.
    const port = (kept && (await listening(server, kept.port))) || (await listening(server, 0));
    server.unref();
    const secret = kept?.secret ?? newToken();
    if (port !== kept?.port) await replaceFile(this.#file, JSON.stringify({ port, secret }));
    return { port, secret, server };
  }

  async #answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    try {
      if (this.#ownerOnly && (await peerOf(request.socket)) !== "own") throw new Rejection(403, "The proxy accepts only its own user.");
      const { pathname, searchParams } = new URL(request.url ?? "/", "http://127.0.0.1");
      const [, inPath, path = ""] = PATH.exec(pathname) ?? [];
      const key = inPath === "-" ? request.headers[KEY_HEADER] : inPath;
      for (const [holder, { grant }] of this.#grants) if (!grant.isValid()) this.end(holder);
      const found = [...this.#grants.values()].find((each) => each.key === key);
      if (found === undefined) throw new Rejection(403, "The session of this key has ended.");
      const proxyUrl = `http://${request.headers.host}/git/${key}`;
      await found.grant.answer({ ...classifyRequest(request.method, path, searchParams), proxyUrl, request, response });
    } catch (error) {
      if (response.headersSent) return void response.destroy();
      // Git shows a text, and Git LFS the message of a JSON object.
      const isLfs = request.headers.accept?.includes("git-lfs") ?? false;
      const message = gitErrorMessage(error);
      response
        .writeHead(error instanceof Rejection ? error.status : 502, {
          "content-type": isLfs ? "application/vnd.git-lfs+json" : "text/plain; charset=utf-8",
          connection: "close",
        })
        .end(isLfs ? JSON.stringify({ message }) : `${message}\n`);
    }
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
  const { port, secret } = parsedRecord(text ?? "") ?? {};
  const isPort = typeof port === "number" && Number.isInteger(port) && port > 0 && port < 65_536;
  return isPort && typeof secret === "string" && secret !== "" ? { port, secret } : null;
}

/** Returns the message that git shows for an error. Pure. */
export function gitErrorMessage(error: unknown): string {
  if (error instanceof Rejection || error instanceof GatewayError || error instanceof GitError) return error.message;
  if (error instanceof HostNotPermittedError) return `${error.message} The operator can permit the network with INTEGRATION_NETWORKS.`;
  return `The server cannot be reached: ${safeMessage(error instanceof Error ? error.message : String(error))}`;
}
