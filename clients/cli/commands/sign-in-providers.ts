import type { SignInProvider } from "../../typescript/src/index.ts";
import { UsageError } from "../arguments.ts";
import type { CommandLine } from "../command-line.ts";
import { EXIT, type ExitCode } from "../exit-codes.ts";
import { columns, print, printJson } from "../output.ts";
import { oneLine } from "../style.ts";
import { restClient } from "./rest-client.ts";
import { secretIn } from "./secret-file.ts";

const TEXT_LENGTH = 80;

export async function list(line: CommandLine): Promise<ExitCode> {
  const found: SignInProvider[] = [];
  for await (const provider of restClient(line).signInProviders.list()) found.push(provider);
  const rows = found.map(({ name, company, issuer, role = "by invitation" }) =>
    [name, company, issuer, role].map((text) => oneLine(text, TEXT_LENGTH)),
  );
  if (line.has("json")) printJson(found);
  else if (found.length === 0) process.stderr.write("No single sign-on providers. Set one up with: diminuendo sign-in-providers set\n");
  else print(columns([["NAME", "COMPANY", "ISSUER", "ROLE"], ...rows], process.stdout.columns));
  return EXIT.done;
}

export async function set(line: CommandLine): Promise<ExitCode> {
  const [issuer, clientId, company, role] = ["issuer", "client-id", "company", "role"].map((name) => line.text(name));
  if (issuer === undefined || clientId === undefined) throw new UsageError("--issuer and --client-id are required.");
  const secretFile = line.text("secret-file");
  const { body } = await restClient(line).signInProviders.write({
    name: line.argument(0),
    body: {
      issuer,
      clientId,
      ...(secretFile === undefined ? {} : { clientSecret: secretIn("secret-file", secretFile) }),
      ...(company === undefined ? {} : { company }),
      ...(role === undefined ? {} : { role }),
    },
  });
  if (line.has("json")) printJson(body);
  else {
    const domains = body.domains.map((domain) => oneLine(domain, TEXT_LENGTH)).join(", ");
    const people =
      domains === "" ? "Nobody can sign in there until an operator confirms an email domain" : `People of ${domains} can sign in there`;
    process.stderr.write(`${people}. The redirect URL is ${oneLine(body.redirectUrl, 2000)}\n`);
  }
  return EXIT.done;
}

export async function deleteProvider(line: CommandLine): Promise<ExitCode> {
  const name = line.argument(0);
  await restClient(line).signInProviders.delete({ name });
  if (line.has("json")) printJson({ name, deleted: true });
  else process.stderr.write("Deleted the single sign-on provider. Whoever signed in there is signed out.\n");
  return EXIT.done;
}
