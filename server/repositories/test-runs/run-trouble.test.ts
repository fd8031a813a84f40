import { expect, test } from "vitest";
import { fakeDiskSpace } from "../../test/fixtures/disk-space.ts";
import { reportsUnreachable, unlessDiskFull } from "./run-trouble.ts";

const REPORT = "cp: error writing 'a': No space left on device";

test.each([
  ["failed", "", 0, "disk_full"],
  ["timed_out", "", 0, "disk_full"],
  ["failed", REPORT, 0.5, "disk_full"],
  ["passed", REPORT, 0.5, "disk_full"],
  ["passed", "", 0, undefined],
  ["failed", "", 0.5, undefined],
  ["failed", REPORT, 50, undefined],
] as const)("a run that has %s with the output %j and %d free GiB has the cause %s", async (status, output, freeGiB, cause) => {
  fakeDiskSpace()(freeGiB);
  const result = await unlessDiskFull(".", { status, output });
  expect([result.status, result.cause]).toEqual([cause === undefined ? status : "error", cause]);
});

test.each([
  ["npm error code ECONNREFUSED", true],
  ["npm error 503 Service Unavailable - GET https://registry.example.com/left-pad", true],
  ["Failed to establish a new connection: [Errno -3] Temporary failure in name resolution", true],
  ['go: example.com/a@v1.0.0: Get "https://proxy.example.com": dial tcp: lookup proxy.example.com: no such host', true],
  ["[7] Could not connect to server (Failed to connect to index.example.com port 443)", true],
  ["go: example.com/a@v1.0.0: reading https://proxy.example.com/a.mod: 429 Too Many Requests", true],
  ["go: example.com/a@v1.0.0: reading https://proxy.example.com/a.mod: 500 Internal Server Error", true],
  ["curl: (22) The requested URL returned error: 503", true],
  ["curl: (22) The requested URL returned error: 404", false],
  ["npm error 404 Not Found - GET https://registry.example.com/no-such-package", false],
  ["`npm ci` can only install packages when your package.json and package-lock.json are in sync", false],
])("the output %j shows an unreachable server: %s", (output, expected) => {
  expect(reportsUnreachable(output)).toBe(expected);
});
