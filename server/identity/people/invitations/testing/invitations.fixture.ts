import type { Fixture } from "../../../../test/endpoints/fixture.ts";

export default {
  requests: {
    "Invitations.accept": async (tenant) => {
      const { id: invitationId, token } = await tenant.call("Invitations.create");
      return { path: { invitationId }, body: { token } };
    },
  },
} satisfies Fixture;
