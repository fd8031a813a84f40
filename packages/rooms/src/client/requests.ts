import type { Socket } from "socket.io-client";
import type { Acknowledgement } from "../protocol.ts";
import { DialogueError } from "./dialogue-error.ts";

/** Time limit of a request, in ms. */
const REQUEST_MS = 5000;

/** Options of a request. */
export interface RequestOptions<Reply> {
  /** Includes the time without a connection. Null for none. Default: 5 s. */
  readonly limitMs?: number | null;
  /** Whether it is sent again if the connection breaks before the reply. Default: true. */
  readonly isRepeatable?: boolean;
  /** Called with the reply before any later message is handled. */
  readonly onReply?: (reply: Reply) => void;
}

interface Request {
  readonly isRepeatable: boolean;
  isSent: boolean;
  send(): void;
  fail(error: DialogueError): void;
}

/** Requests that wait for their acknowledgement. Without a connection, they wait for the next one, and keep their order. */
export class Requests {
  readonly #socket: Socket;
  readonly #pending = new Set<Request>();
  #isOpen = false;

  constructor(socket: Socket) {
    this.#socket = socket;
  }

  /** Sends a request. @param name without `dialogue:` @throws DialogueError */
  async send<Reply>(name: string, payload: object, options: RequestOptions<Reply> = {}): Promise<Reply> {
    const { limitMs = REQUEST_MS, isRepeatable = true, onReply } = options;
    // A copy, because it may be sent later.
    const json: unknown = JSON.parse(JSON.stringify(payload));
    return await new Promise<Reply>((resolve, reject) => {
      const end = () => {
        clearTimeout(timer);
        return this.#pending.delete(request);
      };
      const onAcknowledgement = (acknowledgement: Acknowledgement<Reply>) => {
        if (!acknowledgement.ok) return request.fail(new DialogueError(acknowledgement));
        if (!end()) return;
        onReply?.(acknowledgement);
        resolve(acknowledgement);
      };
      const request: Request = {
        isRepeatable,
        isSent: false,
        send: () => {
          request.isSent = true;
          this.#socket.emit(`dialogue:${name}`, json, onAcknowledgement);
        },
        fail: (error) => void (end() && reject(error)),
      };
      const timeOut = () => request.fail(new DialogueError({ code: "TIMEOUT", message: `No reply to ${name} within ${limitMs} ms.` }));
      const timer = limitMs === null ? undefined : setTimeout(timeOut, limitMs);
      this.#pending.add(request);
      if (this.#isOpen) request.send();
    });
  }

  /** Sends the requests that wait. @param first sends those that have to precede them */
  open(first: () => void): void {
    const waiting = [...this.#pending];
    this.#isOpen = true;
    first();
    for (const request of waiting) if (this.#pending.has(request)) request.send();
  }

  /** Called when the connection has ended. */
  close(): void {
    this.#isOpen = false;
    // Socket.IO would send what it has buffered before the rooms are joined again.
    this.#socket.sendBuffer = [];
    for (const request of this.#pending) if (request.isSent && !request.isRepeatable) request.fail(disconnected());
  }

  failAll(error: DialogueError): void {
    for (const request of this.#pending) request.fail(error);
  }
}

export function disconnected(): DialogueError {
  return new DialogueError({ code: "DISCONNECTED", message: "The connection has ended before the reply." });
}
