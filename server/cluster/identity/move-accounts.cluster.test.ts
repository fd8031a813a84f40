import { TOTP } from "otpauth";
import { expect, test } from "vitest";
import { identityFolder } from "../../core/storage/data-folder/layout.ts";
import { SCHEMA_PARAMETER } from "../../core/util/postgres/database-url.ts";
import { createRecovery } from "../../identity/provider/account-recovery.ts";
import { PostgresAccounts } from "../../identity/provider/store/postgres-accounts.ts";
import { deviceOf, PASSWORD } from "../../test/fixtures/identity-gateway.ts";
import { IdentityProcess } from "../../test/fixtures/identity-process.ts";
import { OauthApplication } from "../../test/fixtures/oauth-application.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { OWNER } from "../testing/create-database.ts";
import { movePart } from "../testing/move-part.ts";
import { startPooler } from "../testing/pooler.ts";
import { startTestCluster } from "../testing/test-cluster.ts";
import { ACCOUNTS_PART } from "./move-accounts.ts";

const EMAIL = "ada@example.com";

test("passwords, second factors, sessions and keys work after a move into a cluster, and after the move back", async () => {
  const [cluster, before, after] = await Promise.all([startTestCluster({ hasTables: false }), temporaryFolder(), temporaryFolder()]);
  // In the schema of the other tables, which the move must leave alone.
  await cluster.query(`CREATE SCHEMA app AUTHORIZATION ${OWNER}`);
  cluster.databaseUrl = `${await startPooler(cluster.databaseUrl)}?${SCHEMA_PARAMETER}=app`;
  const identity = await IdentityProcess.start({}, [], identityFolder(before));
  const ada = identity.person();
  await ada.join("invitation", EMAIL);
  const { totpURI, backupCodes } = (await ada.auth("two-factor/enable", { password: PASSWORD })).body;
  const totp = new TOTP({ secret: new URL(totpURI).searchParams.get("secret") ?? "" });
  await ada.auth("two-factor/verify-totp", { code: totp.generate() });
  let refreshToken = await deviceOf(identity.person(), ada);
  const application = await OauthApplication.register(identity.person());
  const { body: tokens } = await application.redeem(await application.allowedBy(ada));
  const [endedId] = identity.ended;
  const { body: keys } = await ada.auth(".well-known/jwks.json");

  const check = async (path: string, code: string) => {
    await ada.token();
    ({ refreshToken } = (await identity.person().auth("access-token", { tenantId: "main", refreshToken })).body);
    expect(refreshToken).toEqual(expect.any(String));
    expect((await application.refresh(tokens.refresh_token)).status).toBe(200);
    expect((await application.redeem(await application.allowedBy(ada, [], "lab"))).status).toBe(200);
    const userId = (await ada.auth("get-session")).body.user.id;
    await identity.identity.command({ kind: "end-applications", userId, tenantId: "lab", before: Date.now() });
    expect((await ada.auth("applications")).body.applications).toMatchObject([{ name: "Editor", tenantId: "main" }]);
    const phone = identity.person();
    expect((await phone.signIn(EMAIL)).body).toMatchObject({ twoFactorRedirect: true });
    expect((await phone.auth(`two-factor/${path}`, { code })).status).toBe(200);
    expect((await ada.auth(".well-known/jwks.json")).body).toEqual(keys);
    expect(identity.ended).toContain(endedId);
  };
  await identity.restart(async () => {
    await movePart(ACCOUNTS_PART.import, before, cluster);
    identity.place = { folder: identityFolder(cluster.filesDir), databaseUrl: cluster.databaseUrl };
  });
  expect(await cluster.query("SELECT FROM app.cluster")).toHaveLength(1);
  await check("verify-totp", totp.generate({ timestamp: Date.now() + 30_000 }));
  await expect(movePart(ACCOUNTS_PART.import, before, cluster)).rejects.toThrow("The cluster has accounts already.");
  await cluster.query(`UPDATE app."user" SET email = 'later@example.com'`);
  await movePart((context) => ACCOUNTS_PART.import({ ...context, replaces: true }), before, cluster);
  refreshToken = await deviceOf(identity.person(), ada);
  const accounts = new PostgresAccounts(cluster.databaseUrl);
  const recovery = await createRecovery(accounts, EMAIL, Date.now()).finally(() => accounts.close());
  await identity.restart(async () => {
    await movePart(ACCOUNTS_PART.export, after, cluster);
    identity.place = { folder: identityFolder(after), databaseUrl: null };
  });
  await check("verify-backup-code", backupCodes[0]);
  expect((await ada.auth("reset-password", { token: recovery?.token, newPassword: `${PASSWORD} again` })).status).toBe(200);
});
