import type { Fixture } from "../../../../test/endpoints/fixture.ts";
import { CLIENT, CompanyProvider } from "../../../../test/fixtures/company-provider.ts";

const publicUrl = "http://localhost";

export default {
  privateGateway: { builtinIdentity: { publicUrl, smtpUrl: null, mailFrom: "", isOpen: false, providerNetworks: ["127.0.0.1"] } },
  requests: {
    SignInProviders: () => ({}),
    "SignInProviders.write": async () => {
      const { issuer } = await CompanyProvider.start(publicUrl, { sub: "ada", email: "ada@example.com", name: "Ada" });
      return { body: { issuer, ...CLIENT } };
    },
  },
} satisfies Fixture;
