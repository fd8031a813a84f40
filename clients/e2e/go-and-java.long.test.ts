import { spawn } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { afterAll, beforeAll, expect, onTestFinished } from "vitest";
import { DriverPool } from "../../conformance/clients/driver-pool.ts";
import { judge } from "../../conformance/clients/judge.ts";
import { readScenarios } from "../../conformance/clients/scenario.ts";
import { readFailures } from "../../conformance/clients/transport/failure-table.ts";
import type { ActivityPage, EventPage, Session, SessionPage } from "../../generated/gateway/types.ts";
import { ROOT } from "../../scripts/build/bundles.ts";
import { goProgram } from "../../scripts/generate/emit/go/sample.ts";
import { javaProgram } from "../../scripts/generate/emit/java/sample.ts";
import { has, testWith } from "../../scripts/test/needs.ts";
import { useSample } from "../../scripts/test/sample.ts";
import { testAgentEntry } from "../../server/agents/acp/testing/start-test-agent.ts";
import { GatewayProcess } from "../../server/test/fixtures/gateway-process.ts";
import { AUTHOR, expectTasksToLand } from "../testing/landed-task.ts";
import { type Build, buildGo, buildJava, GO, JAVA, outputOf } from "../testing/toolchains.ts";

/* One file for both SDKs, so that each is compiled once and they share a gateway and its restart. */

const test = testWith("Go", "Java");
const sample = useSample();
const LANGUAGES = ["go", "java"] as const;
const TIMEOUT_MS = 120_000;

let folder: string;
let gateway: GatewayProcess;
let sdks: Record<(typeof LANGUAGES)[number], Build & { readonly drivers: DriverPool }>;

beforeAll(async () => {
  if (!has("Go") || !has("Java")) return;
  folder = mkdtempSync(join(tmpdir(), "diminuendo-sdks-"));
  const AGENTS_FILE = join(folder, "agents.json");
  writeFileSync(AGENTS_FILE, JSON.stringify({ test: testAgentEntry(), author: AUTHOR }));
  gateway = await GatewayProcess.startWithoutEnd({ dataDir: join(folder, "data"), env: { AGENTS_FILE, LOG_LEVEL: "warn" } });
  const check = "func check(err error) { if err != nil { log.Fatal(err) } }";
  const [go, java] = await Promise.all([
    buildGo(
      join(folder, "go"),
      programsOf("Go", (statements) => goProgram(statements, gateway.url) + check),
    ),
    buildJava(
      join(folder, "java"),
      programsOf("Java", (statements) => javaProgram(statements, gateway.url)),
    ),
  ]);
  const withDrivers = (build: Build) => ({ ...build, drivers: new DriverPool(build.driver, TIMEOUT_MS) });
  sdks = { go: withDrivers(go), java: withDrivers(java) };
});

afterAll(async () => {
  await Promise.all([gateway?.kill(), sdks?.go.drivers.close(), sdks?.java.drivers.close()]);
  if (folder !== undefined) rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
});

/** Returns the programs of the manual. The samples of endpoints become functions in one of them, and are only compiled. */
function programsOf(language: "Go" | "Java", around: (statements: string) => string): Record<string, string> {
  const read = (path: string) => readFileSync(join(ROOT, path), "utf8").replaceAll("http://127.0.0.1:8080", gateway.url);
  const blocks = (path: string) => read(path).match(new RegExp(`(?<=\`\`\`${language}\n).*?(?=\`\`\`)`, "gis")) ?? [];
  const [turn = "", calls = "", landing = ""] = blocks(`clients/${language.toLowerCase()}/README.md`);
  const [opening = ""] = blocks("generated/reference/index.md");
  const samples: string[] = [];
  JSON.parse(read("generated/openapi/gateway.json"), (_, value) => {
    if (value?.lang === language) samples.push(/"API_KEY".*?\n(.*?)^(?: {2}\}\n)?\}$/ms.exec(value.source)?.[1] ?? value.source);
    return value;
  });
  expect(samples.length).toBeGreaterThan(300);
  // Small functions compile faster than a large one.
  const functions = sample
    .oneIn(10, samples)
    .map((code) => (language === "Go" ? `_ = func() {\n${code}}` : `{ AutoCloseable sample = () -> {\n${code}}; }`));
  const all = [calls, ...functions].map((code) => `{\n${code}\n}`).join("\n");
  return { turn, opening, calls: around(all), landing: around(landing) };
}

async function api<Result>(path: string, body?: object): Promise<Result> {
  const init = body && { method: "POST", headers: { "content-type": "application/json" }, body: JSON.stringify(body) };
  const response = await fetch(`${gateway.url}/api/v1/${path}`, init);
  expect(response.ok).toBe(true);
  return (await response.json()) as Result;
}

test("gofmt and Checkstyle find nothing", async () => {
  expect(await outputOf(GO, ["gofmt", "-l", "."])).toBe("");
  await outputOf(JAVA, ["checkstyle", "-c", "checkstyle.xml", "src/main", "src/test", "jackson3"]);
});

test.each(LANGUAGES)("%s: the unit tests pass", async (language) => {
  expect(await outputOf(join(ROOT, "clients", language), sdks[language].unitTests)).toMatch(/^ok\b/im);
});

test.each(LANGUAGES)("%s: the calls of the README and the opening of the reference run as printed", async (language) => {
  expect(await outputOf(folder, sdks[language].program("calls"))).toMatch(/^My notes\n.*Renamed\n/s);
  expect(await outputOf(folder, sdks[language].program("opening"))).toMatch(/Hello again\s*$/);
});

test("the programs of the READMEs land a task across kill -9", () =>
  expectTasksToLand(
    gateway,
    LANGUAGES.map((language) => (args) => outputOf(folder, [...sdks[language].program("landing"), ...args])),
  ));

test("both pass the table of transport failures and the scenarios of server-sent events", async () => {
  const port = Number(new URL(gateway.url).port);
  const session = async () => ({ port, sessionId: (await api<Session>("sessions", { agentType: "echo" })).id });
  const playAll = async ({ drivers }: (typeof sdks)["go"]) => {
    const results = [];
    for (const scenario of [...readFailures([]), ...readScenarios(["journal-*", "sse-*", "gap"])]) {
      results.push(await judge(scenario, { session }, drivers));
    }
    return results;
  };
  for (const results of await Promise.all(Object.values(sdks).map(playAll))) {
    expect.soft(results.filter(({ ok }) => !ok)).toEqual([]);
    // Only what needs a WebSocket is skipped.
    expect(results.filter(({ skipped }) => skipped).map(({ name }) => name)).toEqual(["transport-token-hangs-once", "gap"]);
    expect(new Set(results.flatMap(({ lacks = [] }) => lacks))).toEqual(new Set(["connect", "message", "config", "join"]));
  }
});

test("the programs of the READMEs follow a turn with an approval across kill -9 without a gap, and Turns.Run waits", async () => {
  const programs = LANGUAGES.map((language) => {
    const [command, ...args] = sdks[language].program("turn");
    const child = spawn(command, [...args, "test", `permission ${language}`], { stdio: ["pipe", "pipe", "inherit"] });
    onTestFinished(() => void child.kill("SIGKILL"));
    const lines: string[] = [];
    createInterface({ input: child.stdout }).on("line", (line) => lines.push(line));
    return { language, child, lines, exit: new Promise((resolve) => child.once("close", resolve)) };
  });
  const calls = LANGUAGES.map((language) =>
    sdks[language].drivers.use(async (driver) => {
      driver.send("open", { url: gateway.url, options: { minDelayMs: 200, maxDelayMs: 1000 } });
      const call = driver.send("turns_run", { request: { agentType: "test", text: "permission call", permissions: "ask" } });
      expect(await driver.outcomeOf(call, "the call")).toMatchObject({ result: { text: expect.stringContaining("yes") } });
      return driver.finish();
    }),
  );
  for (const { lines } of programs) await expect.poll(() => lines).toContain("Delete everything? [y/N]");
  await expect.poll(async () => (await api<ActivityPage>("activity?waiting=true")).items, { interval: 250 }).toHaveLength(4);

  await gateway.kill();
  for (const { child } of programs) child.stdin.end("y\n");
  await gateway.restart();

  expect(await Promise.all(programs.map(({ exit }) => exit))).toEqual([0, 0]);
  const sessions = (await api<SessionPage>("sessions")).items.filter(({ agentType }) => agentType === "test");
  expect(sessions).toHaveLength(4);
  for (const { id } of sessions) {
    const events = (await api<EventPage>(`sessions/${id}/events`)).items.filter((event) => "turnId" in event);
    const prompt = events.find((event) => event.type === "turn_started")?.text;
    const lines = programs.find(({ language }) => prompt === `permission ${language}`)?.lines;
    if (lines === undefined) {
      const requestId = events.find((event) => event.type === "permission_requested")?.requestId;
      await api(`sessions/${id}/answers`, { requestId, optionId: "yes" });
      continue;
    }
    const turn = events.slice(0, events.findIndex(({ type }) => type === "turn_complete") + 1);
    expect(lines.filter((line) => /^\d/.test(line))).toEqual(turn.map(({ seq, type }) => `${seq} ${type}`));
    expect(lines.at(-1)).toContain('"optionId":"yes"');
  }
  expect(await Promise.all(calls)).toEqual([null, null]);
});
