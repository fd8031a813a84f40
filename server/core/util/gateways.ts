import { hash } from "node:crypto";
import { setTimeout as delay } from "node:timers/promises";
import { type Queue, SerialQueue } from "./queues.ts";

/** Delay before a gateway that did not respond is called again, in ms. */
const CALL_RETRY_MS = 250;
/** Number of calls to a gateway that neither responds nor is gone. Together they take longer than a takeover. */
const MAX_CALL_ATTEMPTS = 80;

/** A gateway of a cluster. Each process has a new ID. */
export interface Peer {
  readonly id: string;
  /** URL at which other gateways reach it. */
  readonly address: string;
}

/** Another gateway owns what was asked for. Pass the request on to it. */
export class OwnedElsewhereError extends Error {
  override readonly name = "OwnedElsewhereError";
  readonly key: string;
  readonly owner: Peer;

  constructor(key: string, owner: Peer) {
    super(`The gateway ${owner.id} owns ${key}.`);
    this.key = key;
    this.owner = { id: owner.id, address: owner.address };
  }
}

/** Something that only one gateway may work on at a time. */
export interface Claim {
  /** Its kind and ID, for example `session/{sessionId}`. */
  readonly key: string;
  /** Empty if it belongs to no tenant. */
  readonly tenantId: string;
}

/** An addition to the count of a rate limit. */
export interface CounterIncrement {
  /** Names the limit and the caller. */
  readonly key: string;
  /** Length of the window, which begins with the first count of the key. */
  readonly windowMs: number;
  /** 1 by default; -1 takes a count back. */
  readonly amount?: number;
}

/** A count in the current window. */
export interface WindowCount {
  readonly count: number;
  /** Time until the window ends. */
  readonly leftMs: number;
}

/**
 * Coordinates the gateways that serve the same data. Services use it without knowing whether there are others: for a gateway without
 * `DATABASE_URL` it is `ALONE`. All data must be JSON, and suit the version before.
 */
export interface Gateways {
  /** ID of this gateway; empty if it is alone. */
  readonly id: string;
  readonly isCluster: boolean;
  /** The other gateways that are not known to be gone. */
  readonly others: readonly Peer[];

  /** Resolves when this gateway has all changes and notifications that were committed before the call, and has called their listeners. */
  sync(): Promise<void>;
  /** Sends a notification to the other gateways, in order with the changes of databases. Resolves when it is committed; never rejects. */
  publish(topic: string, data: unknown): Promise<void>;
  /** Calls a listener with the notifications of other gateways. `sync` does not wait for a promise that it returns. */
  subscribe<Data>(topic: string, listener: (data: Data, from: string) => void): void;

  /**
   * Makes this gateway the owner, until it releases the claim or is gone. Does nothing if it is the owner.
   *
   * @throws OwnedElsewhereError
   */
  claim(claim: Claim): Promise<void>;
  release(key: string): Promise<void>;
  /** Calls a function with each claim of a kind that this gateway has taken over from one that is gone. Claims of other kinds lapse. */
  adopt(kind: string, resume: (claim: Claim) => Promise<void>): void;
  /** Returns a queue whose functions with the same key run one after the other on all gateways. Each sees the changes of the one before. */
  queue(name: string): Queue;
  /** Adds to a count of all gateways. Returns null if this gateway is alone or PostgreSQL does not respond: count locally then. */
  count(counting: CounterIncrement): Promise<WindowCount | null>;

  /** Whether a gateway has ended, or can no longer write. True for an unknown ID. */
  isGone(id: string): Promise<boolean>;
  /** Calls a listener when another gateway is gone. */
  onGone(listener: (id: string) => void): void;

  /** Whether this gateway is being drained. It then gets no further claims: `claim` throws `OwnedElsewhereError` with a gateway that serves. */
  readonly isDraining: boolean;
  /** Calls a function when the drain of this gateway begins. It gives up work and claims; the drain waits for it. */
  onDrain(finish: () => Promise<void>): void;

  /**
   * Returns a worker for work without a session; null for this gateway. See `onWorker`.
   *
   * @param key gateways that pass work on choose the same worker for the same key
   * @throws GatewayError AGENT_UNAVAILABLE if none has the labels
   */
  workerFor(labels: readonly string[], key?: string): Peer | null;

  /** Answers calls of other gateways, after a `sync`. The caller gets a `GatewayError` or `OwnedElsewhereError` as it was thrown. */
  serve<Request>(name: string, answer: (request: Request, closed: AbortSignal) => unknown): void;
  /** Calls a function of another gateway. @throws Unreachable */
  call<Result>(peer: Peer, name: string, request: unknown, signal?: AbortSignal): Promise<Result>;
}

/** Another gateway did not respond. It may have received the call. */
export class Unreachable extends Error {
  override readonly name = "Unreachable";
}

const done = () => Promise.resolve();
const ignore = () => undefined;

/** A gateway that has its data to itself. */
export const ALONE: Gateways = {
  id: "",
  isCluster: false,
  others: [],
  sync: done,
  publish: done,
  subscribe: ignore,
  claim: done,
  release: done,
  adopt: ignore,
  queue: () => new SerialQueue(),
  count: () => Promise.resolve(null),
  isGone: (id) => Promise.resolve(id !== ""),
  onGone: ignore,
  isDraining: false,
  onDrain: ignore,
  workerFor: () => null,
  serve: ignore,
  call: () => Promise.reject(new Unreachable("There is no other gateway.")),
};

/**
 * Defines a task that every gateway has to do. The returned function resolves when each one has done it or is gone. The task must be
 * idempotent, and each gateway must define it under the same name.
 *
 * @returns a function that rejects with the first error, once all gateways have answered; with `Unreachable` if one does not
 */
export function onAllGateways<Request>(
  gateways: Pick<Gateways, "others" | "serve" | "call" | "isGone">,
  name: string,
  task: (request: Request) => Promise<void>,
): (request: Request) => Promise<void> {
  gateways.serve(name, task);
  const callUnlessGone = async (peer: Peer, request: Request) => {
    for (let attempt = 1; ; attempt++) {
      try {
        return await gateways.call<void>(peer, name, request);
      } catch (error) {
        if (await gateways.isGone(peer.id)) return;
        if (!(error instanceof Unreachable) || attempt === MAX_CALL_ATTEMPTS) throw error;
      }
      await delay(CALL_RETRY_MS, undefined, { ref: false });
    }
  };
  return async (request) => {
    const results = await Promise.allSettled([task(request), ...gateways.others.map((peer) => callUnlessGone(peer, request))]);
    for (const result of results) if (result.status === "rejected") throw result.reason;
  };
}

/**
 * Returns whether this gateway is the one that takes care of a key. Keys spread evenly, and only those of a gateway that comes or goes move.
 * While the gateways differ on who is there, two may take care of a key: use it to save work, and a claim or a condition for correctness.
 */
export function isResponsible({ id, others }: Pick<Gateways, "id" | "others">, key: string): boolean {
  if (others.length === 0) return true;
  const rankOf = (gateway: string) => hash("sha1", `${gateway} ${key}`);
  const own = rankOf(id);
  return others.every((other) => rankOf(other.id) < own);
}
