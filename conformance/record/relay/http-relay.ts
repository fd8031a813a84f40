import { once } from "node:events";
import { type IncomingMessage, request as plainRequest, type ServerResponse } from "node:http";
import { request as secureRequest } from "node:https";
import { headersOf, jsonOrText, readBody } from "../../wire/body.ts";
import { EventStreamParser } from "../../wire/http.ts";
import type { Recording } from "./recording.ts";
import { requestHeadOf } from "./recording.ts";

const OWN_TO_A_CONNECTION = /^(host|connection|keep-alive|transfer-encoding|content-length|accept-encoding)$/;
const BAD_GATEWAY = 502;

/** Forwards requests and responses. Streams server-sent events as they arrive. */
export class HttpRelay {
  readonly #to: string;
  readonly #recording: Recording;

  constructor(to: string, recording: Recording) {
    this.#to = to;
    this.#recording = recording;
  }

  async pass(request: IncomingMessage, response: ServerResponse): Promise<void> {
    try {
      const body = await readBody(request);
      const headers = Object.fromEntries(Object.entries(request.headers).filter(([name]) => !OWN_TO_A_CONNECTION.test(name)));
      const length = body.byteLength === 0 ? {} : { "content-length": String(body.byteLength) };
      const begin = this.#to.startsWith("https:") ? secureRequest : plainRequest;
      const outgoing = begin(`${this.#to}${request.url}`, { method: request.method, headers: { ...headers, ...length }, agent: false });
      const answered = once(outgoing, "response");
      const place = this.#recording.place();
      response.on("close", () => outgoing.destroy());
      outgoing.end(body);
      const [incoming] = (await answered) as [IncomingMessage];
      const sent = Object.fromEntries(Object.entries(incoming.headers).filter(([name]) => !OWN_TO_A_CONNECTION.test(name)));
      response.writeHead(incoming.statusCode ?? BAD_GATEWAY, sent);
      if (request.method === "GET" && isEventStream(incoming)) this.#stream(request, incoming, response);
      else await this.#answer(request, body, incoming, response, place);
    } catch {
      // The server did not respond: report 502 to the client, and record nothing.
      if (!response.headersSent) response.writeHead(BAD_GATEWAY);
      response.end();
    }
  }

  async #answer(
    request: IncomingMessage,
    body: Buffer,
    incoming: IncomingMessage,
    response: ServerResponse,
    place: ReturnType<Recording["place"]>,
  ): Promise<void> {
    const answer = await readBody(incoming);
    place({
      kind: "request",
      method: request.method ?? "GET",
      body: String(body),
      answer: { status: incoming.statusCode ?? 0, headers: headersOf(incoming), body: jsonOrText(answer) },
      ...requestHeadOf(request),
    });
    response.end(answer);
  }

  #stream(request: IncomingMessage, incoming: IncomingMessage, response: ServerResponse): void {
    const on = this.#recording.name();
    const blocks = new EventStreamParser();
    let isOver = false;
    const end = (by: "client" | "server") => {
      if (!isOver) this.#recording.add({ kind: "closed", on, by, code: 0 });
      isOver = true;
    };
    this.#recording.add({ kind: "opened", on, offer: [], isSse: true, subprotocol: "", ...requestHeadOf(request) });
    response.flushHeaders();
    incoming.setEncoding("utf8");
    incoming.on("data", (text: string) => {
      for (const { frame } of blocks.read(text)) this.#recording.add({ kind: "received", on, frame });
      response.write(text);
    });
    incoming.on("end", () => {
      end("server");
      response.end();
    });
    incoming.on("error", () => response.destroy());
    response.on("close", () => end("client"));
  }
}

function isEventStream(incoming: IncomingMessage): boolean {
  return incoming.headers["content-type"]?.startsWith("text/event-stream") === true;
}
