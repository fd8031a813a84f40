import { TOTP } from "otpauth";
import { expect, test } from "vitest";
import { type IdentityGateway, PASSWORD, Person, shareIdentityGateway } from "../fixtures/identity-gateway.ts";

const shared = shareIdentityGateway();
const EMAIL = "ada@example.com";
const REFUSED = { status: 403, body: { code: "STEP_UP_REQUIRED" } };

async function createKey(url: string, token: string): Promise<unknown> {
  const headers = { authorization: `Bearer ${token}`, "content-type": "application/json" };
  const body = JSON.stringify({ name: "CI", permissions: ["session:read"] });
  const response = await fetch(`${url}/api/v1/api-keys`, { method: "POST", headers, body });
  return { status: response.status, body: await response.json() };
}

/** Starts the sign-in of a command line. */
async function deviceCode(gateway: IdentityGateway): Promise<{ user_code: string; device_code: string }> {
  return (await new Person(gateway.url).auth("device/code", { client_id: "diminuendo-cli" })).body;
}

test("an old session cannot make itself a new one, neither by a device nor by a passkey", async () => {
  const gateway = await shared();
  const ada = await gateway.owner();
  const { user_code: userCode } = await deviceCode(gateway);
  expect((await ada.auth(`device?user_code=${userCode}`)).status).toBe(200);
  // A passkey counts as two factors, so it has to ask for a PIN or a fingerprint.
  expect(await ada.auth("passkey/generate-register-options")).toMatchObject({
    status: 200,
    body: { authenticatorSelection: { userVerification: "required" } },
  });
  expect((await ada.auth("passkey/generate-authenticate-options")).body).toMatchObject({ userVerification: "required" });
  gateway.ageSessions();
  expect(await createKey(gateway.url, await ada.token())).toMatchObject(REFUSED);
  expect(await ada.auth("device/approve", { userCode })).toMatchObject(REFUSED);
  expect(await ada.auth("passkey/generate-register-options")).toMatchObject(REFUSED);
  expect((await ada.signIn(EMAIL)).status).toBe(200);
  expect((await ada.auth("device/approve", { userCode })).status).toBe(200);
  expect(await createKey(gateway.url, await ada.token())).toMatchObject({ status: 201 });
});

test("who has a second factor needs it for API keys and devices, in every browser, also in a trusted one", async () => {
  const gateway = await shared();
  const [ada, earlier] = [new Person(gateway.url), new Person(gateway.url)];
  for (const person of [ada, earlier]) expect((await person.signIn(EMAIL)).status).toBe(200);
  const { body: enrolment } = await ada.auth("two-factor/enable", { password: PASSWORD });
  const secret = new URL(enrolment.totpURI).searchParams.get("secret") ?? "";
  const code = (steps: number) => new TOTP({ secret }).generate({ timestamp: Date.now() + steps * 30_000 });
  expect((await ada.auth("two-factor/verify-totp", { code: code(0) })).status).toBe(200);
  expect(await createKey(gateway.url, await ada.token())).toMatchObject({ status: 201 });
  expect(await createKey(gateway.url, await earlier.token())).toMatchObject(REFUSED);
  expect(await earlier.auth("passkey/generate-register-options")).toMatchObject(REFUSED);

  const { user_code: userCode, device_code } = await deviceCode(gateway);
  expect((await ada.auth(`device?user_code=${userCode}`)).status).toBe(200);
  expect((await ada.auth("device/approve", { userCode })).status).toBe(200);
  const grant = { grant_type: "urn:ietf:params:oauth:grant-type:device_code", client_id: "diminuendo-cli", device_code };
  const { body: granted } = await new Person(gateway.url).auth("device/token", grant);
  const { body: access } = await new Person(gateway.url).auth("access-token", { tenantId: "main", refreshToken: granted.refresh_token });
  expect(await createKey(gateway.url, access.accessToken)).toMatchObject({ status: 201 });

  const browser = new Person(gateway.url);
  expect((await browser.signIn(EMAIL)).body).toMatchObject({ twoFactorRedirect: true });
  expect((await browser.auth("two-factor/verify-totp", { code: code(1), trustDevice: true })).status).toBe(200);
  expect((await browser.signIn(EMAIL)).body).toMatchObject({ twoFactorRedirect: true });
});
