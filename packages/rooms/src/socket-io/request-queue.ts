/** Relation of a request to the others for the same room. */
export type Ordering =
  /** Waits for earlier requests, and later ones wait for it. */
  | "exclusive"
  /** Runs together with neighbours of its kind, which the room keeps in order. */
  | "pipelined";

interface QueuedRequest {
  readonly ordering: Ordering;
  /** Must not reject. */
  readonly run: () => Promise<void>;
}

interface Lane {
  readonly waiting: QueuedRequest[];
  running: number;
  isPipelined: boolean;
}

/**
 * Runs the requests of a connection so that each sees the effects of earlier ones for the same room: clients send `join` and `trigger`
 * without waiting in between. Rooms do not wait for each other.
 */
export class RequestQueue {
  /** Number of requests that have not ended. */
  size = 0;
  /** Null while nothing waits, to save memory. */
  #lanes: Map<string, Lane> | null = null;

  /** @param roomId null if the request reads all rooms */
  add(roomId: string | null, ordering: Ordering, run: () => Promise<void>): void {
    this.size++;
    const counted = async () => {
      await run();
      this.size--;
    };
    if (roomId !== null) {
      this.#add(roomId, { ordering, run: counted });
      return;
    }
    const ends = Array.from(
      this.#lanes?.keys() ?? [],
      (id) => new Promise<void>((resolve) => this.#add(id, { ordering: "exclusive", run: async () => resolve() })),
    );
    void Promise.all(ends).then(counted);
  }

  #add(roomId: string, request: QueuedRequest): void {
    this.#lanes ??= new Map();
    const lane = this.#lanes.get(roomId) ?? { waiting: [], running: 0, isPipelined: false };
    this.#lanes.set(roomId, lane);
    lane.waiting.push(request);
    this.#advance(roomId, lane);
  }

  #advance(roomId: string, lane: Lane): void {
    for (let next = lane.waiting[0]; next !== undefined; next = lane.waiting[0]) {
      const isPipelined = next.ordering === "pipelined";
      if (lane.running > 0 && !(isPipelined && lane.isPipelined)) return;
      lane.waiting.shift();
      lane.running++;
      lane.isPipelined = isPipelined;
      void next.run().then(() => {
        lane.running--;
        this.#advance(roomId, lane);
      });
    }
    if (lane.running > 0) return;
    this.#lanes?.delete(roomId);
    if (this.#lanes?.size === 0) this.#lanes = null;
  }
}
