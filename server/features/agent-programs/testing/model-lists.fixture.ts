import { startEndpoint } from "../../../agents/model/testing/start-endpoint.ts";
import type { Fixture } from "../../../test/endpoints/fixture.ts";

export default {
  config: { integrationNetworks: ["127.0.0.1"] },
  requests: { ModelLists: async () => ({ body: { url: (await startEndpoint("openai", () => ({}))).url } }) },
} satisfies Fixture;
