import { createPrivateKey, createPublicKey, generateKeyPairSync } from "node:crypto";
import { expect, test } from "vitest";
import { GITHUB_APP } from "../testing/mock-github-app.ts";
import { readPrivateKey } from "./private-key.ts";

const PEM = GITHUB_APP.privateKey;
const KEY = createPrivateKey(PEM);
const PKCS_8 = { type: "pkcs8", format: "pem" } as const;

test.each([
  ["as GitHub hands it out", PEM],
  ["from Windows", `\uFEFF${PEM.replaceAll("\n", "\r\n")}`],
  ["without line ends", PEM.replaceAll("\n", "")],
  ["with spaces for line ends", PEM.replaceAll("\n", " ")],
  ["from an environment file", `PRIVATE_KEY=${JSON.stringify(PEM)}`],
  ["from YAML", `key: |\n${PEM.replace(/^/gm, "  ")}`],
  ["with dashes", PEM.replaceAll("-----", "—–")],
  ["in Base64", btoa(PEM)],
  ["without its first and last line", PEM.replace(/^-.*$/gm, "")],
  ["in PKCS #8", KEY.export(PKCS_8).toString()],
])("a key is read %s", (_, text) => {
  expect(readPrivateKey(text).equals(KEY)).toBe(true);
});

test.each([
  ["incomplete", PEM.slice(0, 900)],
  ["a public key", createPublicKey(KEY).export({ type: "spki", format: "pem" }).toString()],
  ["passphrase", KEY.export({ ...PKCS_8, cipher: "aes-128-cbc", passphrase: "made up" }).toString()],
  ["not a key of RSA", generateKeyPairSync("ed25519").privateKey.export(PKCS_8).toString()],
  ["client secret", "0123456789".repeat(4)],
  ["name of a file", "acme-agents.private-key.pem"],
])("a wrong key is explained: %s", (reason, text) => {
  expect(() => readPrivateKey(text)).toThrow(reason);
});
