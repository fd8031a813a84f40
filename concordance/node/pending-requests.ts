import type { RequestId } from "../raft/input.ts";

interface PendingRequest<Answer> {
  readonly resolve: (answer: Answer) => void;
  readonly reject: (error: Error) => void;
  /** Milliseconds of `performance.now()`. */
  readonly deadline: number;
  readonly onSettled: (() => void) | undefined;
}

/** Requests that wait for a response of the core, with a common timeout. */
export class PendingRequests<Answer> {
  readonly #requests = new Map<RequestId, PendingRequest<Answer>>();
  readonly #timeoutMs: number;
  readonly #timeoutError: () => Error;
  #timer: NodeJS.Timeout | undefined;

  /** @param timeoutError creates the error for a request that timed out */
  constructor(timeoutMs: number, timeoutError: () => Error) {
    this.#timeoutMs = timeoutMs;
    this.#timeoutError = timeoutError;
  }

  get size(): number {
    return this.#requests.size;
  }

  /** @param onSettled called when the request has been resolved or rejected */
  add(id: RequestId, onSettled?: () => void): Promise<Answer> {
    return new Promise((resolve, reject) => {
      this.#requests.set(id, { resolve, reject, deadline: performance.now() + this.#timeoutMs, onSettled });
      this.#timer ??= setTimeout(() => this.#expire(), this.#timeoutMs);
    });
  }

  has(id: RequestId): boolean {
    return this.#requests.has(id);
  }

  resolve(id: RequestId, answer: Answer): void {
    this.#take(id)?.resolve(answer);
  }

  reject(id: RequestId, error: Error): void {
    this.#take(id)?.reject(error);
  }

  resolveAll(answer: Answer): void {
    for (const id of [...this.#requests.keys()]) this.#take(id)?.resolve(answer);
  }

  rejectAll(error: () => Error): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    for (const id of [...this.#requests.keys()]) this.#take(id)?.reject(error());
  }

  #take(id: RequestId): PendingRequest<Answer> | undefined {
    const request = this.#requests.get(id);
    this.#requests.delete(id);
    request?.onSettled?.();
    return request;
  }

  /** Rejects requests that have timed out. The map is in order of deadlines because all have the same timeout. */
  #expire(): void {
    this.#timer = undefined;
    const now = performance.now();
    for (const [id, { deadline }] of this.#requests) {
      if (deadline > now) {
        this.#timer = setTimeout(() => this.#expire(), Math.ceil(deadline - now));
        return;
      }
      this.#take(id)?.reject(this.#timeoutError());
    }
  }
}
