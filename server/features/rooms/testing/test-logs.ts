import { onTestFinished } from "vitest";
import { EventLog } from "../../../../packages/event-log/event-log.ts";
import { LogBroadcaster } from "../../../../packages/event-log/log-broadcaster.ts";
import { TenantGate } from "../../../core/platform/tenant-gate.ts";
import { openTestStorage } from "../../../core/storage/testing/test-storage.ts";
import { RoomLogs } from "../room-logs.ts";

/** Opens the logs of the rooms of the tenant `acme` in a temporary folder, without a gateway. */
export async function openTestLogs(now: () => number = Date.now) {
  const { storage } = await openTestStorage();
  const broadcaster = new LogBroadcaster();
  const eventLog = new EventLog({ target: storage, publish: (committed) => broadcaster.publish(committed), onStall: () => undefined, now });
  onTestFinished(() => eventLog.flush());
  return { storage, logs: new RoomLogs("acme", { storage, eventLog, broadcaster, gate: new TenantGate(), now }) };
}

/** Returns the definition of an event of which a room stores a number. */
export const storing = (name: string, limit: number) => ({ name, history: { enabled: true, limit } });
