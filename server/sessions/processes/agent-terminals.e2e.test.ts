import { execFileSync } from "node:child_process";
import { existsSync, globSync } from "node:fs";
import { readFile, realpath, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { GatewayProcess } from "../../test/fixtures/gateway-process.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { TestClient } from "../../test/fixtures/test-client.ts";
import { terminalAgentEntry } from "./testing/terminal-agent.ts";
import { TestTerminal } from "./testing/test-terminal.ts";

test("a session is locked while its agent is in a terminal, and gets its turns once, also across restarts", async () => {
  const [home, location, dataDir] = [await temporaryFolder(), await temporaryFolder(), await temporaryFolder()];
  const agents = join(home, "agents.json");
  await writeFile(agents, JSON.stringify({ own: await terminalAgentEntry(home) }));
  execFileSync("sh", ["-ec", "git init -qb main; touch a; git add a; git -c user.name=T -c user.email=t@example.com commit -qm A"], {
    cwd: location,
  });
  const gateway = await GatewayProcess.start({ dataDir, env: { SANDBOX: "off", HOME: home, AGENTS_FILE: agents } });
  const post = async (path: string, body: object) => {
    const request = { method: "POST", headers: { "content-type": "application/json" }, body: JSON.stringify(body) };
    return (await (await fetch(`${gateway.url}/api/v1/${path}`, request)).json()) as { id: string };
  };
  const get = async (path: string) => (await fetch(`${gateway.url}/api/v1/${path}`)).json();
  let client = await TestClient.connect(gateway.url);
  const sessionId = await client.createSession("own", {
    source: { repositoryId: (await post("repositories", { kind: "folder", location })).id },
  });
  const folder = join(dataDir, "sessions", sessionId);
  /** Returns the list of sessions from before any request has named one. */
  const restart = async (signal: "SIGKILL" | "SIGTERM") => {
    await gateway.end(signal);
    await gateway.restart();
    const listed = await get("sessions");
    client = await TestClient.connect(gateway.url);
    await client.join(sessionId, { afterSeq: 0 });
    return listed;
  };
  const say = async (text: string) => {
    const opened = await post(`sessions/${sessionId}/processes`, { isAgent: true });
    expect(opened).toMatchObject({ command: "claude", isAgent: true });
    const terminal = await new TestTerminal(client, { sessionId, processId: opened.id }).attach();
    await terminal.type(`${text}\r`);
    await client.next("process.screen", () => terminal.text.includes(`wrote ${text}`));
    return terminal;
  };
  await client.join(sessionId);
  const first = await say("apple");
  await client.next("session_updated", ({ session }) => session.isInTerminal === true);
  expect(first.text).not.toContain("sk-made-up-key");

  expect(await restart("SIGKILL")).toMatchObject({ items: [{ isInTerminal: true }] });
  expect(await client.refusal({ type: "run_turn", sessionId, text: "Hello", whenBusy: "queue" })).toBe("INVALID_STATE");
  expect(await client.refusal({ type: "set_mode", sessionId, modeId: "plan" })).toBe("INVALID_STATE");
  expect(await client.refusal({ type: "archive_session", sessionId })).toBe("TURN_IN_PROGRESS");
  expect(await client.refusal({ type: "rewind_session", sessionId, turnId: sessionId })).toBe("TURN_IN_PROGRESS");
  expect(JSON.stringify(await post(`sessions/${sessionId}/stop`, {}))).toContain("open in a terminal");
  expect((await say("banana")).target).toEqual(first.target);
  // The user accepts the question whether they trust the folder.
  const trust = { projects: { [await realpath(join(folder, "workspace"))]: { hasTrustDialogAccepted: true } } };
  await writeFile(join(home, ".claude.json"), JSON.stringify(trust));
  const unfinished = await readFile(join(folder, "agent.json"));
  await fetch(`${gateway.url}/api/v1/sessions/${sessionId}/processes/${first.target.processId}`, { method: "DELETE" });
  // As if the gateway were killed before its last step.
  await writeFile(join(folder, "agent.json"), unfinished);
  await restart("SIGKILL");
  expect((await say("cherry")).text).toMatch(/^The agent has the earlier conversation.*banana/s);
  expect(JSON.parse(await readFile(join(home, ".claude.json"), "utf8"))).toMatchObject(trust);

  await restart("SIGTERM");
  const { turnId } = await client.next("turn_complete", ({ finalText }) => finalText === "cherry");
  const shown = client
    .eventsOf(sessionId)
    .flatMap((event) => (event.type === "turn_complete" ? event.finalText : event.type === "file_changed" ? `+${event.path}` : []));
  expect(shown).toEqual(["apple", "+apple", "+banana", "banana", "+cherry", "cherry"]);
  await client.runTurn(sessionId, "Hello");
  expect(client.eventsOf(sessionId)).toContainEqual(expect.objectContaining({ type: "context.restored", how: "retold", messages: 6 }));
  await client.request({ type: "rewind_session", sessionId, turnId }, "ack");
  expect(["banana", "cherry"].map((name) => existsSync(join(folder, "workspace", name)))).toEqual([true, false]);
  expect(await get(`sessions/${sessionId}`)).not.toHaveProperty("isInTerminal");

  // The turns from one terminal stay together.
  const [apple, banana] = client.eventsOf(sessionId).filter((event) => event.type === "turn_complete");
  const stateOf = async (id: string) => ({
    said: (await client.request({ type: "get_history", sessionId: id }, "history")).messages.length,
    files: ["apple", "banana", "cherry"].filter((name) => existsSync(join(dataDir, "sessions", id, "workspace", name))),
  });
  const fork = await post(`sessions/${sessionId}/fork`, { seq: apple?.seq });
  expect(await stateOf(fork.id)).toEqual({ said: 4, files: ["apple", "banana"] });
  expect(await get(`sessions/${sessionId}/rewind?turnId=${banana?.turnId}`)).toMatchObject({ earlierTerminalTurns: 1 });
  await client.request({ type: "rewind_session", sessionId, turnId: banana?.turnId ?? "" }, "ack");
  expect(await stateOf(sessionId)).toEqual({ said: 0, files: [] });

  // A log that cannot be read fails the visit, which still has its files.
  const { processId } = (await say("damson")).target;
  for (const log of globSync(`${home}/.claude/projects/p/*`)) await writeFile(log, `damaged\n${await readFile(log, "utf8")}`);
  await fetch(`${gateway.url}/api/v1/sessions/${sessionId}/processes/${processId}`, { method: "DELETE" });
  const failure = { turnId: processId, message: expect.stringContaining("could not be read") };
  expect(await get(`sessions/${sessionId}`)).toMatchObject({ failure });
  expect(await client.next("file_changed", ({ path }) => path === "damson")).toMatchObject({ turnId: processId });
  await gateway.end("SIGTERM");
});
