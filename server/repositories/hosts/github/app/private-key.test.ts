import { generateKeyPairSync } from "node:crypto";
import { expect, test } from "vitest";
import { GITHUB_APP } from "../testing/mock-github-app.ts";
import { checkedPrivateKey } from "./private-key.ts";

const PEM = GITHUB_APP.privateKey;
const PKCS_8 = { type: "pkcs8", format: "pem" } as const;

test("a key is returned in the standard form", () => {
  expect(checkedPrivateKey(`\uFEFF${PEM.replaceAll("\n", "\r\n").trim()}`)).toBe(PEM);
});

test.each([
  ["with its line breaks", PEM.replaceAll("\n", "")],
  ["several keys", PEM + PEM],
  ["not a key of RSA", generateKeyPairSync("ed25519").privateKey.export(PKCS_8).toString()],
  ["at least 2048 bits", generateKeyPairSync("rsa", { modulusLength: 1024 }).privateKey.export(PKCS_8).toString()],
])("a wrong key is explained: %s", (reason, text) => {
  expect(() => checkedPrivateKey(text)).toThrow(reason);
});
