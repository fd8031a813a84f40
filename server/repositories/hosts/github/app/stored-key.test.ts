import { createPrivateKey } from "node:crypto";
import { expect, test } from "vitest";
import { GITHUB_APP } from "../testing/mock-github-app.ts";
import { storedPrivateKey } from "./stored-key.ts";

const PEM = GITHUB_APP.privateKey;
const KEY = createPrivateKey(PEM);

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
  ["in PKCS #8", KEY.export({ type: "pkcs8", format: "pem" }).toString()],
])("a key that an earlier release stored %s is read", (_, text) => {
  expect(storedPrivateKey(text).equals(KEY)).toBe(true);
});
