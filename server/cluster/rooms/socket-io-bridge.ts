import { once } from "node:events";
import { WebSocket } from "ws";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { type EngineSocket, PacketWriter } from "../../../packages/rooms/src/socket-io/packet-writer.ts";

/** Types of the packets of Engine.IO, and of the packet of Socket.IO that connects. */
const PING = "2";
const PONG = "3";
const MESSAGE = "4";
const CONNECT = "0";

/** Time without a packet after which the owner counts as lost, in ms. Clients wait as long for a ping. */
const OWNER_SILENCE_MS = 45_000;
/** Time that a client has to read the last packets of the owner, in ms. */
const CLIENT_CLOSE_MS = 2000;

/** Passes the packets of a Socket.IO client to the owner of its rooms, and back. The owner serves it like its own client. */
export class SocketIoBridge {
  readonly #client: EngineSocket;
  readonly #owner: WebSocket;

  private constructor(client: EngineSocket, owner: WebSocket) {
    this.#client = client;
    this.#owner = owner;
  }

  /** Connects to the owner. @throws Error if it does not accept the connection before the signal is aborted */
  static async open(client: EngineSocket, url: URL, headers: Record<string, string>, signal: AbortSignal): Promise<SocketIoBridge> {
    const owner = new WebSocket(url, { headers, perMessageDeflate: false, skipUTF8Validation: true, maxPayload: 0 });
    const closed = new AbortController();
    // `close` follows each error.
    owner.on("error", () => undefined).once("close", () => closed.abort());
    try {
      // The first packet is the handshake of Engine.IO.
      await once(owner, "message", { signal: AbortSignal.any([signal, closed.signal]) });
    } catch (error) {
      owner.terminate();
      throw error;
    }
    return new SocketIoBridge(client, owner);
  }

  /** Passes packets until one side closes, and then closes the other. @param auth payload of the client's request to connect */
  async serve(auth: object): Promise<void> {
    const client = this.#client;
    const owner = this.#owner;
    const outlet = PacketWriter.of(client, LIMITS.sendBufferBytes);
    const silence = setTimeout(() => this.cut(), OWNER_SILENCE_MS).unref();
    const ended = Promise.withResolvers();
    client.on("data", (data: string | Buffer) => this.#toOwner(data)).once("close", ended.resolve);
    owner.once("close", ended.resolve).on("message", (data: Buffer, isBinary) => {
      silence.refresh();
      this.#toClient(data, isBinary);
      if (!outlet.isBehind || owner.isPaused) return;
      // The owner then paces replays, and disconnects a client that reads too slowly.
      owner.pause();
      void outlet.drained().then(() => owner.resume());
    });
    try {
      this.#toOwner(`${CONNECT}${JSON.stringify(auth)}`);
      if (client.readyState === "open" && owner.readyState === WebSocket.OPEN) await ended.promise;
    } finally {
      clearTimeout(silence);
      // Both after what is still unsent.
      owner.close();
      client.close();
      setTimeout(() => outlet.cut(), CLIENT_CLOSE_MS).unref();
    }
  }

  /** Ends the connection to the owner at once. The client reconnects. */
  cut(): void {
    this.#owner.terminate();
  }

  #toOwner(data: string | Buffer): void {
    if (this.#owner.bufferedAmount > LIMITS.sendBufferBytes) this.cut();
    else this.#owner.send(typeof data === "string" ? `${MESSAGE}${data}` : data);
  }

  #toClient(data: Buffer, isBinary: boolean): void {
    const type = data.toString("latin1", 0, 1);
    if (isBinary) this.#client.write(data);
    else if (type === MESSAGE) this.#client.write(data.toString("utf8", 1));
    else if (type === PING) this.#owner.send(PONG);
  }
}
