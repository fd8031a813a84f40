import { join } from "node:path";
import Database from "better-sqlite3";
import { expect, test } from "vitest";
import { deviceGrant, PASSWORD } from "../fixtures/identity-gateway.ts";
import { IdentityProcess } from "../fixtures/identity-process.ts";

const EMAIL = "ada@example.com";
const NEW_PASSWORD = "another horse and a staple";

async function startWithAccount() {
  const identity = await IdentityProcess.start();
  const [ada, thief] = [identity.person(), identity.person()];
  await thief.join("any", EMAIL);
  const open = () => new Database(join(identity.folder, "identity.db"));
  return { identity, ada, thief, open };
}

test("who has allowed a device, cannot sign it in after the password was changed", async () => {
  const { identity, ada, thief } = await startWithAccount();
  expect((await ada.signIn(EMAIL)).status).toBe(200);
  const device = identity.person();
  const { body: code } = await device.auth("device/code", { client_id: "diminuendo-cli" });
  expect((await thief.auth(`device?user_code=${code.user_code}`)).status).toBe(200);
  expect((await thief.auth("device/approve", { userCode: code.user_code })).status).toBe(200);
  expect((await ada.auth("change-password", { currentPassword: PASSWORD, newPassword: NEW_PASSWORD })).status).toBe(200);
  expect((await device.auth("device/token", deviceGrant(code.device_code))).status).toBe(400);
});

test("a reset by email removes no passkey and no codes, and confirms the address only without them", async () => {
  const { ada, open } = await startWithAccount();
  const database = open();
  const id = database.prepare("SELECT id FROM user").pluck().get();
  const passkey =
    "INSERT INTO passkey (id, publicKey, userId, credentialID, counter, deviceType, backedUp) VALUES ('1', '', ?, '1', 0, '', 0)";
  const reset = async (token: string) => {
    const mailed = "INSERT INTO verification (id, identifier, value, expiresAt, createdAt, updatedAt) VALUES (?, ?, ?, ?, ?, ?)";
    const times = [new Date(Date.now() + 60_000), new Date(), new Date()].map((time) => time.toISOString());
    database.prepare(mailed).run(token, `reset-password:${token}`, id, ...times);
    expect((await ada.auth("reset-password", { token, newPassword: NEW_PASSWORD })).status).toBe(200);
    return [
      database.prepare("SELECT count(*) FROM passkey").pluck().get(),
      database.prepare("SELECT twoFactorEnabled, emailVerified FROM user").get(),
    ];
  };
  database.prepare(passkey).run(id);
  expect(await reset("first")).toEqual([1, { twoFactorEnabled: 0, emailVerified: 0 }]);
  database.exec("DELETE FROM passkey; UPDATE user SET twoFactorEnabled = 1");
  expect(await reset("second")).toEqual([0, { twoFactorEnabled: 1, emailVerified: 0 }]);
  expect((await ada.signIn(EMAIL, NEW_PASSWORD)).body).toMatchObject({ twoFactorRedirect: true });
  expect((await ada.auth("access-token", { tenantId: "main" })).status).toBe(401);
  database.exec("UPDATE user SET twoFactorEnabled = 0");
  expect(await reset("third")).toEqual([0, { twoFactorEnabled: 0, emailVerified: 1 }]);
  database.close();
});
