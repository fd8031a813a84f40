import { expect, onTestFinished } from "vitest";
import type { Identity } from "../../generated/gateway/types.ts";
import { readData, type TenantData } from "./read-data.ts";
import { User } from "./user.ts";

/** Checks that a gateway has the values that were recorded with a version, and continues its sessions. */
export async function expectData(url: string, expected: TenantData): Promise<void> {
  const found = await readData(url);
  for (const [id, { events = [] }] of Object.entries(expected.sessions)) {
    const session = found.sessions[id];
    // The version that opens the data ends the killed turn.
    if (session?.events !== undefined) session.events = session.events.slice(0, events.length);
  }
  // Later versions may have further permissions.
  const { permissions } = expected.me as Identity;
  expect(found).toMatchObject({ ...expected, me: { ...(expected.me as Identity), permissions: expect.arrayContaining(permissions) } });

  const user = new User(url);
  onTestFinished(() => user.close());
  for (const [id, { events = [] }] of Object.entries(expected.sessions)) {
    const { session } = (await user.join(id)) as { session?: { archived: boolean; name: string } };
    if (session?.archived === false) {
      const byName = await fetch(`${url}/api/v1/sessions?${new URLSearchParams({ query: session.name })}`);
      expect(await byName.text()).toContain(id);
      expect(await user.run(id, "Continue")).toMatchObject({ type: "turn_complete" });
    }
    expect(events.length).toBeGreaterThan(0);
  }
}
