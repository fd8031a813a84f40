import { expect, test } from "vitest";
import type { AcpAgent } from "../../../../generated/gateway/types.ts";
import { ConfiguredSecrets } from "./configured-secrets.ts";

const PEM = "first line of it\nsecond line of it";
const ENTRY: AcpAgent = {
  runtime: "acp",
  command: "agent",
  args: ["--verbose", "--api-key", "open sesame", "--auth-token=swordfish"],
  env: { PIN: "ab", DEBUG: "true", PORT: "8080", PASSWORD: 'qu"ote/d', PEM },
  passEnv: ["MODEL_KEY", "MISSING"],
};
const secrets = new ConfiguredSecrets(ENTRY, { MODEL_KEY: "correct-horse-battery", HOME: "/home/ann" });

test.each([
  ["a variable that is handed on", "key correct-horse-battery refused", "key [redacted] refused"],
  ["a value as JSON", '{"password was":"qu\\"ote/d"}', '{"password was":"[redacted]"}'],
  ["a value in a URL", "GET /login?p=qu%22ote%2Fd", "GET /login?p=[redacted]"],
  ["one line of a value", "> second line of it", "> [redacted]"],
  ["arguments", "open sesame, swordfish", "[redacted], [redacted]"],
  ["the beginning of a value, where a line was cut", "key correct-hor", "key [redacted]"],
  ["what looks like a token", "Bearer abc123", "Bearer [redacted]"],
])("%s is taken out", (_, text, clean) => {
  expect(secrets.remove(text)).toBe(clean);
});

test("what is no secret stays, although it is configured", () => {
  const text = "about port 8080: true, --verbose, /home/ann";
  expect(secrets.remove(text)).toBe(text);
});
