import { cp, mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import Database from "better-sqlite3";
import { createLogger } from "../../server/core/observability/logger.ts";
import { hashOfToken, newToken } from "../../server/core/security/tokens.ts";
import { OwnIdentity } from "../../server/identity/builtin/own-identity.ts";
import { WITHOUT_CLAIMS, WITHOUT_DIRECTORIES } from "../../server/identity/provider/protocol.ts";

/*
 * Records accounts at the gateway, which later versions must open. Run it for a release in which the library has changed its tables:
 *
 * node scripts/compatibility/record-accounts.ts accounts-2
 */

const [, , name = ""] = process.argv;
if (!/^accounts-\d+$/.test(name)) throw new Error("Missing name. Usage: node scripts/compatibility/record-accounts.ts accounts-2");
const PASSWORD = "correct horse battery staple";
const PUBLIC_URL = "http://localhost:8080";
const folder = await mkdtemp(join(tmpdir(), "accounts-"));
const identity = new OwnIdentity({
  publicUrl: PUBLIC_URL,
  folder,
  databaseUrl: null,
  smtpUrl: null,
  mailFrom: "",
  isOpen: false,
  providerNetworks: [],
  logger: createLogger("warn"),
  onEnded: () => undefined,
  answers: {
    ...WITHOUT_DIRECTORIES,
    ...WITHOUT_CLAIMS,
    "may-join": async () => true,
    accept: async () => null,
    membership: async () => "member",
    announce: async () => true,
    count: async () => null,
    record: async () => true,
    tenants: async () => [],
    companies: async () => ({ providers: [], unreadable: [], offered: [] }),
  },
});
while (identity.url === null) await new Promise((resolve) => setTimeout(resolve, 50));

let cookies = "";
await post("invitation", { token: "any" });
await post("sign-up/email", { name: "Ada", email: "ada@example.com", password: PASSWORD });
const { totpURI } = (await post("two-factor/enable", { password: PASSWORD })) as { totpURI: string };
const secret = new URL(totpURI).searchParams.get("secret") ?? "";
const { TOTP } = await import("otpauth");
await post("two-factor/verify-totp", { code: new TOTP({ secret }).generate() });
const application = await allowApplication();
await identity.close();

const database = new Database(join(folder, "identity.db"));
// A single file without its log, in which the code can be used again.
database.exec("DELETE FROM used_code; PRAGMA journal_mode = DELETE; VACUUM");
database.close();
const out = fileURLToPath(new URL(`released/${name}`, import.meta.url));
await rm(out, { recursive: true, force: true });
await mkdir(out, { recursive: true });
for (const file of ["identity.db", "secrets.json"]) await cp(join(folder, file), join(out, file));
await writeFile(join(out, "person.json"), `${JSON.stringify({ email: "ada@example.com", secret, application }, null, 2)}\n`);
await rm(folder, { recursive: true });

/** Returns the fields with which an application refreshes its token. */
async function allowApplication(): Promise<object> {
  const { client_id } = (await post("oauth/register", { redirect_uris: ["http://127.0.0.1/back"] })) as { client_id: string };
  const verifier = newToken();
  const query = `client_id=${client_id}&response_type=code&code_challenge_method=S256&code_challenge=${hashOfToken(verifier)}`;
  const { url } = (await post("applications/allow", { query, tenantId: "main", scopes: [] })) as { url: string };
  const form = `client_id=${client_id}&grant_type=authorization_code&code_verifier=${verifier}&code=${new URL(url).searchParams.get("code")}`;
  const { refresh_token } = (await post("oauth/token", form)) as { refresh_token: string };
  return { client_id, refresh_token };
}

/** @param body a form if it is text */
async function post(path: string, body: object | string): Promise<unknown> {
  const isForm = typeof body === "string";
  const type = isForm ? "application/x-www-form-urlencoded" : "application/json";
  const response = await fetch(`${identity.url}/auth/${path}`, {
    method: "POST",
    headers: { "content-type": type, origin: PUBLIC_URL, cookie: cookies, "x-diminuendo-proxy": identity.proxyKey },
    body: isForm ? body : JSON.stringify(body),
  });
  if (!response.ok) throw new Error(`${path}: ${response.status} ${await response.text()}`);
  const set = response.headers.getSetCookie().map((cookie) => cookie.split(";")[0]);
  if (set.length > 0) cookies = set.join("; ");
  return response.json();
}
