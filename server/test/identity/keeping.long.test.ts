import { cp, mkdtemp, readdir, readFile, rm, stat, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import Database from "better-sqlite3";
import { TOTP } from "otpauth";
import { expect, test } from "vitest";
import { until } from "../fixtures/concordance-process.ts";
import { IdentityGateway, PASSWORD, Person } from "../fixtures/identity-gateway.ts";
import { IdentityProcess } from "../fixtures/identity-process.ts";
import { OauthApplication } from "../fixtures/oauth-application.ts";

const RELEASED = new URL("../../../scripts/compatibility/released/", import.meta.url);
/** Accounts of each format, written by `scripts/compatibility/record-accounts.ts`. */
const FORMATS = (await readdir(RELEASED)).filter((name) => name.startsWith("accounts-"));

test.each(FORMATS)("people sign in with the accounts of %s", async (format) => {
  const folder = new URL(`${format}/`, RELEASED);
  const accounts = await mkdtemp(join(tmpdir(), "accounts-"));
  await cp(folder, accounts, { recursive: true });
  const database = new Database(join(accounts, "identity.db"));
  // A column is missing, as in a format that is older still.
  database.exec("ALTER TABLE session DROP COLUMN mfa");
  database.prepare("UPDATE session SET expiresAt = ?").run(new Date(Date.now() + 3_600_000).toISOString());
  database.close();
  const identity = await IdentityProcess.start({}, [], accounts);
  // Before its tables changed, the database was copied.
  const names = await readdir(accounts);
  const [copy = "", ...others] = names.filter((name) => name.startsWith("identity.db.before-"));
  expect(others).toEqual([]);
  const kept = new Database(join(accounts, copy), { fileMustExist: true });
  expect(kept.prepare("SELECT email FROM user").pluck().all()).toEqual(["ada@example.com"]);
  expect(kept.prepare("SELECT name FROM pragma_table_info('session')").pluck().all()).not.toContain("mfa");
  kept.close();
  const { secret, application } = JSON.parse(await readFile(new URL("person.json", folder), "utf8")) as {
    secret: string;
    application?: Record<string, string>;
  };
  const person = identity.person();
  expect(await person.signIn("ada@example.com")).toMatchObject({ status: 200, body: { twoFactorRedirect: true } });
  const code = new TOTP({ secret }).generate();
  expect(await person.auth("two-factor/verify-totp", { code })).toMatchObject({
    status: 200,
    body: { user: { email: "ada@example.com" } },
  });
  const client = await OauthApplication.register(identity.person());
  const tokens = application === undefined ? client.redeem(await client.allowedBy(person)) : client.refresh("", application);
  expect(await tokens).toMatchObject({ status: 200, body: { scope: "session:read" } });
});

test("without its secrets, accounts stay closed and unchanged, and the log names the remedy", async () => {
  const gateway = await IdentityGateway.start();
  const token = await (await gateway.owner()).token();
  const folder = join(gateway.process.dataDir, "identity");
  const modes = await Promise.all([folder, ...(await readdir(folder)).map((name) => join(folder, name))].map((path) => stat(path)));
  expect(modes.filter(({ mode }) => (mode & 0o077) !== 0)).toEqual([]);
  const path = join(gateway.process.dataDir, "identity/secrets.json");
  const secrets = await readFile(path, "utf8");
  await gateway.process.kill();
  await writeFile(path, JSON.stringify([{ version: 1, value: "another secret that is long enough, too" }]));
  await gateway.process.restart();
  await until("the reason is in the log", () => gateway.process.output.some((line) => /Restore the file from the backup/.test(line)));
  const refused = await new Person(gateway.url).signIn("ada@example.com");
  expect([refused.status, refused.headers.get("retry-after"), refused.body.code]).toEqual([503, "2", "SHUTTING_DOWN"]);
  const request = () => fetch(`${gateway.url}/api/v1/sessions`, { headers: { authorization: `Bearer ${token}` } });
  const response = await request();
  expect([response.status, response.headers.get("retry-after")]).toEqual([503, "2"]);
  expect((await fetch(`${gateway.url}/health`)).status).toBe(200);
  await rm(path);
  await until("the next reason is in the log", () =>
    gateway.process.output.some((line) => /secrets.json is missing.*Restore it/.test(line)),
  );
  // It needs no restart when the file is back.
  await writeFile(path, secrets);
  await gateway.ready();
  const person = new Person(gateway.url);
  expect((await person.signIn("ada@example.com", PASSWORD)).status).toBe(200);
  await person.token();
  expect((await request()).status).toBe(200);
});
