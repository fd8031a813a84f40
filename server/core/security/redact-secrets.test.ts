import * as fc from "fast-check";
import { expect, test } from "vitest";
import { mayContainSecrets, redactSecrets } from "./redact-secrets.ts";

test("secrets are removed, while paths and stack traces stay, as they are needed in logs", () => {
  const text = "Error: no /etc/x for ghs_abcdefghij\n    at run (/srv/a.js:1:2)\npostgres://user:pw@host/db";
  expect(redactSecrets(text)).toBe("Error: no /etc/x for [redacted]\n    at run (/srv/a.js:1:2)\npostgres://[redacted]@host/db");
});

test("long texts are processed", () => {
  const text = "/srv/a.js ".repeat(5000);
  expect(redactSecrets(text)).toBe(text);
  expect(redactSecrets(`${text}token=abc`)).toBe(`${text}token=[redacted]`);
});

test("a text that is too long is truncated", () => {
  const text = "/srv/a.js ".repeat(7000);
  expect(redactSecrets(text)).toBe(`${text.slice(0, 64 * 1024)}…`);
});

const pieces = fc.constantFrom(
  ...["token", "PASSWORD", "api key", "authorization", "cookie", "Bearer", "basic", "dXNlcjpwYXNz", "sk-abcdefgh", "eyJhbGciOi"],
  ...["AIzaSyA123456", "AKIAIOSFODNN7EXAMPLE", "://", "@", ": ", "=", " ", "\n", '"', "\\", "-----BEGIN PRIVATE KEY-----", "a", "é"],
);

test("if mayContainSecrets is false, a text contains no secret, plain or escaped as JSON", async () => {
  await fc.assert(
    fc.property(fc.array(pieces, { maxLength: 6 }), (parts) => {
      const text = parts.join("");
      if (redactSecrets(text) === text) return;
      expect(mayContainSecrets(text)).toBe(true);
      expect(mayContainSecrets(JSON.stringify({ text }))).toBe(true);
    }),
    { numRuns: 10_000 },
  );
  expect(mayContainSecrets('{"level":"info","sessionId":"8c5f7a1e-24b1-4e0e-9f5e-0f6f1c1f6d9a","msg":"a turn ended"}')).toBe(false);
});

test("the name of a permission is no secret", () => {
  expect(redactSecrets("It lacks credential:manage. Not credential:manager")).toBe("It lacks credential:manage. Not credential:[redacted]");
});
