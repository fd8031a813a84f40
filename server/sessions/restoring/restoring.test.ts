import { mkdir, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { ScriptedAgents } from "../../agents/testing/scripted-agents.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { entriesBelow } from "../../core/util/files.ts";
import { StagedRestore } from "../../files/workspace/versions/staged-restore.ts";
import { type SharedGatewayOptions, useGateway } from "../../test/fixtures/shared-gateway.ts";
import type { TestClient } from "../../test/fixtures/test-client.ts";
import { startTestGateway } from "../../test/fixtures/test-gateway.ts";
import { OfficialClient } from "../../transports/acp/testing/official-client.ts";
import { versionBlobs } from "../git/checkpoint-files.ts";

/** Contents by path; null deletes a file. */
type Files = Readonly<Record<string, string | null>>;

async function stage(options: SharedGatewayOptions = {}) {
  const agents = new ScriptedAgents();
  const gateway = await useGateway({ ...options, catalogue: agents.catalogue });
  const client = await gateway.connect();
  const sessionId = await client.createSession("scripted");
  await client.join(sessionId);
  const layout = new Layout(gateway.dataDir);
  const workspace = layout.workspace(sessionId);
  /** Runs a turn in which the agent writes and deletes files. */
  const play = async (text: string, files: Files = {}) => {
    const { turnId = "" } = await client.request({ type: "run_turn", sessionId, text }, "ack");
    const turn = await agents.next();
    await change(workspace, files);
    turn.output.text(`did ${text}`);
    turn.complete();
    await client.turnEnd(turnId);
    return turnId;
  };
  return { agents, gateway, client, sessionId, layout, workspace, play };
}

async function change(workspace: string, files: Files): Promise<void> {
  for (const [path, content] of Object.entries(files)) if (content === null) await rm(join(workspace, path), { force: true });
  for (const [path, content] of Object.entries(files)) {
    if (content === null) continue;
    // An empty folder may be in the place of the file.
    await rm(join(workspace, path), { recursive: true, force: true });
    await mkdir(dirname(join(workspace, path)), { recursive: true });
    await writeFile(join(workspace, path), content);
  }
}

/** Returns all files of a folder with their contents. */
async function filesIn(workspace: string): Promise<Record<string, string>> {
  const entries = await entriesBelow(workspace);
  const paths = entries.filter((entry) => entry.isFile()).map((entry) => join(entry.parentPath, entry.name));
  return Object.fromEntries(await Promise.all(paths.map(async (path) => [path.slice(workspace.length + 1), await readFile(path, "utf8")])));
}

const textsOf = async (client: TestClient, sessionId: string) =>
  (await client.request({ type: "get_history", sessionId }, "history")).messages.map(({ text }) => text);

test("a restored version is the newest one, everyone hears of it, and the next turn does not report it again", async () => {
  const { client, gateway, sessionId, workspace, play } = await stage();
  await play("one", { "a.txt": "1" });
  await play("two", { "a.txt": "2" });
  const other = await gateway.connect();
  await other.join(sessionId);
  await client.request({ type: "restore_file", sessionId, path: "./a.txt", iteration: 1 }, "ack");
  expect(await other.next("file_restored")).toMatchObject({
    path: "a.txt",
    iteration: 3,
    size: 1,
    change: "modified",
    userId: "dev-user-001",
  });
  expect(await filesIn(workspace)).toEqual({ "a.txt": "1" });
  await play("three", { "b.txt": "b" });
  const changes = client
    .eventsOf(sessionId)
    .flatMap((event) => (event.type === "file_changed" ? [`${event.path} ${event.iteration}`] : []));
  expect(changes).toEqual(["a.txt 1", "a.txt 2", "b.txt 1"]);
  await play("four", { "a.txt": null });
  const restored = await gateway.request("POST", `/api/v1/sessions/${sessionId}/files/restore`, { body: { path: "a.txt", iteration: 2 } });
  expect([restored.status, await restored.json()]).toEqual([202, { path: "a.txt", iteration: 4 }]);
  expect(await filesIn(workspace)).toEqual({ "a.txt": "2", "b.txt": "b" });
});

test("what cannot be restored is rejected with its error, and changes nothing", async () => {
  const { agents, client, sessionId, workspace, play } = await stage();
  const turnId = await play("one", { "a.txt": "1" });
  const restore = (path: string, iteration: number) => client.refusal({ type: "restore_file", sessionId, path, iteration });
  expect(await restore("a.txt", 2)).toBe("ITERATION_NOT_FOUND");
  expect(await restore("b.txt", 1)).toBe("FILE_NOT_FOUND");
  expect(await restore("../a.txt", 1)).toBe("PATH_OUTSIDE_WORKSPACE");
  expect(await client.refusal({ type: "rewind_session", sessionId, turnId: sessionId })).toBe("NOT_FOUND");
  const running = await client.request({ type: "run_turn", sessionId, text: "two" }, "ack");
  const turn = await agents.next();
  expect(await restore("a.txt", 1)).toBe("TURN_IN_PROGRESS");
  expect(await client.refusal({ type: "rewind_session", sessionId, turnId })).toBe("TURN_IN_PROGRESS");
  turn.complete();
  await client.turnEnd(running.turnId ?? "");
  await client.request({ type: "archive_session", sessionId }, "session_archived");
  expect(await client.refusal({ type: "rewind_session", sessionId, turnId })).toBe("SESSION_ARCHIVED");
  expect(await filesIn(workspace)).toEqual({ "a.txt": "1" });
  expect(client.heard.filter(({ type }) => type === "file_restored" || type === "session_rewound")).toEqual([]);
});

test("rewinding turns restores the conversation and the files, and the agent forgets them, but not the log", async () => {
  const { agents, gateway, client, sessionId, workspace, play } = await stage();
  await play("one", { "a.txt": "1", "gone/b.txt": "b" });
  await agents.context?.memory.write("remembers");
  const second = await play("two", { "a.txt": "2", "gone/b.txt": null, gone: "a file", "new/c.txt": "c" });
  await play("three", { "a.txt": "3" });
  const before = client.eventsOf(sessionId);
  await client.request({ type: "rewind_session", sessionId, turnId: second }, "ack");
  const rewound = await client.next("session_rewound");
  expect(before.find(({ seq }) => seq === rewound.afterSeq + 1)).toMatchObject({ type: "turn_started", turnId: second });
  expect(await filesIn(workspace)).toEqual({ "a.txt": "1", "gone/b.txt": "b" });
  expect(await readdir(workspace)).toEqual(["a.txt", "gone"]);
  expect(await textsOf(client, sessionId)).toEqual(["one", "did one"]);

  await play("four");
  expect(agents.started).toBe(2);
  expect(await agents.context?.memory.read()).toBeNull();
  expect((await agents.context?.conversation.newest(1000))?.map(({ text }) => text)).toEqual(["did four", "four", "did one", "one"]);
  const { events } = await client.request({ type: "get_events", sessionId, limit: 1000 }, "events");
  expect(events.slice(0, before.length)).toEqual(before);
  expect(events.map(({ seq }) => seq)).toEqual(events.map((_, index) => index + 1));
  const editor = await OfficialClient.connect(gateway.url);
  await editor.agent.request("session/load", { sessionId, cwd: "/x", mcpServers: [] });
  expect(editor.said(sessionId)).toBe("did onedid four");
  const fork = (await (await gateway.request("POST", `/api/v1/sessions/${sessionId}/fork`, { body: {} })).json()) as { id: string };
  expect(await textsOf(client, fork.id)).toEqual(["one", "did one", "four", "did four"]);
  expect(await filesIn(new Layout(gateway.dataDir).workspace(fork.id))).toEqual({ "a.txt": "1", "gone/b.txt": "b" });
});

test.each<[string, Files]>([
  ["an empty workspace", {}],
  ["a workspace with files", { "edited.txt": "agent", "gone.txt": "agent" }],
])("without git, a rewind keeps what was edited in the folder of %s before the turn", async (_name, first) => {
  const { client, sessionId, workspace, play } = await stage();
  await play("one", first);
  await change(workspace, { "edited.txt": "mine", "added.txt": "mine", "untouched.txt": "mine", "gone.txt": null });
  const turnId = await play("two", { "edited.txt": "overwritten", "added.txt": null });
  await client.request({ type: "rewind_session", sessionId, turnId }, "ack");
  expect(await filesIn(workspace)).toEqual({ "edited.txt": "mine", "added.txt": "mine", "untouched.txt": "mine" });
});

test("a turn that is sent while turns are rewound runs afterwards", async () => {
  const { agents, client, sessionId, play } = await stage();
  const turnId = await play("one", { "a.txt": "1" });
  const [rewound, next] = await Promise.all([
    client.ask({ type: "rewind_session", sessionId, turnId }),
    (async () => {
      const other = client.ask({ type: "run_turn", sessionId, text: "two" });
      (await agents.next()).complete();
      return other;
    })(),
  ]);
  expect([rewound.type, next.type]).toEqual(["ack", "ack"]);
  await client.next("turn_complete");
  expect((await textsOf(client, sessionId))[0]).toBe("two");
});

test("a restore whose events are committed is completed after a crash, any other is discarded", async () => {
  const { agents, gateway, client, sessionId, layout, workspace, play } = await stage({ isPrivate: true });
  await play("one", { "a.txt": "1" });
  await play("two", { "a.txt": "2" });
  const { iterations } = await client.request({ type: "file_history", sessionId, path: "a.txt" }, "file_history");
  const target = { path: "a.txt", size: 1, hash: iterations[0]?.hash ?? "" };
  await client.request({ type: "restore_file", sessionId, path: "a.txt", iteration: 1 }, "ack");
  const { seq } = await client.next("file_restored");
  await gateway.close();

  for (const [afterSeq, content] of [
    [seq - 1, "1"],
    [seq, "2"],
  ] as const) {
    await writeFile(join(workspace, "a.txt"), "2");
    await StagedRestore.stage(
      layout,
      { sessionId, workspace },
      [target],
      { afterSeq, forgetsAgent: false },
      versionBlobs(layout, sessionId),
    );
    const again = await startTestGateway({ dataDir: gateway.dataDir, catalogue: agents.catalogue });
    expect((await again.request("GET", `/api/v1/sessions/${sessionId}`)).status).toBe(200);
    expect(await filesIn(workspace)).toEqual({ "a.txt": content });
    expect(await readdir(layout.session(sessionId))).not.toContain("restoring");
    await again.close();
  }
});

test("whatever turns did to files, rewinding them leaves the files as they were", async () => {
  const path = fc.constantFrom("a", "b", "d/x", "d/y/z", "e");
  const files = fc.dictionary(path, fc.option(fc.constantFrom("1", "2", "3"), { nil: null }), { maxKeys: 4 });
  const { client, sessionId, workspace, play } = await stage();
  await play("begin", { kept: "" });
  await fc.assert(
    fc.property(fc.array(files, { minLength: 1, maxLength: 4 }), fc.nat(), async (turns, choice) => {
      const states: [turnId: string, before: Record<string, string>][] = [];
      for (const [index, changes] of turns.entries()) {
        const before = await filesIn(workspace);
        states.push([await play(String(index), changes), before]);
      }
      const [turnId, before] = states[choice % states.length] ?? ["", {}];
      await client.request({ type: "rewind_session", sessionId, turnId }, "ack");
      expect(await filesIn(workspace)).toEqual(before);
    }),
    { seed: 1, numRuns: 12 },
  );
});
