import type { Tenant } from "./tenant.ts";

const NAMES = Array.from({ length: 50 }, (_, index) => `event${index}`);

/** Creates a room with the most definitions of events, and sends one event of each. */
async function fillRoom(tenant: Tenant, definition: (name: string) => object, data: unknown): Promise<void> {
  await tenant.request(201, "rooms", { id: "large", name: "Large", events: NAMES.map((name) => ({ name, ...definition(name) })) });
  for (const event of NAMES) await tenant.request(200, "rooms/large/events", { event, data });
}

/** Schemas that differ in their title, so that each is compiled. */
function forms(length: number): (title: string) => object {
  const properties = Object.fromEntries(Array.from({ length }, (_, index) => [`p${index}`, { type: "string", maxLength: 100 }]));
  return (title) => ({ schema: { title, properties } });
}

export const ROOM_INPUTS: Readonly<Record<string, (tenant: Tenant) => Promise<unknown>>> = {
  "room: 50 schemas of 16 KiB": (tenant) => fillRoom(tenant, forms(390), { p0: "a" }),
  "room: 50 schemas that are just too small for a thread": (tenant) => fillRoom(tenant, forms(32), { p0: "a" }),
  "room: most alternatives for most values": (tenant) =>
    fillRoom(tenant, () => ({ schema: { items: { anyOf: [...Array(57).fill(false), { const: 0 }] } } }), Array(32_000).fill(0)),
  "room: history of empty objects": async (tenant) => {
    await fillRoom(tenant, () => ({ history: { enabled: true, limit: 100 } }), Array(21_000).fill({}));
    await tenant.request(200, "rooms/large/events?limit=50");
  },
};
