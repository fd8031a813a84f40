import type { Gateways, Peer } from "../../core/util/gateways.ts";
import { CoalescedTask } from "../../core/util/queues.ts";
import type { PeerCalls } from "../peers/peer-calls.ts";

const CHANGED_CALL = "changed";
/** Time limit of a call, in ms. */
const CHANGED_CALL_MS = 5000;

/** Returns a function that makes the other gateways read new changes, without `NOTIFY`. One that hangs delays no other. */
export function peerNotifier(gateways: Gateways, peers: PeerCalls): () => void {
  const calls = new Map<string, CoalescedTask>();
  // A gateway applies all changes before it answers any call, and also with each heartbeat.
  const call = async (peer: Peer) => void (await peers.callWithin(peer, CHANGED_CALL, null, CHANGED_CALL_MS).catch(() => undefined));
  peers.serve(CHANGED_CALL, () => null);
  gateways.onGone((id) => calls.delete(id));
  return () => {
    for (const peer of gateways.others) {
      const task = calls.get(peer.id) ?? new CoalescedTask(() => call(peer));
      calls.set(peer.id, task);
      void task.run();
    }
  };
}
