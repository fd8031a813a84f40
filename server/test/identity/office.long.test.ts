import { TOTP } from "otpauth";
import { expect, test } from "vitest";
import { deviceGrant, deviceOf, PASSWORD, Person, shareIdentityGateway } from "../fixtures/identity-gateway.ts";

const shared = shareIdentityGateway();
const NEW_PASSWORD = "walnut harbour violin sparrow 12";

test("stale programs behind the address of an office lock nobody out", async () => {
  const gateway = await shared();
  const owner = await gateway.owner();
  const { address } = owner;
  const inOffice = () => Object.assign(new Person(gateway.url), { address });
  const script = inOffice();
  const repeated = async (count: number, send: () => Promise<{ status: number }>) => {
    const statuses: number[] = [];
    // On a slow machine, a new minute begins meanwhile, and its count starts at zero.
    while (statuses.length < count || (statuses.at(-1) !== 429 && statuses.length < 3 * count)) statuses.push((await send()).status);
    return [statuses[0], statuses.at(-1)];
  };
  const me = (token: string) =>
    fetch(`${gateway.url}/api/v1/me`, { headers: { authorization: `Bearer ${token}`, "x-forwarded-for": address } });

  // More often than locks an account.
  expect(await repeated(25, () => script.signIn("ada@example.com", "the password of last year"))).toEqual([401, 429]);
  expect(await repeated(101, () => script.auth("access-token", { tenantId: "main", refreshToken: "old" }))).toEqual([401, 429]);
  expect(await repeated(101, () => script.auth("device/token", deviceGrant("old")))).toEqual([400, 429]);
  expect(await repeated(11, () => script.auth("device?user_code=OLDCODE2"))).toEqual([400, 429]);
  expect(await repeated(11, () => me("old"))).toEqual([401, 429]);

  const laptop = inOffice();
  expect((await laptop.auth("access-token", { tenantId: "main" })).body.code).toBe("NOT_SIGNED_IN");
  expect((await laptop.signIn("ada@example.com")).status).toBe(200);
  expect((await me(await laptop.token())).status).toBe(200);
  const device = inOffice();
  const { body: code } = await device.auth("device/code", { client_id: "diminuendo-cli" });
  expect((await laptop.auth(`device?user_code=${code.user_code}`)).status).toBe(200);
  expect((await laptop.auth("device/approve", { userCode: code.user_code })).status).toBe(200);
  const { body: granted } = await device.auth("device/token", deviceGrant(code.device_code));
  expect((await device.auth("access-token", { tenantId: "main", refreshToken: granted.refresh_token })).status).toBe(200);

  // A program in a loop uses up the requests of its own sign-in only.
  const refreshToken = await deviceOf(gateway, laptop);
  expect(await repeated(101, () => script.auth("tenants", { refreshToken }))).toEqual([200, 429]);
  expect((await laptop.auth("tenants", {})).status).toBe(200);
});

test("a password that was wrong works once the account has it", async () => {
  const gateway = await shared();
  const [person, newPassword] = [new Person(gateway.url), NEW_PASSWORD];
  expect((await person.signIn("ada@example.com", newPassword)).status).toBe(401);
  await person.signIn("ada@example.com");
  expect((await person.auth("change-password", { currentPassword: PASSWORD, newPassword })).status).toBe(200);
  expect((await person.signIn("ada@example.com", newPassword)).status).toBe(200);
});

test("wrong codes count for the account, not for the address", async () => {
  const gateway = await shared();
  const ada = new Person(gateway.url);
  await ada.signIn("ada@example.com", NEW_PASSWORD);
  const { body } = await ada.auth("two-factor/enable", { password: NEW_PASSWORD });
  await ada.auth("two-factor/verify-totp", {
    code: new TOTP({ secret: new URL(body.totpURI).searchParams.get("secret") ?? "" }).generate(),
  });
  const phone = new Person(gateway.url);
  const verify = async (code: string) => (await phone.auth("two-factor/verify-backup-code", { code })).status;
  for (let count = 0; count < 10; count++) await verify("wrong");
  expect(await verify("wrong")).toBe(429);
  await phone.signIn("ada@example.com", NEW_PASSWORD);
  expect(await verify(body.backupCodes[0])).toBe(200);
});
