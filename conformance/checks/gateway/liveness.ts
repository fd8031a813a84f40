import { setTimeout as delay } from "node:timers/promises";
import type { Check } from "../../runner/check.ts";
import { type Connection, verify, verifyMatch } from "../../runner/connection.ts";
import { SocketPeer } from "../../wire/socket.ts";

/** Tolerance for delays on a busy machine. */
const SLACK_MS = 8000;
/** Number of heartbeats to wait for. */
const HEARTBEATS = 2;
/** Timeout for a close that the other side does not confirm. */
const CLOSING_MS = 35_000;

async function watchHeartbeats(connection: Connection, interval: number): Promise<void> {
  let last = performance.now();
  for (let heartbeat = 1; heartbeat <= HEARTBEATS; heartbeat += 1) {
    const { ts } = await connection.until({ type: "heartbeat" }, "WS-BEAT-1", new Map(), interval + SLACK_MS);
    verifyMatch({ $is: "time" }, ts, "WS-BEAT-1");
    const gap = performance.now() - last;
    last = performance.now();
    // The first heartbeat may arrive at any time.
    if (heartbeat > 1) verify(gap > interval - SLACK_MS, "WS-BEAT-1", "Heartbeats arrive too often.", Math.round(gap));
  }
}

/** Checks of heartbeats and of the detection of dead connections. */
export const LIVENESS_CHECKS: readonly Check[] = [
  {
    id: "gateway/liveness/heartbeats",
    covers: ["WS-BEAT-1"],
    about: "Every authenticated connection receives heartbeats on time.",
    needs: {},
    waits: true,
    async run(context) {
      const connections = await Promise.all(["owner", "owner", "viewer"].map((as) => context.connect(as, () => false)));
      await Promise.all(connections.map((connection) => watchHeartbeats(connection, context.limit("heartbeatInterval"))));
    },
  },
  {
    id: "gateway/liveness/silence",
    covers: ["WS-BEAT-2"],
    about: "A silent connection is closed; one that only answers pings stays open.",
    needs: {},
    waits: true,
    async run(context) {
      const timeout = context.limit("silenceTimeout");
      const [silent, quiet] = await Promise.all([context.connect(), context.connect()]);
      if (silent.peer instanceof SocketPeer) silent.peer.stopAnsweringPings();
      const began = performance.now();
      const dropped = silent.closed("WS-BEAT-2", timeout + SLACK_MS + CLOSING_MS);
      const { code } = await dropped;
      const lasted = performance.now() - began;
      verify(lasted > timeout - SLACK_MS, "WS-BEAT-2", "The connection was closed too early.", Math.round(lasted));
      verify(code === 4408 || code === 1006, "WS-BEAT-2", "Wrong close code.", code);
      await delay(Math.max(0, began + timeout + SLACK_MS - performance.now()));
      verifyMatch({ type: "pong" }, await quiet.ask({ type: "ping" }, "WS-BEAT-2"), "WS-BEAT-2");
    },
  },
];
