import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { AgentCatalogue } from "../../agents/catalogue.ts";
import { startedWith } from "../../agents/process/testing/processes.ts";
import { detachedSleep, SHELL_AGENT } from "../../agents/sandbox/testing/shell-agent-entry.ts";
import { TestTerminal } from "../../sessions/processes/testing/test-terminal.ts";
import { GatewayProcess } from "../fixtures/gateway-process.ts";
import { temporaryFolder } from "../fixtures/temporary-folder.ts";
import { TestClient } from "../fixtures/test-client.ts";
import { startTestGateway } from "../fixtures/test-gateway.ts";

const SERVE = `${process.execPath} -e 'net.createServer((c) => c.end("served")).listen(4321, () => console.log("up" + 1))' &`;
const CALL = `${process.execPath} -e 'net.connect(4321).on("error", (e) => console.log(e.code)).pipe(process.stdout)'`;

test("agents come and go in the sandbox of a terminal, also after a restart, and no other session sees it", async () => {
  const file = join(await temporaryFolder(), "agents.json");
  const env = { OPENAI_API_KEY: "made-up-model-key", DEPLOY_TOKEN: "made-up-token", LOADS_SESSION: "1" };
  await writeFile(file, JSON.stringify({ shell: { ...SHELL_AGENT, env, idleMs: 1000, backgroundMs: 1000 } }));
  const gateway = await GatewayProcess.start({ dataDir: await temporaryFolder(), env: { AGENTS_FILE: file, SANDBOX: "required" } });
  const first = await TestClient.connect(gateway.url);
  const [sessionId, otherId] = [await first.createSession("shell"), await first.createSession("shell")];
  await Promise.all([first.join(sessionId), first.join(otherId)]);
  const [ofAgent, ofTerminal] = [detachedSleep(), detachedSleep()];
  const waiting = first.runTurn(
    sessionId,
    `setsid sleep ${ofAgent.mark} >/dev/null 2>&1 & until test -s /tmp/note; do sleep 0.05; done; cat /tmp/note`,
  );
  await expect.poll(() => startedWith(ofAgent.mark)).not.toEqual([]);
  const shell = await TestTerminal.open(gateway.url, first, sessionId);
  await shell.run("echo shared > /tmp/note");
  expect(await waiting).toMatchObject({ finalText: "shared\n" });
  expect(await shell.run("env")).not.toMatch(/made-up|placeholder/);
  await shell.run(`${ofTerminal.command} ${SERVE} true`);
  await expect.poll(() => shell.text).toContain("up1");

  const other = await TestTerminal.open(gateway.url, first, otherId);
  expect(await other.run(CALL)).toBe("ECONNREFUSED");
  expect(await other.run("ls /dev/pts | xargs; ls -l /proc/$$/fd | grep -c ptmx")).toBe("0 ptmx\n0");

  await first.next("session_state", (event) => event.sessionId === sessionId && event.status === "inactive");
  expect([startedWith(ofAgent.mark).length, startedWith(ofTerminal.mark).length]).toEqual([0, 1]);

  await gateway.replace();
  const second = await TestClient.connect(gateway.url);
  await second.join(sessionId);
  const turn = await second.runTurn(sessionId, `${CALL}; echo " $OPENAI_API_KEY"`);
  expect(turn).toMatchObject({ finalText: expect.stringMatching(/^served placeholder-/) });

  await fetch(`${gateway.url}/api/v1/sessions/${sessionId}/processes/${shell.target.processId}`, { method: "DELETE" });
  await expect.poll(() => startedWith(ofTerminal.mark)).toEqual([]);
  expect(await second.runTurn(sessionId, CALL)).toMatchObject({ finalText: "ECONNREFUSED\n" });
  await gateway.end("SIGTERM");
});

test("a process shows each rejected host once without any turn, also after its exit and a restart, and a running turn shows it too", async () => {
  const file = join(await temporaryFolder(), "agents.json");
  await writeFile(file, JSON.stringify({ shell: SHELL_AGENT }));
  const env = { AGENTS_FILE: file, SANDBOX: "required", SANDBOX_HOSTS: "none" };
  const gateway = await GatewayProcess.start({ dataDir: await temporaryFolder(), env });
  const client = await TestClient.connect(gateway.url);
  const sessionId = await client.createSession("shell");
  await client.join(sessionId);
  const url = `${gateway.url}/api/v1/sessions/${sessionId}/processes`;
  const start = (command: string) =>
    fetch(url, { method: "POST", headers: { "content-type": "application/json" }, body: JSON.stringify({ command }) });
  const ask = (name: string) => `git ls-remote https://${name}.invalid/a`;

  await start([..."aabcdefg"].map(ask).join("; "));
  const { processes } = await client.next("processes.updated", (event) => event.processes[0]?.exitCode !== undefined);
  expect(processes[0]?.notices?.map(({ host }) => host)).toEqual([...[..."abcde"].map((name) => `${name}.invalid:443`), undefined]);
  expect(processes[0]?.notices?.[0]).toMatchObject({ code: "HOST_NOT_PERMITTED", description: expect.stringContaining("=a.invalid") });

  const turn = client.runTurn(sessionId, "touch begun; until test -e asked; do sleep 0.05; done");
  await start(`until test -e begun; do sleep 0.05; done; ${ask("h")}; touch asked; sleep 600`);
  expect(await client.next("agent.notice")).toMatchObject({ host: "h.invalid:443" });
  await turn;

  await gateway.replace();
  expect(await (await fetch(url)).json()).toMatchObject({ items: [processes[0], { notices: [{ host: "h.invalid:443" }] }] });
  await gateway.end("SIGTERM");
});

test("without a viewer, a shell at its prompt closes, and one with a silent, detached job stays", async () => {
  let skipped = 0;
  const catalogue = new AgentCatalogue({ shell: SHELL_AGENT });
  const gateway = await startTestGateway({ catalogue, env: { SANDBOX: "required" }, now: () => Date.now() + skipped });
  const client = await gateway.connect();
  const job = detachedSleep();
  const open = async (line: string) => {
    const sessionId = await client.createSession("shell");
    await client.join(sessionId);
    const path = `/api/v1/sessions/${sessionId}/processes`;
    const { id: processId } = (await (await gateway.request("POST", path, { body: {} })).json()) as { id: string };
    await (await new TestTerminal(client, { sessionId, processId }).attach()).run(line);
    return async () => ((await (await gateway.request("GET", path)).json()) as { items: unknown[] }).items.length;
  };
  const [working, idle] = [await open(`${job.command} true`), await open("true")];
  client.close();
  const afterIdleTime = () => {
    skipped += LIMITS.processIdle;
    return idle();
  };
  await expect.poll(afterIdleTime, { timeout: 20_000 }).toBe(0);
  expect([await working(), startedWith(job.mark).length]).toEqual([1, 1]);
});
