import type { Fixture } from "../../../test/endpoints/fixture.ts";

export default {
  requests: { Rooms: ({ userId }) => ({ path: { userId } }) },
} satisfies Fixture;
