import { command } from "../../command.ts";
import { UsageError } from "../../errors.ts";
import { readSecretFile } from "../../options/secrets.ts";
import { listing } from "../../output.ts";
import { oneLine } from "../../style.ts";

const TEXT_LENGTH = 80;

export const COMMANDS = [
  command({
    name: "sign-in-providers list",
    about: "list the single sign-on (SSO) providers of the tenant",
    example: "diminuendo sign-in-providers list",
    async run({ rest }) {
      const found = await Array.fromAsync(rest.signInProviders.list());
      return listing(
        found,
        ["NAME", "COMPANY", "ISSUER", "ROLE"],
        ({ name, company, issuer, role = "by invitation" }) => [name, company, issuer, role].map((text) => oneLine(text, TEXT_LENGTH)),
        "No single sign-on providers. Set one up with: diminuendo sign-in-providers set",
      );
    },
  }),
  command({
    name: "sign-in-providers set",
    about: "set up single sign-on (SSO) with an OpenID Connect provider",
    example:
      "diminuendo sign-in-providers set acme --issuer https://login.acme.example --client-id diminuendo --secret-file secret --role member",
    arguments: [{ name: "NAME" }],
    options: {
      issuer: { value: "URL", about: "issuer of the provider" },
      "client-id": { value: "ID", about: "ID of the gateway at the provider" },
      "secret-file": { value: "FILE", about: "file with the client secret (default: keep the secret)" },
      company: { value: "TEXT", about: "name on the sign-in page (default: NAME)" },
      role: { value: "ROLE", about: "role of people who sign in for the first time (default: they need an invitation)" },
    },
    async run({ args: [name], options, rest }) {
      const { issuer, "client-id": clientId, company, role } = options;
      if (issuer === undefined || clientId === undefined) throw new UsageError("--issuer and --client-id are required.");
      const secretFile = options["secret-file"];
      const { body } = await rest.signInProviders.write({
        name,
        body: {
          issuer,
          clientId,
          ...(secretFile === undefined ? {} : { clientSecret: readSecretFile("secret-file", secretFile) }),
          ...(company === undefined ? {} : { company }),
          ...(role === undefined ? {} : { role }),
        },
      });
      const domains = body.domains.map((domain) => oneLine(domain, TEXT_LENGTH)).join(", ");
      const people =
        domains === "" ? "Nobody can sign in there until an operator confirms an email domain" : `People of ${domains} can sign in there`;
      return { json: body, note: `${people}. The redirect URL is ${oneLine(body.redirectUrl, 2000)}` };
    },
  }),
  command({
    name: "sign-in-providers delete",
    about: "delete a single sign-on provider, and sign out whoever signed in there",
    example: "diminuendo sign-in-providers delete acme",
    arguments: [{ name: "NAME" }],
    async run({ args: [name], rest }) {
      await rest.signInProviders.delete({ name });
      return { json: { name, deleted: true }, note: "Deleted the single sign-on provider. Whoever signed in there is signed out." };
    },
  }),
];
