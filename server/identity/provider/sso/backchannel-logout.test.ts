import { exportJWK, generateKeyPair, type JWK, SignJWT } from "jose";
import { expect, test, vi } from "vitest";
import type { SsoProvider } from "../protocol.ts";
import type { Accounts } from "../store/account-store.ts";
import { BackchannelLogout } from "./backchannel-logout.ts";

const ISSUER = "https://login.acme.example";

test("a logout counts directly after a rotation of keys and for 11 minutes, and unknown keys share one request", async () => {
  const provider = { id: "main.acme", issuer: ISSUER, clientId: "gateway", endpoints: { keys: `${ISSUER}/keys` } } as SsoProvider;
  const keys: JWK[] = [];
  let requests = 0;
  const accounts: Pick<Accounts, "transact"> = { transact: async () => true };
  const logout = new BackchannelLogout(accounts as Accounts, { current: async () => provider }, async () => {
    requests += 1;
    return Response.json({ keys });
  });
  const signed = async (kid: string, isPublished: boolean) => {
    const { publicKey, privateKey } = await generateKeyPair("ES256");
    if (isPublished) keys.push({ ...(await exportJWK(publicKey)), kid });
    const events = { "http://schemas.openid.net/event/backchannel-logout": {} };
    const token = new SignJWT({ iss: ISSUER, aud: "gateway", sub: "kim", jti: kid, events });
    return token.setProtectedHeader({ alg: "ES256", kid }).setIssuedAt().sign(privateKey);
  };
  const send = async (token: string) => {
    const request = new Request("https://agents.example/auth/sso/logout/main.acme", { method: "POST", body: `logout_token=${token}` });
    return (await logout.handle(request))?.status;
  };
  expect(await send(await signed("old", true))).toBe(200);
  const tokens = [await signed("new", true), await signed("unknown", false), await signed("other", false)];
  expect(await Promise.all(tokens.map(send))).toEqual([200, 400, 400]);
  expect(requests).toBe(2);

  // 10 minutes, and one for the clocks.
  vi.useFakeTimers({ toFake: ["Date"] });
  const [issuedAt, late] = [Date.now(), await signed("late", true)];
  vi.setSystemTime(issuedAt + 660_000);
  expect(await send(late)).toBe(200);
  vi.setSystemTime(issuedAt + 661_000);
  expect(await send(late)).toBe(400);
});
