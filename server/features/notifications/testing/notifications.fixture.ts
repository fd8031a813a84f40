import type { Fixture } from "../../../test/endpoints/fixture.ts";

export default {
  requests: {
    "Notifications.test": () => ({ body: { channel: "inbox" } }),
    Inbox: async (tenant) => {
      await tenant.call("Notifications.test");
      return {};
    },
  },
} satisfies Fixture;
