import type { Fixture } from "../../../test/endpoints/fixture.ts";

export default {
  config: { previewDomain: "previews.example" },
  requests: {
    "SessionPreviews.create": async (tenant) => {
      const { id } = await tenant.call("Sessions.create");
      return { path: { sessionId: id }, body: { port: 5173 } };
    },
  },
} satisfies Fixture;
