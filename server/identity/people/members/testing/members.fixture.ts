import { type Fixture, type FixtureTenant, uniqueName } from "../../../../test/endpoints/fixture.ts";

async function added(tenant: FixtureTenant): Promise<{ path: { userId: string } }> {
  return { path: { userId: (await tenant.call("Members.create")).userId } };
}

export default {
  requests: {
    Members: added,
    "Members.list": (tenant) => added(tenant).then(() => ({})),
    "Members.create": () => ({ body: { userId: uniqueName() } }),
    "Members.erase": async (tenant) => {
      const request = await added(tenant);
      await tenant.call("Members.delete", request);
      return request;
    },
  },
} satisfies Fixture;
