import { type Fixture, type FixtureTenant, uniqueName } from "../../../../test/endpoints/fixture.ts";
import providers from "../../providers/testing/sign-in-providers.fixture.ts";

async function withProvider(tenant: FixtureTenant) {
  const path = { name: uniqueName() };
  await tenant.call("SignInProviders.write", { ...(await providers.requests["SignInProviders.write"]()), path });
  return { path };
}

export default {
  privateGateway: providers.privateGateway,
  requests: {
    Directories: withProvider,
    "Directories.write": async (tenant) => ({ ...(await withProvider(tenant)), body: { required: false } }),
    "Directories.deleteToken": async (tenant) => {
      const values = await withProvider(tenant);
      await tenant.call("Directories.createToken", values);
      return values;
    },
  },
} satisfies Fixture;
