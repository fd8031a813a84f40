import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { GatewayServer } from "./target/gateway-server.ts";
import { OWN_GATEWAY } from "./target/own-servers.ts";

function suite(...args: string[]): Promise<{ status: unknown; stdout: string; stderr: string }> {
  const env = { ...process.env, PASSED: "yes", WITHHELD: "secret" };
  return new Promise((resolve) => {
    execFile(process.execPath, [join(import.meta.dirname, "main.ts"), ...args], { env }, (error, stdout, stderr) =>
      resolve({ status: error?.code ?? 0, stdout, stderr }),
    );
  });
}

const newFile = () => join(mkdtempSync(join(tmpdir(), "expected-")), "expected.json");
const node = (script: string) => `"${process.execPath}" -e "${script}" --`;
const WRONG_SERVER = node(`const server = http.createServer((_, response) => response.writeHead(404).end());
  server.listen(0, process.env.HOST, () => console.log('http://127.0.0.1:' + server.address().port))`);

test("a written list covers its skips and no others, and JUnit has its progress on standard error", async () => {
  const gateway = await GatewayServer.start(OWN_GATEWAY, { DEV_MODE: "true" });
  onTestFinished(() => gateway.end());
  const file = newFile();
  const args = ["--url", gateway.process.url, "--expected", file, "--only", "gateway/log/kill"];
  expect(await suite(...args, "--write-expected")).toMatchObject({ status: 3 });
  expect(await suite(...args, "--report", "junit")).toEqual({
    status: 0,
    stdout: expect.stringMatching(/^<\?xml.*<skipped .*<\/testsuites>\n$/s),
    stderr: expect.stringMatching(/\[1\/1\] - gateway\/log\/kill.*0 failed/s),
  });
  const further = "gateway/negatives/ws";
  expect(await suite(...args, "--only", further)).toMatchObject({ status: 3, stderr: `Skipped, but not listed in ${file}: ${further}\n` });
});

test("the run that lists a violation warns of it and fails, and a list that cannot be written is an error", async () => {
  const args = ["--start", WRONG_SERVER, "--only", "gateway/connection/ping", "--write-expected", "--expected"];
  const warning = expect.stringContaining("now accepts that gateway/connection/ping violates WS-");
  expect(await suite(...args, newFile())).toMatchObject({ status: 1, stderr: warning });
  expect(await suite(...args, join(newFile(), "below"))).toMatchObject({ status: 2, stderr: expect.stringMatching(/^Cannot write/) });
});

test.each(["--start", "--start-concordance"])("%s passes the named variables, and reports a failed start once", async (option) => {
  const server = node("const { GIVEN, PASSED, WITHHELD } = process.env; console.error(GIVEN, PASSED, WITHHELD); process.exitCode = 7");
  expect(await suite(option, server, "--env", "GIVEN=a=b", "--env", "PASSED")).toEqual({
    status: 2,
    stdout: "",
    stderr: expect.stringMatching(/^Cannot start the server: .* ended with 7:\na=b yes undefined\s+$/),
  });
});

test("a run whose reader has closed the pipe does not pass", async () => {
  const args = ["--start", WRONG_SERVER, "--only", "gateway/connection"];
  const child = spawn(process.execPath, [join(import.meta.dirname, "main.ts"), ...args], { stdio: ["ignore", "pipe", "inherit"] });
  child.stdout.destroy();
  expect(await once(child, "exit")).toEqual([141, null]);
});

test("a pattern that matches no check is rejected, also beside one that does", async () => {
  const result = await suite("--start", WRONG_SERVER, "--only", "gateway/connection/ping", "--only", "gateway/conection");
  expect(result).toMatchObject({ status: 2, stderr: expect.stringContaining("No check matches --only gateway/conection.") });
});

test("--list rejects a check that does not exist, and names the present one", async () => {
  const result = await suite("--list", "--only", "gateway-v1/turns/echo");
  expect(result).toMatchObject({ status: 2, stdout: "", stderr: expect.stringContaining("\n  gateway/turns/echo\n") });
});

test("a list with a check that does not exist is rejected, until --write-expected replaces that entry", async () => {
  const file = newFile();
  const kept = { check: "gateway/log/kill", rule: "skipped", reason: "No restarts." };
  const text = JSON.stringify([kept, { check: "gateway-v1/connection/ping", rule: "WS-PING-1", reason: "Not built yet." }]);
  writeFileSync(file, text);
  const args = ["--start", WRONG_SERVER, "--only", "gateway/connection/ping", "--expected", file];
  const error = /\n {2}gateway\/connection\/ping\n.*do not exist: gateway-v1\/connection\/ping\.\n.*--write-expected/s;
  expect(await suite(...args)).toEqual({ status: 2, stdout: "", stderr: expect.stringMatching(error) });
  expect(readFileSync(file, "utf8")).toBe(text);
  const removal = "Removed gateway-v1/connection/ping, which does not exist (WS-PING-1: Not built yet.)";
  expect(await suite(...args, "--write-expected")).toMatchObject({ status: 1, stderr: expect.stringContaining(removal) });
  expect(JSON.parse(readFileSync(file, "utf8"))).toMatchObject([kept, { check: "gateway/connection/ping" }]);
  expect(await suite(...args)).toMatchObject({ status: 0 });
});
