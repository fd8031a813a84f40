import { chmod, mkdir, readdir, readFile, readlink, stat, symlink } from "node:fs/promises";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import type { Automation, DurableEvent, Session } from "../../../generated/gateway/types.ts";
import type { TestGateway } from "../../test/fixtures/test-gateway.ts";
import { formOf, skillText } from "../skills/testing/skill-uploads.ts";
import { projects } from "./parts/projects.ts";
import { entriesOf, sha256 } from "./testing/archives.ts";
import { started, write } from "./testing/round-trips.ts";
import { countsOf, TransferClient } from "./testing/transfer-client.ts";

const BINARY = Buffer.from([0, 255, 1, 254]);

const workspaceOf = ({ dataDir }: TestGateway, sessionId: string, path = "") => join(dataDir, "sessions", sessionId, "workspace", path);

test("a tenant moves to another gateway with everything, where its export has the same hash", async () => {
  const { agents, gateway, ada, socket } = await started();
  await gateway.connect("acme~bob");
  const project = await ada.call("POST", "projects", { name: "Site", metadata: { a: 1 }, agentType: "echo" });
  const skill = await ada.call("POST", "skills", formOf({ "notes-main/SKILL.md": skillText("notes") }));
  await ada.call("POST", `skills/${skill.id}/enable`, { projectId: project.id });
  await ada.call("PATCH", "settings", { settings: { "journal.retentionDays": 90, theme: { dark: true } } });
  await ada.call("PUT", "roles/reviewer", { description: "Reads", permissions: ["session:read"] });
  await new TransferClient(gateway, "acme~bob").call("POST", "rooms", {
    id: "lobby",
    name: "Lobby",
    visibility: "private",
    events: [{ name: "message", history: { enabled: true, limit: 10 } }],
  });
  await new TransferClient(gateway, "acme~bob").call("POST", "rooms/lobby/events", { event: "message", data: { text: "Grüße" } });
  await ada.call("PUT", "credentials/MODEL_KEY", { value: "the-secret-value" });
  const triggers = [{ type: "schedule", cron: "0 3 1 1 *", timeZone: "UTC" }];
  await ada.call("POST", "automations", { name: "Yearly", projectId: project.id, prompt: "Report", triggers });
  const picture = Buffer.alloc(70_000, "p");
  const fileId = await ada.upload(picture, "note.txt");
  await ada.upload(picture, "same content.txt");

  const coding = await socket.createSession("scripted", {
    name: "Größe 🙂",
    projectId: project.id,
    metadata: { ticket: 7 },
    instructions: "Be brief.",
  });
  const file = (path: string) => workspaceOf(gateway, coding, path);
  await ada.call("POST", `skills/${skill.id}/disable`, { sessionId: coding });
  await write(file("before.txt"), "from the start");
  await socket.join(coding);
  for (const content of ["one", "two"]) {
    const { turnId = "" } = await socket.request({ type: "run_turn", sessionId: coding, text: content, attachments: [{ fileId }] }, "ack");
    const turn = await agents.next();
    await write(file("src/größe.sh"), content);
    await chmod(file("src/größe.sh"), 0o755);
    turn.output.text(`wrote ${content}`);
    turn.complete();
    await socket.turnEnd(turnId);
  }
  await write(file("data.bin"), BINARY);
  await chmod(file("data.bin"), 0o444);
  await write(file("zeros"), Buffer.alloc(3 * 1024 * 1024));
  await write(file(".git/.cache/uv"), "cached");
  await mkdir(file(".git/refs"), { recursive: true });
  await symlink(join(gateway.dataDir, "encryption-keys"), file("link"));
  await socket.createSession("echo");

  const first = await ada.export();
  const all = { sessions: "2 done", projects: "1 done", files: "2 done", skills: "1 done", settings: "4 done", roles: "1 done" };
  expect(countsOf(first)).toEqual({ ...all, rooms: "1 done", automations: "1 done" });
  expect(first.problems).toEqual([]);
  expect(first.file?.hash).toBe(sha256(first.archive));
  const entries = await entriesOf(first.archive);
  expect(Object.keys(entries).at(-1)).toBe("manifest.json");
  expect(Object.keys(entries).filter((name) => /\.cache|link/.test(name))).toEqual([]);
  expect(Object.values(entries).join()).not.toContain("the-secret-value");
  const listed = Object.entries(entries).map(([name, content]) => ({ name, size: content.length, hash: sha256(content) }));
  expect(JSON.parse(String(entries["manifest.json"])).entries).toMatchObject(listed.slice(0, -1));

  const there = await started();
  const tried = await there.ada.import(first.archive, { dryRun: true });
  expect(await there.ada.sessions()).toEqual([]);
  for (const path of ["projects", "files", "skills", "automations"]) expect(await there.ada.items(path)).toEqual([]);
  const imported = await there.ada.import(first.archive);
  expect(tried.report).toEqual({ ...imported.report, sessionIds: [] });
  expect(imported.problems).toEqual([]);
  expect(imported.report).toMatchObject({
    ...first.report,
    warnings: 0,
    format: "diminuendo",
    suggestedInvitations: [{ userId: "bob", email: "bob@example.com" }],
    missingCredentials: ["MODEL_KEY"],
  });
  await there.socket.next("session_created");

  expect((await stat(workspaceOf(there.gateway, coding, "data.bin"))).mode & 0o777).toBe(0o444);

  const second = await there.ada.export();
  expect(second.report?.contentHash).toBe(first.report?.contentHash);
  const { "members.jsonl": _m, "credentials.jsonl": _c, "manifest.json": _f, ...content } = entries;
  const again = await entriesOf(second.archive);
  for (const [name, bytes] of Object.entries(content)) expect(sha256(again[name] ?? ""), name).toBe(sha256(bytes));

  // The archive has ended the agent with one more event.
  const { status, lastSeq, ...session } = await ada.call<Session>("GET", `sessions/${coding}`);
  expect(status).toBe("ready");
  expect(await there.ada.call("GET", `sessions/${coding}`)).toEqual({ ...session, status: "inactive", lastSeq: lastSeq + 1 });
  const events = await ada.items<DurableEvent>(`sessions/${coding}/events`);
  expect((await there.ada.items(`sessions/${coding}/events`)).slice(0, -1)).toEqual(events);
  for (const path of ["projects", "roles", "rooms", "rooms/lobby/events"])
    expect(await there.ada.items(path)).toEqual(await ada.items(path));
  expect(await there.ada.call("GET", `files/${fileId}`)).toEqual(await ada.call("GET", `files/${fileId}`));
  expect(await there.ada.call("GET", "rooms/lobby")).toMatchObject({ visibility: "private", createdBy: "bob" });
  expect(await there.ada.call("GET", "settings")).toEqual(await ada.call("GET", "settings"));
  expect(await there.ada.download(fileId)).toEqual(picture);
  const [{ id, nextRunAt }] = (await ada.items<Automation>("automations")) as [Automation];
  expect(await there.ada.items("automations")).toMatchObject([{ id, state: "active", nextRunAt }]);
  expect(await readFile(workspaceOf(there.gateway, coding, "data.bin"))).toEqual(BINARY);
  expect((await stat(workspaceOf(there.gateway, coding, "src/größe.sh"))).mode & 0o100).toBe(0o100);
  expect(await readlink(workspaceOf(there.gateway, coding, "link"))).toBe(await readlink(file("link")));
  expect(await readdir(workspaceOf(there.gateway, coding, ".git"))).toEqual(["refs"]);
  const version = { type: "file_at_iteration", sessionId: coding, path: "src/größe.sh", iteration: 1 };
  expect(await there.socket.ask(version)).toMatchObject({ content: "one" });

  // The next turn continues the log, and knows the files from before the first one.
  await there.socket.join(coding);
  const { turnId = "" } = await there.socket.request({ type: "run_turn", sessionId: coding, text: "three" }, "ack");
  const turn = await there.agents.next();
  await write(workspaceOf(there.gateway, coding, "before.txt"), "changed");
  turn.complete();
  await there.socket.turnEnd(turnId);
  const changes = there.socket.eventsOf(coding).filter((event) => event.type === "file_changed");
  // The workspace has `.git`, so what was written between the turns is no change of this one.
  expect(changes).toMatchObject([{ path: "before.txt", iteration: 2, baseline: { hash: sha256("from the start") } }]);
  const journal = await there.ada.items<{ type: string }>("journal");
  expect(journal.filter(({ type }) => type === "session.imported")).toHaveLength(2);
  const turnsStarted = async () => (await there.ada.items<{ type: string }>("journal")).filter(({ type }) => type === "turn.started");
  await expect.poll(turnsStarted).toHaveLength(1);

  const repeated = await there.ada.import(first.archive);
  expect(Object.values(countsOf(repeated)).join()).toMatch(/^(\d existing,?){8}$/);
});

test("a session keeps its ID only if no tenant has or had it, and links to its media follow the ID", async () => {
  const { gateway, ada, socket } = await started();
  const [sessionId, unused] = [await socket.createSession("echo"), await socket.createSession("echo")];
  const fileId = await ada.upload("x".repeat(70_000), "note.txt");
  await socket.join(sessionId);
  const { turnId = "" } = await socket.request({ type: "run_turn", sessionId, text: "hi", attachments: [{ fileId }] }, "ack");
  await socket.turnEnd(turnId);
  const one = await ada.export({ what: "session", sessionId });
  expect(countsOf(one)).toEqual({ sessions: "1 done" });

  const eve = new TransferClient(gateway, "other~eve");
  const { archive } = await ada.export({ what: "sessions" });
  const copies = (await eve.import(archive)).report?.sessionIds ?? [];
  expect(new Set([...copies, sessionId, unused]).size).toBe(4);
  expect(countsOf(await eve.import(archive))).toEqual({ sessions: "2 existing" });

  const [copy = ""] = (await ada.import(one.archive, { copyExisting: true })).report?.sessionIds ?? [];
  await ada.call("DELETE", `sessions/${sessionId}`);
  const [restored = ""] = (await ada.import(one.archive)).report?.sessionIds ?? [];
  expect(new Set([sessionId, copy, restored, ""]).size).toBe(4);
  const start = (await ada.items<DurableEvent>(`sessions/${restored}/events`)).find((event) => event.type === "turn_started");
  const url = start?.attachments?.[0]?.url ?? "";
  expect(url).toContain(restored);
  expect(await (await ada.fetch("GET", url.replace("/api/v1/", ""))).text()).toHaveLength(70_000);
});

test("an automation whose project is missing is imported paused, and the report names it", async () => {
  const { ada } = await started();
  const { id: projectId } = await ada.call<{ id: string }>("POST", "projects", { name: "Shop" });
  await ada.call("POST", "automations", { name: "Yearly", projectId, prompt: "Report" });
  const there = await started();
  vi.spyOn(projects, "export").mockResolvedValueOnce([]);
  const { problems } = await there.ada.import((await ada.export()).archive);
  expect(problems).toEqual([expect.stringContaining('"Yearly" is paused. This tenant does not have its project.')]);
  expect(await there.ada.items("automations")).toMatchObject([{ state: "paused" }]);
});
