import { expect, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { testWith } from "../../../scripts/test/needs.ts";
import { ScriptedAgents } from "../../agents/testing/scripted-agents.ts";
import { untilAll } from "../../cluster/testing/process-states.ts";
import { GatewayProcess } from "../../test/fixtures/gateway-process.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { TestClient } from "../../test/fixtures/test-client.ts";
import { startTestGateway } from "../../test/fixtures/test-gateway.ts";
import { TestTerminal } from "./testing/test-terminal.ts";

test("a terminal works like one, outlives its gateway, and ends with a rewind", async () => {
  const gateway = await GatewayProcess.start({ dataDir: await temporaryFolder(), env: { SANDBOX: "off", OWN_SECRET: "of-the-gateway" } });
  const first = await TestClient.connect(gateway.url);
  const sessionId = await first.createSession();
  await first.join(sessionId);
  const { turnId } = await first.runTurn(sessionId, "Hello");
  const other = await TestTerminal.open(gateway.url, first, sessionId, { command: "seq 20000; exit 3" });
  const shell = await TestTerminal.open(gateway.url, first, sessionId);
  expect(await shell.run("env")).not.toContain("of-the-gateway");
  expect(await shell.run("ls -l /proc/$$/fd")).not.toMatch(/ptmx|socket/);
  await first.request({ type: "resize_process", ...shell.target, columns: 111, rows: 33 }, "ack");
  expect(await shell.run("stty size")).toBe("33 111");

  // More keys than other messages may be sent.
  await Promise.all([..."#".repeat(2 * LIMITS.messagesPerWindow), "\r"].map((key) => shell.type(key)));
  await shell.type("yes\r");
  await expect.poll(() => shell.text.length).toBeGreaterThan(200_000);
  await shell.type("\x03");
  await expect.poll(() => shell.text.slice(-20)).toMatch(/[$#] $/);

  // The terminal holds 4 KiB, and the program reads only later.
  await shell.type("stty raw -echo; echo RE''ADY; sleep 0.1; head -c 60000 | wc -c; stty sane; echo DO''NE\r");
  await expect.poll(() => shell.text).toContain("READY");
  await shell.type("é".repeat(30_000));
  await expect.poll(() => shell.text.slice(-40)).toMatch(/60000\s+DONE/);
  const pid = Number(await shell.run("printf '\\033[?1006h'; echo $$").then((text) => text.replace(/^.*h/, "")));
  await first.next("processes.updated", ({ processes }) => processes[0]?.exitCode === 3);
  expect(other.text).toContain("19999\r\n20000");

  await gateway.kill();
  await gateway.restart();
  const second = await TestClient.connect(gateway.url);
  expect(await second.refusal({ type: "attach_process", ...shell.target })).toBe("INVALID_STATE");
  await second.join(sessionId, { afterSeq: 0 });
  expect(JSON.stringify(second.eventsOf(sessionId))).not.toContain("process");
  const again = await new TestTerminal(second, shell.target).attach();
  for (const text of ["DONE", "\x1b[?1006h"]) expect(again.text).toContain(text);
  expect(await again.run("echo $$")).toBe(String(pid));
  expect((await new TestTerminal(second, other.target).attach()).text).toContain("19999\r\n20000");
  expect(await second.refusal({ type: "write_process", ...other.target, data: "a" })).toBe("INVALID_STATE");

  await second.request({ type: "rewind_session", sessionId, turnId }, "ack");
  await second.next("processes.updated", ({ processes }) => processes.length === 0);
  await untilAll([pid], "ended");
  await gateway.end("SIGTERM");
});

test("a terminal needs the permission at all times, and ends with it, with the session and when nobody uses it", async () => {
  let skipped = 0;
  const gateway = await startTestGateway({ withTokens: true, catalogue: new ScriptedAgents().catalogue, now: () => Date.now() + skipped });
  const token = "acme~ada";
  const ada = await gateway.connect(token);
  await ada.request({ type: "manage_members", action: "add", userId: "bob", role: "member" }, "member_list");
  const bob = await gateway.connect("acme~bob");
  const [shared, unused] = [await ada.createSession("scripted"), await ada.createSession("scripted")];
  const working = await ada.createSession("scripted");
  const start = (sessionId: string, body = {}) => gateway.request("POST", `/api/v1/sessions/${sessionId}/processes`, { token, body });
  const untilLeft = (sessionId: string, count: number) =>
    ada.next("processes.updated", (event) => event.sessionId === sessionId && event.processes.length === count);
  expect((await start(await ada.createSession("echo"))).status).toBe(403);
  await Promise.all([ada.join(shared), ada.join(unused), bob.join(shared)]);
  await start(unused);
  await start(working, { command: "cat" });
  await TestTerminal.open(gateway.url, bob, shared, { token: "acme~bob" });
  await untilLeft(shared, 1);
  const own = await TestTerminal.open(gateway.url, ada, shared, { token });
  const watched = await new TestTerminal(bob, own.target).attach();

  await ada.request({ type: "manage_members", action: "set_role", userId: "bob", role: "viewer" }, "member_list");
  await own.run("echo private");
  expect(await bob.refusal({ type: "write_process", ...own.target, data: "a" })).toBe("FORBIDDEN");
  expect(watched.text).not.toContain("private");
  expect(await untilLeft(shared, 1)).toMatchObject({ processes: [{ createdBy: "ada" }] });

  skipped = LIMITS.processIdle;
  await untilLeft(unused, 0);
  const left = await gateway.request("GET", `/api/v1/sessions/${working}/processes`, { token });
  expect(await left.json()).toMatchObject({ items: [{ command: "cat" }] });
  const pid = Number(await own.run("trap '' HUP; echo $$"));
  await ada.request({ type: "archive_session", sessionId: shared }, "session_archived");
  await untilAll([pid], "ended");
  expect(await (await start(shared)).json()).toMatchObject({ code: "SESSION_ARCHIVED" });
});

test("the terminals of somebody who cannot see a session any longer end", async () => {
  const gateway = await startTestGateway({ withTokens: true, catalogue: new ScriptedAgents().catalogue });
  const token = "acme~ada";
  const ada = await gateway.connect(token);
  const bob = await gateway.connect("acme~bob");
  const sessionId = await ada.createSession("scripted");
  await Promise.all([ada.join(sessionId), bob.join(sessionId)]);
  await TestTerminal.open(gateway.url, bob, sessionId, { token: "acme~bob" });
  await TestTerminal.open(gateway.url, ada, sessionId, { token });
  await gateway.request("PATCH", `/api/v1/sessions/${sessionId}`, { token, body: { visibility: "private" } });
  const listed = async () => (await gateway.request("GET", `/api/v1/sessions/${sessionId}/processes`, { token })).json();
  await expect.poll(listed).toMatchObject({ items: [{ createdBy: "ada" }] });
});

testWith("setsid")("a detached program ends with its terminal, and with no other", async () => {
  const gateway = await startTestGateway();
  const client = await gateway.connect();
  const sessionId = await client.createSession();
  await client.join(sessionId);
  const detach = async () => {
    const terminal = await TestTerminal.open(gateway.url, client, sessionId);
    return { terminal, pid: Number(await terminal.run("setsid -f sh -c 'echo $$; exec sleep 600 >&- 2>&-' | cat")) };
  };
  const [closed, exited, kept] = [await detach(), await detach(), await detach()];
  await gateway.request("DELETE", `/api/v1/sessions/${sessionId}/processes/${closed.terminal.target.processId}`);
  await exited.terminal.type("exit\r");
  await untilAll([closed.pid, exited.pid], "ended");
  expect(process.kill(kept.pid, 0)).toBe(true);
});

test("without a sandbox, the list names the sessions that have taken ports, to those who can see them", async () => {
  const gateway = await startTestGateway({ withTokens: true, catalogue: new ScriptedAgents().catalogue });
  const ada = await gateway.connect("acme~ada");
  await ada.request({ type: "manage_members", action: "add", userId: "bob", role: "member" }, "member_list");
  const start = async (token: string, command: string, visibility = "tenant") => {
    const client = await gateway.connect(token);
    const created = await gateway.request("POST", "/api/v1/sessions", { token, body: { agentType: "scripted", visibility } });
    const { id: sessionId } = (await created.json()) as { id: string };
    const path = `/api/v1/sessions/${sessionId}/processes`;
    await client.join(sessionId);
    await gateway.request("POST", path, { token, body: { command } });
    return { sessionId, client, list: async () => (await gateway.request("GET", path, { token })).json() };
  };
  const serve = `${process.execPath} -e 'net.createServer().listen(0, "127.0.0.1")'`;
  const servers = [await start("acme~ada", serve), await start("acme~ada", serve, "private"), await start("globex~eve", serve)];
  const [shared] = await Promise.all(servers.map(({ client }) => client.next("ports.updated")));
  const failed = await start("acme~bob", "exit 1");
  expect(await failed.list()).toMatchObject({ takenPorts: [{ port: shared?.ports[0], sessionId: shared?.sessionId }] });
});
