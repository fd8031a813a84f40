import { expect, test } from "vitest";
import { BackgroundRecovery } from "./background-recovery.ts";

test("sessions are recovered once and in order, except those of a tenant that was stopped, and later ones too", async () => {
  const recovered: string[] = [];
  const recovery = new BackgroundRecovery(async (tenantId, sessionId) => void recovered.push(`${tenantId} ${sessionId}`));
  recovery.add("globex", ["a", "b"]);
  recovery.add("acme", ["c", "d"]);
  recovery.add("acme", ["c"]);
  recovery.cancel("globex");
  await expect.poll(() => recovered, { interval: 5 }).toEqual(["acme c", "acme d"]);
  recovery.add("acme", ["e"]);
  recovery.cancel();
  recovery.add("globex", ["f"]);
  await expect.poll(() => recovered.slice(2), { interval: 5 }).toEqual(["globex f"]);
});
