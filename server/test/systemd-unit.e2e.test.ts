import { type ChildProcessByStdio, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { createInterface } from "node:readline";
import type { Readable } from "node:stream";
import { promisify } from "node:util";
import { expect, onTestFinished, test } from "vitest";
import { testWith } from "../../scripts/test/needs.ts";
import { testAgentEntry } from "../agents/acp/testing/start-test-agent.ts";
import { readProcess } from "../app/gateway-process.ts";
import { ROOT } from "./docs/page.ts";
import { temporaryFolder } from "./fixtures/temporary-folder.ts";
import { TestClient } from "./fixtures/test-client.ts";
import { TestIssuer } from "./fixtures/test-issuer.ts";

const run = promisify(execFile);
const UNIT = await readFile(join(ROOT, "deploy/diminuendo.service"), "utf8");

/** Returns the unit with the paths of this checkout and of a data folder. */
function installed(dataDir: string): string {
  return UNIT.replaceAll("/opt/diminuendo/", ROOT).replaceAll("/var/lib/diminuendo", dataDir);
}

/** Runs the commands of a unit as systemd does: without a shell, and with only the unit's environment. */
class Service {
  readonly #unit: string;
  readonly #env: Record<string, string>;
  #main: ChildProcessByStdio<null, Readable, null> | undefined;
  #lines: AsyncIterator<string> | undefined;

  /** @param environmentFile variables of the unit's `EnvironmentFile` */
  constructor(unit: string, environmentFile: Record<string, string>) {
    this.#unit = unit;
    this.#env = { ...Object.fromEntries(this.#words("Environment").map((pair) => pair.split(/=(.*)/))), ...environmentFile };
    onTestFinished(async () => void (await this.kill("SIGTERM")));
  }

  get mainPid(): number | undefined {
    return this.#main?.exitCode === null && this.#main.signalCode === null ? this.#main.pid : undefined;
  }

  start(): Promise<string> {
    const [command = "", ...args] = this.#words("ExecStart");
    this.#main = spawn(command, args, { ...this.#options, stdio: ["ignore", "pipe", "inherit"] });
    this.#lines = createInterface({ input: this.#main.stdout })[Symbol.asyncIterator]();
    return this.#nextAddress();
  }

  async reload(): Promise<string> {
    await this.execReload();
    return this.#nextAddress();
  }

  async execReload(): Promise<void> {
    const [command = "", ...args] = this.#words("ExecReload").map((word) => (word === "$MAINPID" ? String(this.mainPid) : word));
    await run(command, args, this.#options);
  }

  /** Closes the gateway's standard output, as a crash of journald does. */
  closeLog(): void {
    this.#main?.stdout.destroy();
  }

  /** Signals only the main process, as with `KillMode=process`. Returns its exit code. */
  async kill(signal: NodeJS.Signals): Promise<unknown> {
    if (this.#main === undefined || this.mainPid === undefined) return undefined;
    this.#main.kill(signal);
    return (await once(this.#main, "exit"))[0];
  }

  get #options(): { cwd: string; env: Record<string, string> } {
    return { cwd: this.#words("WorkingDirectory").join(" "), env: this.#env };
  }

  #words(key: string): string[] {
    return (
      this.#unit
        .match(new RegExp(`(?<=^${key}=).*`, "gm"))
        ?.join(" ")
        .split(" ") ?? expect.fail(`The unit has no ${key}.`)
    );
  }

  async #nextAddress(): Promise<string> {
    for (;;) {
      const line = await this.#lines?.next();
      if (line?.done !== false) expect.fail("The gateway has exited.");
      const address = /listens on (http:\/\/\S+)/.exec(line.value)?.[1];
      if (address !== undefined) return address;
    }
  }
}

test("the unit starts, reloads and stops the gateway, rejects a reload with an invalid file, and a turn survives the reload and a crash", async () => {
  expect(UNIT).toMatch(/^KillMode=process$/m);
  expect(UNIT).toMatch(/^RestartForceExitStatus=SIGHUP$/m);
  const folder = await temporaryFolder();
  const [dataDir, AGENTS_FILE] = [join(folder, "data"), join(folder, "agents.json")];
  await mkdir(dataDir);
  await writeFile(AGENTS_FILE, JSON.stringify({ test: testAgentEntry() }));
  const issuer = await TestIssuer.start("ES256");
  const token = await issuer.token({ aud: "diminuendo" });
  const service = new Service(installed(dataDir), {
    HOST: "127.0.0.1",
    PORT: "0",
    AUTH_URL: issuer.url,
    AUTH_AUDIENCE: "*",
    AGENTS_FILE,
    SANDBOX: "off",
  });

  const first = await TestClient.connect(await service.start(), token);
  const sessionId = await first.createSession("test");
  await first.join(sessionId);
  await first.request({ type: "run_turn", sessionId, text: "permission" }, "ack");
  const { requestId } = await first.next("permission_requested");
  const [pid, firstStart] = [service.mainPid, await readProcess(dataDir)];

  await writeFile(AGENTS_FILE, "{");
  await expect(service.reload()).rejects.toMatchObject({ code: 1, stderr: expect.stringMatching(/AGENTS_FILE.*keeps running/s) });
  expect(await first.ask({ type: "ping" })).toMatchObject({ type: "pong" });
  await writeFile(AGENTS_FILE, JSON.stringify({ test: testAgentEntry() }));

  const second = await TestClient.connect(await service.reload(), token);
  await first.closed;
  expect(service.mainPid).toBe(pid);
  // The record names the process that serves, and differs for each start.
  expect(await readProcess(dataDir)).toMatch(new RegExp(`^${pid} `));
  expect(await readProcess(dataDir)).not.toBe(firstStart);
  expect((await second.join(sessionId)).pendingRequests).toMatchObject([{ requestId }]);

  await service.kill("SIGKILL");
  await second.closed;
  const third = await TestClient.connect(await service.start(), token);
  await third.join(sessionId);
  await third.request({ type: "answer_question", sessionId, requestId, optionId: "yes" }, "ack");
  expect(await third.next("turn_complete")).toMatchObject({ finalText: '{"outcome":"selected","optionId":"yes"}' });

  service.closeLog();
  await service.execReload();
  await third.closed;
  expect(await service.kill("SIGTERM")).toBe(0);
});

testWith("systemd-analyze")("systemd accepts the unit without a warning", async () => {
  const folder = await temporaryFolder();
  const file = join(folder, "diminuendo.service");
  await writeFile(file, installed(folder));
  const { stdout, stderr } = await run("systemd-analyze", ["verify", file]);
  expect(stdout + stderr).not.toContain("diminuendo.service");
});
