import type { Server } from "node:http";
import type { Socket } from "node:net";
import type { SecureContext } from "node:tls";
import { tlsRequired } from "../errors.ts";
import type { Usage } from "../observability/usage.ts";
import { endWithError } from "./http-errors.ts";

/** An `import` would also load the public authorities, in nodes without TLS too. */
const { TLSSocket } = process.getBuiltinModule("node:tls");

/** First byte of a TLS handshake. No HTTP request begins with it. */
const HANDSHAKE = 0x16;
/** Time limit for the first byte and the handshake, in ms. */
const HANDSHAKE_MS = 10_000;

export interface TlsListenerOptions {
  /** Returns the current certificate with its key. */
  readonly identity: () => SecureContext;
  /** Counts the connections in plain text; null to reject them. */
  readonly plain: Usage | null;
}

/** Puts TLS in front of the handler of a server's connections. The first byte shows whether a client uses it. */
export function acceptTls(server: Server, { identity, plain }: TlsListenerOptions): void {
  const [serve] = server.listeners("connection") as ((this: Server, socket: Socket) => void)[];
  if (serve === undefined) throw new Error("The server does not handle connections.");
  server.off("connection", serve).on("connection", (socket: Socket) => {
    const close = () => void socket.destroy();
    const timer = setTimeout(close, HANDSHAKE_MS).unref();
    const accept = (ready: Socket) => {
      clearTimeout(timer);
      // The node may have shut down in the meantime.
      if (server.listening) serve.call(server, ready.off("end", close).resume());
      else close();
    };
    socket.on("error", close).on("end", close);
    socket.once("close", () => clearTimeout(timer));
    socket.once("data", (bytes: Buffer) => {
      const isTls = bytes[0] === HANDSHAKE;
      if (!isTls && plain === null) return endWithError(tlsRequired(), socket);
      socket.pause().unshift(bytes);
      if (isTls) {
        const secure = new TLSSocket(socket, { isServer: true, secureContext: identity(), ALPNProtocols: ["http/1.1", "http/1.0"] });
        secure.on("error", close).on("end", close);
        secure.once("secure", () => accept(secure));
      } else {
        plain?.count(socket);
        accept(socket);
      }
    });
  });
}
