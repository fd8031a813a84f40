import { createECDH } from "node:crypto";
import { expect, test } from "vitest";
import { decryptPush } from "../testing/decrypt-push.ts";
import type { Message } from "./message.ts";
import { PUSH_BYTES, parseSubscription, pushMessageOf, pushTopic } from "./push-channel.ts";

const MESSAGE: Message = {
  key: "s r",
  entry: { itemId: "i", kind: "request", title: "Greeting", text: "Which?", subject: "sessions/s", createdAt: "2030-01-01T00:00:00.000Z" },
  answer: { token: "t", isTyped: false, choices: [{ label: "Reject", value: "1" }] },
};

test("the tests read push messages as the standard has it (RFC 8291, section 5)", () => {
  const browser = createECDH("prime256v1");
  browser.setPrivateKey("q1dXpw3UpT5VOmu_cf_v6ih07Aems3njxI-JWgLcM94", "base64url");
  const body = Buffer.from(
    "DGv6ra1nlYgDCS1FRnbzlwAAEABBBP4z9KsN6nGRTbVYI_c7VJSPQTBtkgcy27mlmlMoZIIgDll6e3vCYLocInmYWAmS6TlzAC8wEqKK6PBru3jl7A_yl95bQpu6cVPTpK4Mqgkf1CXztLVBSt2Ks3oZwbuwXPXLWyouBWLVWGNWQexSgSxsj_Qulcy4a-fN",
    "base64url",
  );
  expect(decryptPush(body, browser, Buffer.from("BTBZMqHH6r4Tts7J_aSIgg", "base64url")).toString()).toBe(
    "When I grow up, I want to be a watermelon",
  );
});

test("a push message has the question, the answers that fit on buttons, and the path that takes them", () => {
  expect(JSON.parse(pushMessageOf(MESSAGE))).toEqual({
    tag: "s r",
    closed: false,
    title: "Greeting",
    text: "Which?",
    subject: "sessions/s",
    answerPath: "answer/t",
    choices: [{ label: "Reject", value: "1" }],
  });
  const choices = ["a", "b", "c"].map((label, index) => ({ label, value: String(index) }));
  const withMany = JSON.parse(pushMessageOf({ ...MESSAGE, answer: { token: "t", isTyped: false, choices } }));
  expect(withMany).not.toHaveProperty("choices");
  expect(withMany).not.toHaveProperty("answerPath");
});

test.each(["x".repeat(20_000), "\u{1f600}".repeat(9000), "\0".repeat(9000), '"'.repeat(9000)])(
  "a long text is cut to what push services accept",
  (text) => {
    const json = pushMessageOf({ ...MESSAGE, entry: { ...MESSAGE.entry, text } });
    expect(Buffer.byteLength(json)).toBeLessThanOrEqual(PUSH_BYTES);
    expect(Buffer.byteLength(json)).toBeGreaterThan(PUSH_BYTES / 2);
    expect(JSON.parse(json).text.isWellFormed()).toBe(true);
  },
);

test("a topic has the form that push services accept, and identifies its subject", () => {
  expect(pushTopic("a")).toMatch(/^[\w-]{32}$/);
  expect(pushTopic("a")).not.toBe(pushTopic("b"));
});

const KEYS = { p256dh: Buffer.alloc(65).toString("base64url"), auth: Buffer.alloc(16).toString("base64url") };

test.each([
  [{ endpoint: "https://push.example/1", keys: KEYS }, true],
  [{ endpoint: "file:///etc/passwd", keys: KEYS }, false],
  [{ endpoint: "push", keys: KEYS }, false],
  [{ endpoint: "https://push.example/1", keys: { ...KEYS, p256dh: "AA" } }, false],
  [{ endpoint: "https://push.example/1" }, false],
  ["token of another kind", false],
  [null, false],
])("a push token is a subscription only if messages can be encrypted for it: %j", (token, isSubscription) => {
  expect(parseSubscription(JSON.stringify(token)) !== null).toBe(isSubscription);
  expect(parseSubscription("not JSON")).toBeNull();
  expect(parseSubscription(undefined)).toBeNull();
});
