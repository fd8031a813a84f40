import { expect } from "vitest";
import type { Fixture } from "../../../test/endpoints/fixture.ts";

export default {
  requests: {
    Search: async (tenant) => {
      const query = { q: "login" };
      await tenant.call("Sessions.create", { body: { agentType: "echo", name: "Login" } });
      await expect.poll(async () => (await tenant.call("Search.find", { query })).items).not.toEqual([]);
      return { query };
    },
  },
} satisfies Fixture;
