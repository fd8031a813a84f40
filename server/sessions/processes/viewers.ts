import { LIMITS } from "../../../generated/gateway/limits.ts";
import { serializeProcessScreen } from "../../../generated/gateway/serializers.ts";
import type { HostedScreen } from "../../../generated/gateway/types.ts";
import { textFrame } from "../../../packages/event-log/text-frame.ts";
import type { Subscriber } from "../log/broadcaster.ts";

/** A connection is asked after this many bytes whether it has read them. */
const CHECK_BYTES = 128 * 1024;
/** It receives no further output while this many bytes are unconfirmed. All processes of a session must fit into its send buffer. */
const MAX_UNCONFIRMED_BYTES = LIMITS.sendBufferBytes / LIMITS.sessionProcesses / 2;

/** A connection that can attach to processes. */
export interface ViewerConnection extends Subscriber {
  hasJoined(sessionId: string): boolean;
  /** Resolves when the client has read most of what was sent, or the connection has closed. */
  drained(): Promise<void>;
}

interface Viewer {
  /** `waiting` needs a snapshot, and `behind` has missed output. */
  state: "waiting" | "live" | "behind";
  unconfirmed: number;
  isChecking: boolean;
}

/** The connections that are attached to one process. */
export class Viewers {
  readonly #sessionId: string;
  readonly #requestSnapshot: () => void;
  readonly #viewers = new Map<ViewerConnection, Viewer>();

  constructor(sessionId: string, requestSnapshot: () => void) {
    this.#sessionId = sessionId;
    this.#requestSnapshot = requestSnapshot;
  }

  get isEmpty(): boolean {
    this.#removeLapsed();
    return this.#viewers.size === 0;
  }

  /** Attaches a connection, which begins with a snapshot. */
  add(connection: ViewerConnection): void {
    this.#viewers.set(connection, { state: "waiting", unconfirmed: 0, isChecking: false });
    this.#requestSnapshot();
  }

  delete(connection: ViewerConnection): void {
    this.#viewers.delete(connection);
  }

  /** Sends a snapshot to those who wait for one, and output to those who have one. */
  deliver({ sessionId, processId, update }: HostedScreen): void {
    if (this.isEmpty) return;
    const frame = textFrame(serializeProcessScreen({ sessionId, processId, ...update }));
    for (const [connection, viewer] of this.#viewers) {
      if (viewer.state !== (update.snapshot ? "waiting" : "live")) continue;
      viewer.state = viewer.unconfirmed > MAX_UNCONFIRMED_BYTES ? "behind" : "live";
      if (viewer.state === "behind") continue;
      connection.deliverMessage(frame);
      connection.flush();
      viewer.unconfirmed += frame.length;
      if (!viewer.isChecking && viewer.unconfirmed > CHECK_BYTES) void this.#check(connection, viewer);
    }
  }

  async #check(connection: ViewerConnection, viewer: Viewer): Promise<void> {
    viewer.isChecking = true;
    while (viewer.unconfirmed > CHECK_BYTES) {
      const sent = viewer.unconfirmed;
      await connection.drained();
      viewer.unconfirmed -= sent;
    }
    viewer.isChecking = false;
    if (viewer.state === "behind" && this.#viewers.get(connection) === viewer) this.add(connection);
  }

  #removeLapsed(): void {
    for (const connection of this.#viewers.keys()) {
      if (!connection.hasJoined(this.#sessionId) || !connection.membership?.may("session:write")) this.#viewers.delete(connection);
    }
  }
}
