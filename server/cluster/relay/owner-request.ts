import { once } from "node:events";
import { Agent, type ClientRequest, type IncomingMessage, request } from "node:http";
import { finished, Readable } from "node:stream";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { startTimeout } from "../../../packages/async/timeout.ts";
import type { Peer } from "../../core/util/gateways.ts";
import type { PeerAccess } from "./owner-search.ts";
import { encodeHead, PROGRESS_TIMEOUT_MS, REQUEST_PATH, type ResponseHead, readHead } from "./request-protocol.ts";

/** Keeps connections to other gateways open between requests. Idle ones do not keep the process alive. */
const AGENT = new Agent({ keepAlive: true });

/** One attempt to have an owner handle a request. */
export class OwnerRequest {
  /** Whether the owner may have begun to handle it. */
  hasBegun = false;
  readonly #outgoing: ClientRequest;
  #stopWaiting: () => void = () => undefined;

  /** @param upload the bytes of the client, which stay unread until the owner asks for them */
  constructor(
    owner: Peer,
    { search, headers }: PeerAccess,
    head: object,
    upload: AsyncIterable<Uint8Array> | null,
    timeoutMs: number,
    path = REQUEST_PATH,
  ) {
    const outgoing = request(new URL(path, owner.address), { method: "POST", headers, agent: AGENT });
    const cancel = search.whenGone(owner.id, () => this.abort());
    this.#outgoing = outgoing;
    // Failures reach the caller through `response`, or through the rest of its body.
    outgoing.on("error", () => undefined);
    outgoing.on("information", () => this.expectData(PROGRESS_TIMEOUT_MS));
    outgoing.once("continue", () => this.#begin(upload));
    outgoing.once("close", () => {
      this.#stopWaiting();
      cancel();
    });
    this.expectData(timeoutMs);
    outgoing.write(encodeHead(head));
  }

  /** Returns the response of the owner. @throws Error if the connection fails before */
  async response(): Promise<{ head: ResponseHead; rest: AsyncGenerator<Buffer> }> {
    const [incoming] = (await once(this.#outgoing, "response")) as [IncomingMessage];
    if (incoming.statusCode !== 200) throw new Error(`The peer port answered with the status ${incoming.statusCode}.`);
    const response = await readHead<ResponseHead>(incoming);
    this.#stopWaiting();
    return response;
  }

  /** Aborts the request unless data arrives in time, or this is called again. @param ms null to wait without a limit */
  expectData(ms: number | null): void {
    this.#stopWaiting();
    if (ms !== null && !this.#outgoing.destroyed) this.#stopWaiting = startTimeout(ms, () => this.abort());
  }

  /** Reads the end of a response without a stream, so that the connection can be used again. Never rejects. */
  async finish(rest: AsyncGenerator<Buffer>): Promise<void> {
    if (!this.#outgoing.writableEnded) return this.abort();
    await rest.next().catch(() => this.abort());
  }

  abort(): void {
    this.#stopWaiting();
    this.#outgoing.destroy(new Error("The relayed request was aborted."));
  }

  #begin(upload: AsyncIterable<Uint8Array> | null): void {
    this.hasBegun = true;
    if (upload === null) {
      this.#outgoing.end();
      return;
    }
    // Unlike `pipeline`, `pipe` leaves the client's connection open if the owner rejects the upload, so that the client gets the error.
    const source = upload instanceof Readable ? upload : Readable.from(upload, { objectMode: false });
    source.pipe(this.#outgoing);
    // Send what has arrived before breaking off, because resumable uploads keep it.
    finished(source, (error) => error && this.#outgoing.socket?.destroySoon());
  }
}

/** Yields the chunks of a stream, and fails if the owner falls silent. Time in which the client does not read is not counted. */
export async function* whileAnswering(relayed: OwnerRequest, chunks: AsyncGenerator<Buffer>): AsyncGenerator<Buffer> {
  relayed.expectData(LIMITS.silenceTimeout);
  for await (const chunk of chunks) {
    relayed.expectData(null);
    yield chunk;
    relayed.expectData(LIMITS.silenceTimeout);
  }
  relayed.expectData(null);
}
