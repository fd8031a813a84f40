import type { Json } from "../trace/format.ts";
import { objectMembers } from "../trace/match.ts";
import { openSocket, SocketPeer } from "../wire/socket.ts";

/** Timeout for a response. */
const TIMEOUT_MS = 60_000;

/** Address and credentials of a server. */
export interface Server {
  /** Without a trailing slash. */
  url: string;
  /** Null if the server requires no token. */
  token: string | null;
}

/** Returns the authorization header. */
export function bearer({ token }: Server): Record<string, string> {
  return token === null ? {} : { authorization: `Bearer ${token}` };
}

/** A WebSocket with one request at a time. */
export class Conversation {
  readonly #peer: SocketPeer;

  private constructor(peer: SocketPeer) {
    this.#peer = peer;
  }

  /** @throws Error if the server rejects the connection */
  static async open(server: Server, path: string, offer: string[] = []): Promise<Conversation> {
    const peer = await openSocket({ url: server.url + path, headers: bearer(server), offer });
    if (!(peer instanceof SocketPeer)) throw new Error(`${path} rejected the connection with status ${peer.status}.`);
    return new Conversation(peer);
  }

  say(value: unknown): void {
    this.#peer.send(JSON.stringify(value));
  }

  /** Reads until a matching frame arrives. Resolves with undefined on a timeout, or if the connection closes. */
  async hear(isIt: (frame: Readonly<Record<string, Json>>) => boolean): Promise<Readonly<Record<string, Json>> | undefined> {
    for (;;) {
      const incoming = await this.#peer.next(TIMEOUT_MS);
      if (incoming === undefined || incoming.kind !== "frame") return undefined;
      const frame = objectMembers(incoming.frame);
      if (isIt(frame)) return frame;
    }
  }

  end(): void {
    this.#peer.cut();
  }
}
