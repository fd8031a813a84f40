import type { Fixture, FixtureTenant } from "../../../../test/endpoints/fixture.ts";

const COLLEAGUE = "ben";

/** Returns the ID of a private session that another member has created. */
async function ofColleague({ gateway, id, token }: FixtureTenant): Promise<string> {
  // The first caller of a tenant becomes its owner.
  await gateway.request("GET", "/api/v1/me", { token });
  const body = { agentType: "echo", visibility: "private" };
  const response = await gateway.request("POST", "/api/v1/sessions", { token: `${id}~${COLLEAGUE}`, body });
  return ((await response.json()) as { id: string }).id;
}

async function invitable(tenant: FixtureTenant) {
  await ofColleague(tenant);
  const { id: sessionId } = await tenant.call("Sessions.create", { body: { agentType: "echo", visibility: "private" } });
  return { path: { sessionId, userId: COLLEAGUE } };
}

export default {
  requests: {
    "SessionInvitations.invite": invitable,
    "SessionInvitations.uninvite": async (tenant) => {
      const request = await invitable(tenant);
      await tenant.call("SessionInvitations.invite", request);
      return request;
    },
    "PrivateSessions.list": (tenant) => ofColleague(tenant).then(() => ({})),
    "PrivateSessions.open": async (tenant) => ({ path: { privateSessionId: await ofColleague(tenant) } }),
  },
} satisfies Fixture;
