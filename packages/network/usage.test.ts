import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";

const ROOT = join(import.meta.dirname, "../..");
const TESTS = /test\.ts$|\/testing\/|^server\/test\//;
/** Ways to open a connection that do not obey the proxy variables by themselves. */
const OPENERS = [
  /import (?!type)(\w+|\* as \w+|[^;]*\b(?<!type )(request|get|connect|createConnection)\b[^;]*) from "node:(https?|http2|net|tls)"/,
  /from "(undici|axios|got|node-fetch)"|globalThis\.fetch\(|createRemoteJWKSet\((?!.*customFetch)|\.sendNotification\(/,
  /new (WebSocket|EventSource|S3Client|OTLP\w+Exporter)\(/,
];
/** `fetch` as a value. It is the global one unless the file declares a variable or a parameter of that name. */
const USES_FETCH = /(?<![.#\w]|typeof |async )fetch(\(|[,;)]| \})/;
const DECLARES_FETCH = /const (fetch|\{[^}]*\bfetch\b[^}]*\}) =|\bfetch: (typeof|\w+Fetch)|\{[^{}]*\bfetch\b[^{}]*\}(: \w+)?\)(:| =>)/;
const COMMENTS_AND_STRINGS = /\/\*[\s\S]*?\*\/|\/\/.*|"(\\.|[^"\\\n])*"|`[^`]*`/g;
const SHARED = /\b(outgoingAgent|outgoingSocketOptions|socketOptions)\(/;
/** Files that reach only this machine or the cluster. */
const DIRECT = [
  /^server\/app\/handover\/holder\.ts$/,
  /^server\/app\/commands\/open\/gateway-requests\.ts$/,
  /^server\/features\/settings\/concordance-store\/own-concordance\.ts$/,
  /^server\/cluster\/(peers|relay|rooms)\//,
  /^server\/agents\/(process\/no-sandbox|sandbox\/runner\/runner-(client|connection))\.ts$/,
  /^server\/sessions\/hosting\/(host-link|port-tunnel)\.ts$/,
  /^server\/transports\/(previews\/forward|rest\/identity-routes)\.ts$/,
];

const opening = execFileSync("git", ["ls-files", "-co", "--exclude-standard", "server/*.ts", "clients/cli/*.ts"], {
  cwd: ROOT,
  encoding: "utf8",
})
  .split("\n")
  .filter((path) => path !== "" && !TESTS.test(path))
  .filter((path) => {
    const text = readFileSync(join(ROOT, path), "utf8");
    const code = text.replace(COMMENTS_AND_STRINGS, "");
    // The CLI replaces the global function.
    if (path.startsWith("server/") && USES_FETCH.test(code) && !DECLARES_FETCH.test(code)) return true;
    return OPENERS.some((opener) => opener.test(text)) && !SHARED.test(text);
  });

test("requests go through packages/network: see “Send a request” in docs/internals/contributing.md", () => {
  expect(opening.filter((path) => !DIRECT.some((direct) => direct.test(path)))).toEqual([]);
});

test("every exception is needed", () => {
  expect(DIRECT.filter((direct) => !opening.some((path) => direct.test(path)))).toEqual([]);
});
