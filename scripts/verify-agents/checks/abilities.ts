import assert from "node:assert/strict";
import { readdir, readFile, readlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { setTimeout as sleep } from "node:timers/promises";
import { IDLE_MS, type Rig, SHORT_IDLE_AGENT } from "../rig/rig.ts";
import { type CompletedTurn, type ScriptedSession, wasSent } from "../rig/scripted-session.ts";
import type { Checks } from "./check.ts";

const POLL_MS = 100;

/** Checks of forks, deletion, background work and crashes. */
export const ABILITY_CHECKS: Checks = {
  async "a fork works in its own folder, and outlives the original"(session, rig) {
    const original = await session.run([{ run: "echo tool | tr a-z A-Z | sed s/$/-42/" }], { text: "Remember MANGO" });
    const fork = await rig.fork(session);
    const first = await fork.run([{ run: "touch forked" }]);
    assert(fork.has("forked") && !session.has("forked"), "The fork works in the folder of the original.");
    const [before, after] = [original, first].map(({ end }) => Number(end.usage.cost?.amount ?? 0).toFixed(6));
    assert(after === before, `The same turn costs ${before} in the original, and ${after} in the fork.`);
    if ((await memoryOf(session)).revision !== undefined) {
      assert(isLoaded(first) && wasSent(first, "TOOL-42"), "The agent can fork, but the fork lacks its tool calls.");
    }
    await deleteWithCopies(session, rig);
    await rig.restart("SIGTERM");
    const later = await fork.run([{ run: "touch later" }]);
    assert(wasSent(later, "MANGO") && fork.has("later"), "The fork has lost its conversation or its folder.");
    assert(isLoaded(later) || !isLoaded(first), "The agent's session of the fork was lost with the original.");
  },

  async "it works in the project of an editor, which outlives the session"(_, rig) {
    const session = await rig.createSessionInPlace();
    await writeFile(session.path("mine.txt"), "papaya");
    const turn = await session.run([{ run: "tr a-z A-Z < mine.txt | tee copy.txt" }]);
    assert(wasSent(turn, "PAPAYA"), "The agent does not see the project.");
    await deleteWithCopies(session, rig);
    assert.deepEqual((await readdir(session.workspace)).sort(), ["copy.txt", "mine.txt"]);
  },

  async "a fork knows no later turn"(session, rig) {
    await session.run([], { text: "Remember MANGO" });
    const fork = await rig.fork(session);
    await session.run([], { text: "Remember LYCHEE" });
    const turn = await fork.run();
    assert(wasSent(turn, "MANGO") && !wasSent(turn, "LYCHEE"), "The fork has another conversation than its log.");
  },

  async "deleting a session deletes the agent's transcript"(session, rig) {
    const { end } = await session.run([], { text: "Remember SAPOTE" });
    await rig.client.rewindSession({ sessionId: session.id, turnId: end.turnId });
    await session.run([], { text: "Remember TAMARIND" });
    await whenCopiesDeleted(rig);
    assert.deepEqual(await transcriptsWith("SAPOTE", rig), [], "The transcript from before the rewind is left.");
    assert.notDeepEqual(await transcriptsWith("TAMARIND", rig), [], "The session has no transcript.");
    await deleteWithCopies(session, rig);
    assert.deepEqual(await transcriptsWith("TAMARIND", rig), []);
  },

  async "an idle agent stays while its background command runs"(_, rig) {
    const session = await rig.createSession(SHORT_IDLE_AGENT);
    let isInactive = false;
    await writeFile(session.path("held.sh"), "until [ -e released ]; do sleep 0.1; done; touch finished\n");
    const { events } = await session.run([{ run: "sh held.sh", inBackground: true }]);
    assert(!events.some(({ type }) => type === "tool_error"), "The command is reported as failed.");
    session.joined.on("session_state", ({ status }) => {
      isInactive ||= status === "inactive";
    });
    await sleep(3 * IDLE_MS);
    assert(!isInactive, "The agent was shut down.");
    await writeFile(session.path("released"), "");
    while (!isInactive) await sleep(POLL_MS);
    assert(session.has("finished"), "The command was killed.");
  },

  async "the conversation continues after the agent's inner process is killed"(session) {
    await session.run([{ run: "echo $PPID > parent" }], { text: "Remember MANGO" });
    const inner = Number(await readFile(session.path("parent"), "utf8"));
    // In a sandbox, a command has other process IDs, which may name any process here.
    if ((await readlink(`/proc/${inner}/cwd`).catch(() => null)) === session.workspace) process.kill(inner, "SIGKILL");
    // The first turn may be the one that notices it.
    await (await session.begin([])).ended;
    assert(wasSent(await session.run(), "MANGO"), "The conversation is lost.");
  },
};

/** Reads what the gateway has stored about the agent's session. */
async function memoryOf(session: ScriptedSession): Promise<{ revision?: string }> {
  return JSON.parse(await readFile(session.path("../agent.json"), "utf8"));
}

function isLoaded({ events }: CompletedTurn): boolean {
  return events.some((event) => event.type === "context.restored" && event.how === "loaded");
}

/** Deletes a session, and waits until its agent has deleted its copies. */
async function deleteWithCopies({ id }: ScriptedSession, rig: Rig): Promise<void> {
  await rig.client.deleteSession({ sessionId: id });
  await whenCopiesDeleted(rig);
}

/** Returns the JSON Lines files and the tables of OpenCode's database that contain a text. */
async function transcriptsWith(text: string, { gateway }: Rig): Promise<string[]> {
  // The gateway's home, and the private ones.
  const folders = [join(gateway.dataDir, "../home"), join(gateway.dataDir, "sessions")];
  return (await Promise.all(folders.map((folder) => transcriptsIn(folder, text)))).flat();
}

async function transcriptsIn(home: string, text: string): Promise<string[]> {
  const found: string[] = [];
  for (const path of await readdir(home, { recursive: true })) {
    if (path.endsWith(".jsonl") && (await readFile(join(home, path), "utf8")).includes(text)) found.push(path);
    if (!path.endsWith("opencode.db")) continue;
    const database = new DatabaseSync(join(home, path), { readOnly: true, timeout: 5000 });
    try {
      const tables = database.prepare("SELECT name FROM sqlite_schema WHERE type = 'table'").all();
      const names = tables.map(({ name }) => String(name));
      found.push(...names.filter((name) => JSON.stringify(database.prepare(`SELECT * FROM "${name}"`).all()).includes(text)));
    } finally {
      database.close();
    }
  }
  return found;
}

async function whenCopiesDeleted({ rest }: Rig): Promise<void> {
  for (;;) {
    const jobs = (await rest.jobs.list({})).body.items.filter(({ type }) => type === "agent.delete_copies");
    assert(!jobs.some(({ state }) => state === "failed"), `The deletion failed: ${JSON.stringify(jobs)}`);
    // A copy that a fork uses is deleted later.
    if (jobs.every(({ runAt }) => Date.parse(runAt ?? "") > Date.now())) return;
    await sleep(POLL_MS);
  }
}
