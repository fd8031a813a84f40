import { expect, test } from "vitest";
import { checkSignature, SIGNATURE_SECONDS, type SignedRequest } from "./signature-schemes.ts";
import { received, SIGNERS } from "./testing/signers.ts";

const NOW = 1_700_000_000_000;
const SECONDS = NOW / 1000;
const SECRET = `whsec_${Buffer.from("a secret of thirty-two bytes ...").toString("base64")}`;

const SCHEMES = Object.keys(SIGNERS) as (keyof typeof SIGNERS)[];

test("the published examples of GitHub and Slack are valid", () => {
  const github = received(
    { "x-hub-signature-256": "sha256=757107ea0eb2509fc211221cce984b8a37570b6d7586c22c46f4379c8b043e17" },
    "Hello, World!",
  );
  expect(checkSignature("github", ["It's a Secret to Everybody"], github, NOW)).toMatchObject({ isValid: true });
  const slack = received(
    {
      "x-slack-request-timestamp": "1531420618",
      "x-slack-signature": "v0=a2114d57b48eac39b9ad189dd8316235a7b4a8d21a10bd27519666489c69b503",
    },
    "token=xyzz0WbapA4vBCDEFasx0q6G&team_id=T1DC2JH3J&team_domain=testteamnow&channel_id=G8PSS9T3V&channel_name=foobar&user_id=U2CERLKJA" +
      "&user_name=roadrunner&command=%2Fwebhook-collect&text=&response_url=https%3A%2F%2Fhooks.slack.com%2Fcommands%2FT1DC2JH3J" +
      "%2F397700885554%2F96rGlfmibIGlgcZRskXaIFfN&trigger_id=398738663015.47445629121.803a0bc887a14d10d2c447fce8b6703c",
  );
  expect(checkSignature("slack", ["8f742231b10e8888abcd99yyyzzz85a5"], slack, 1_531_420_618_000)).toMatchObject({ isValid: true });
});

test.each(SCHEMES)("%s: a request is valid only as it was signed", (scheme) => {
  const body = '{"text":"ü"}';
  const check = (signed: SignedRequest, secrets = [SECRET]) => checkSignature(scheme, secrets, signed, NOW);
  const signed = SIGNERS[scheme](SECRET, body, SECONDS);
  expect(check(signed)).toMatchObject({ isValid: true, testAnswer: null });
  expect(check(signed, ["whsec_b3RoZXI=", SECRET]).isValid).toBe(true);
  expect(check(signed, ["whsec_b3RoZXI="])).toEqual({ isValid: false, fault: "The signature is not valid." });
  expect(check(signed, []).isValid).toBe(false);
  expect(check({ ...signed, body: Buffer.from('{"text":"u"}') }).isValid).toBe(false);
  expect(check({ ...signed, headers: {} })).toEqual({ isValid: false, fault: "The request has no signature." });
  for (const [name, value = ""] of Object.entries(signed.headers)) {
    for (const wrong of ["", "x", value.slice(0, -1), `${value}0`]) {
      expect(check({ ...signed, headers: { ...signed.headers, [name]: wrong } }).isValid, `${name}: ${wrong}`).toBe(false);
    }
  }
});

test.each(SCHEMES.filter((scheme) => scheme !== "github"))("%s: a signature is valid for 300 seconds", (scheme) => {
  for (const direction of [1, -1]) {
    const at = (seconds: number) => checkSignature(scheme, [SECRET], SIGNERS[scheme](SECRET, "{}", SECONDS + direction * seconds), NOW);
    expect(at(SIGNATURE_SECONDS)).toMatchObject({ isValid: true });
    expect(at(SIGNATURE_SECONDS + 1)).toMatchObject({ isValid: false, fault: expect.stringContaining("300 seconds") });
  }
});

test.each(SCHEMES)("%s: a repeated delivery is recognized, although it may be signed again", (scheme) => {
  const delivery = (body: string, time: number) => {
    const check = checkSignature(scheme, [SECRET], SIGNERS[scheme](SECRET, body, time), NOW);
    return check.isValid ? check.delivery : "";
  };
  const event = (id: string) => JSON.stringify({ id, event_id: id });
  expect(delivery(event("evt_1"), SECONDS)).toMatch(/^[\w-]{43}$/);
  expect(delivery(event("evt_1"), SECONDS + 60)).toBe(delivery(event("evt_1"), SECONDS));
  if (scheme !== "standard") expect(delivery(event("evt_2"), SECONDS)).not.toBe(delivery(event("evt_1"), SECONDS));
  for (const body of ["", "[]", "null", '{"id":7,"event_id":""}']) expect(delivery(body, SECONDS)).toMatch(/^[\w-]{43}$/);
});

test("services that test a URL get their answer", () => {
  const slack = SIGNERS.slack(SECRET, JSON.stringify({ type: "url_verification", challenge: "abc" }), SECONDS);
  expect(checkSignature("slack", [SECRET], slack, NOW)).toMatchObject({ testAnswer: "abc" });
  const github = SIGNERS.github(SECRET, '{"zen":"Design for failure."}', SECONDS);
  const ping = { ...github, headers: { ...github.headers, "x-github-event": "ping" } };
  expect(checkSignature("github", [SECRET], ping, NOW)).toMatchObject({ testAnswer: "pong" });
});

test("without a scheme every request is valid, and none is taken for a repeated one", () => {
  expect(checkSignature("none", [], received({}, ""), NOW)).toEqual({ isValid: true, delivery: null, testAnswer: null });
});
