import { type Fixture, oncePerTest } from "../../../test/endpoints/fixture.ts";
import { startTunnel } from "./test-tunnel.ts";

const tunnelOf = oncePerTest(({ gateway, token }) => startTunnel(gateway, { token }));

export default {
  hasGlobalIds: true,
  privateGateway: { ownerOnly: true },
  requests: {
    "PairedDevices.createLink": async (tenant) => ({ body: { url: (await tunnelOf(tenant)).url } }),
    "PairedDevices.list": async (tenant) => {
      await (await tunnelOf(tenant)).pair();
      return { hasItems: true };
    },
    PairedDevices: () => ({}),
  },
} satisfies Fixture;
