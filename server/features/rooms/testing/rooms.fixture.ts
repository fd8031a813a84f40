import type { Fixture } from "../../../test/endpoints/fixture.ts";

export default {
  requests: {
    Rooms: ({ userId }) => ({ path: { userId } }),
    "Rooms.uninvite": async (tenant) => ({ path: { roomId: (await tenant.call("Rooms.invite")).id, userId: tenant.userId } }),
  },
} satisfies Fixture;
