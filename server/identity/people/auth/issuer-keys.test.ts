import { afterEach, expect, test, vi } from "vitest";
import { makeKey, TestIssuer } from "../../../test/fixtures/test-issuer.ts";
import { IssuerKeys } from "./issuer-keys.ts";
import { testVerifier } from "./testing/test-verifier.ts";

const ANY = { AUTH_AUDIENCE: "*" };
const REALM = { path: "/realms/acme", keysPath: "/realms/acme/certs" };
const MINUTE_MS = 60_000;

afterEach(() => void vi.useRealTimers());

test("keys are found by the metadata of OAuth 2.0, and at JWKS_URL, where no metadata names them", async () => {
  const metadataPath = "/.well-known/oauth-authorization-server/realms/acme";
  const oauth = await TestIssuer.startAt({ ...REALM, metadataPath }, "ES256");
  await (await testVerifier(oauth.url, { env: ANY })).verify(await oauth.token(), "a");
  const silent = await TestIssuer.startAt({ ...REALM, metadataPath: "/nowhere" }, "ES256");
  await expect((await testVerifier(silent.url, { env: ANY })).verify(await silent.token(), "a")).rejects.toMatchObject({
    code: "UPSTREAM_TIMEOUT",
  });
  const named = await testVerifier(silent.url, { env: { ...ANY, JWKS_URL: new URL(REALM.keysPath, silent.url).href } });
  await named.verify(await silent.token(), "a");
});

test("a wrong address is named with everything that was tried and what came, in the log once, and is right once it answers", async () => {
  const issuer = await TestIssuer.startAt(REALM, "ES256");
  const { origin } = new URL(issuer.url);
  issuer.namedIssuer = `${origin}/realms/other`;
  const lines: Record<string, unknown>[] = [];
  const verifier = await testVerifier(issuer.url, { env: ANY, lines });
  const reason = [
    `No keys were found for AUTH_URL. Tried ${issuer.url}/.well-known/openid-configuration: is of the issuer ${origin}/realms/other, not ${issuer.url}`,
    `${origin}/.well-known/oauth-authorization-server/realms/acme: 404`,
    `${issuer.url}/.well-known/jwks.json: 404.`,
  ].join("; ");
  await expect(verifier.check()).rejects.toThrow(reason);
  await expect(verifier.check()).rejects.toThrow(reason);
  expect(lines.filter(({ level }) => level === "error")).toMatchObject([{ reason }]);
  issuer.namedIssuer = `${issuer.url}/`;
  await verifier.verify(await issuer.token(), "a");
  await verifier.check();
});

test("an address where nobody listens is asked once, and named without what may be secret in it", async () => {
  const issuer = await TestIssuer.start();
  await issuer.stop();
  const url = issuer.url.replace("//", "//user:secret@");
  const verifier = await testVerifier(url, { env: { ...ANY, JWKS_URL: `${issuer.url}/keys?code=secret` } });
  await expect(verifier.check()).rejects.toThrow(`No keys were found for JWKS_URL. Tried ${issuer.url}/keys: ECONNREFUSED.`);
});

test("a new key is found at once, also after foreign ones; after five searches in a row all unknown keys wait for the same one", async () => {
  vi.useFakeTimers({ toFake: ["performance", "setTimeout"] });
  const issuer = await TestIssuer.start();
  const verifier = await testVerifier(issuer.url, { env: ANY });
  await verifier.verify(await issuer.token(), "a");
  const foreign = await issuer.token({}, { key: await makeKey("ES256") });
  for (let count = 0; count < 4; count++) await expect(verifier.verify(foreign, "b")).rejects.toMatchObject({ code: "AUTH_FAILED" });
  issuer.publish(await makeKey("ES256"));
  await verifier.verify(await issuer.token(), "a");
  expect(issuer.fetches).toBe(6);
  const strangers = Array.from({ length: 50 }, (_, index) => verifier.verify(foreign, `c${index}`).catch(({ code }) => code));
  issuer.publish(await makeKey("ES256"));
  const verified = verifier.verify(await issuer.token(), "a");
  await vi.advanceTimersByTimeAsync(4999);
  expect(issuer.fetches).toBe(6);
  await vi.advanceTimersByTimeAsync(1);
  await verified;
  expect(new Set(await Promise.all(strangers))).toEqual(new Set(["AUTH_FAILED"]));
  expect(issuer.fetches).toBe(7);
});

test("while the issuer is down people stay in by the keys that are known, for a day, and the check says so", async () => {
  vi.useFakeTimers({ toFake: ["performance"] });
  const issuer = await TestIssuer.start();
  const verifier = await testVerifier(issuer.url, { env: ANY });
  await verifier.verify(await issuer.token(), "a");
  issuer.answer = { status: 503, body: "" };
  vi.advanceTimersByTime(11 * MINUTE_MS);
  await verifier.verify(await issuer.token({ sub: "bob" }), "a");
  await expect(verifier.check()).rejects.toThrow("503");
  vi.advanceTimersByTime(24 * 60 * MINUTE_MS);
  await expect(verifier.verify(await issuer.token({ sub: "eve" }), "a")).rejects.toMatchObject({ code: "UPSTREAM_TIMEOUT" });
});

test("keys are fetched on first use and when they are old; after a failure they serve for a day, with pauses between the attempts", async () => {
  const issuer = await TestIssuer.start();
  let now = 0;
  const jwksUrl = `${issuer.url}/.well-known/jwks.json`;
  const keys = new IssuerKeys({ issuer: issuer.url, jwksUrl, onProblem: () => undefined, clock: () => now });
  const find = async (header: { kid?: string } = {}) => keys.find({ alg: "ES256", ...header }, { payload: "", signature: "" });
  const fetchesAt = async (...times: number[]) => {
    const counts: number[] = [];
    for (now of times) counts.push(await find().then(() => issuer.fetches));
    return counts;
  };
  await keys.prepare();
  expect(await fetchesAt(0, 10 * MINUTE_MS - 1, 10 * MINUTE_MS)).toEqual([2, 2, 3]);
  issuer.answer = { status: 503, body: "" };
  expect(await fetchesAt(20 * MINUTE_MS, 20.5 * MINUTE_MS - 1, 20.5 * MINUTE_MS)).toEqual([4, 4, 5]);
  await expect(find({ kid: "unknown" })).rejects.toMatchObject({ code: "ERR_JWKS_NO_MATCHING_KEY" });
  expect(await fetchesAt((24 * 60 + 10) * MINUTE_MS - 1)).toEqual([6]);
  now += 1;
  await expect(find()).rejects.toThrow("503");
});
