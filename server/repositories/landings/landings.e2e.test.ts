import { rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import type { ChangedFilePage, Session, SessionTestRun } from "../../../generated/gateway/types.ts";
import { Checkpoints } from "../../sessions/git/checkpoints.ts";
import { GitError } from "../../sessions/git/git.ts";
import { PATIENT } from "../comparisons/testing/test-comparisons.ts";
import { sh } from "../deliveries/testing/test-review.ts";
import { entriesOf, writeHooks } from "./testing/gates.ts";
import { ADD_CALLER, RENAME, startLanding, TEST_COMMAND, USE_NEW_NAME } from "./testing/test-landings.ts";

test("work that conflicts, or breaks only together, is repaired, and the base passes at each of its commits", async () => {
  const { folder, ...api } = await startLanding();
  const sessions = {
    Rename: await api.work(`${RENAME}; echo One >> notes.txt`),
    Invoice: await api.work(ADD_CALLER, USE_NEW_NAME),
    Notes: await api.work("echo Two >> notes.txt", "sed -i '/^[<=>]/d' notes.txt"),
  };
  for (const [commitMessage, id] of Object.entries(sessions)) await api.land(id, { commitMessage });
  const landings = await Promise.all(Object.values(sessions).map((id) => api.until(id)));
  expect(landings.map(({ state, repairs, message }) => [state, repairs, message])).toEqual(
    [0, 1, 1].map((count) => ["landed", count, undefined]),
  );
  expect((await entriesOf(folder)).sort()).toEqual(["Invoice", "Notes", "Rename"]);
  expect(await sh(folder, "git status --short; cat notes.txt")).toBe("Notes\nTwo\nOne");
  for (const { commit } of landings) expect(await sh(folder, `git checkout -q ${commit}; ${TEST_COMMAND}; echo passed`)).toBe("passed");
  await expect
    .poll(() => api.call<Session>("GET", `/sessions/${sessions.Notes}`), PATIENT)
    .toMatchObject({ archived: true, landing: { state: "landed" } });
});

test("a repair that passes only by a weaker test is held, shows what it has changed, and lands once that is approved", async () => {
  const { folder, ...api } = await startLanding();
  const id = await api.work(ADD_CALLER, "echo true > tests/invoice.sh");
  await sh(folder, `${RENAME}; git commit -qam Rename`);
  await api.land(id);
  const held = await api.until(id);
  expect(held).toMatchObject({ state: "held", reason: "unread", message: expect.stringContaining("tests/invoice.sh") });
  expect(await entriesOf(folder)).toEqual(["Rename"]);
  const { items, from, to } = await api.call<ChangedFilePage>(
    "GET",
    `/sessions/${id}/changes?scope=since&checkpoint=${held.approvedCheckpoint}`,
  );
  expect(items.map(({ path }) => path)).toEqual(["tests/invoice.sh"]);
  expect(held.unread).toMatchObject({ to, tree: to });
  expect((await api.events(id, "commit.created")).at(-1)).toMatchObject({ subject: "Work (repair 1)", doneBy: "gateway" });
  expect(await api.approve(id, { tree: from })).toMatchObject({ code: "CONFLICT" });
  expect(await api.approve(id, { tree: to })).toMatchObject({ round: 0 });
  expect(await api.until(id)).toMatchObject({ state: "landed", repairs: 1 });
  expect(await entriesOf(folder)).toEqual(["Rename", "Work"]);
});

test("what a repair has committed and then removed does not reach the history of the base", async () => {
  const { folder, ...api } = await startLanding();
  const commit = "git add -A; git -c user.name=Agent -c user.email=agent@example.com commit -qm";
  const id = await api.work("echo Two >> notes.txt", `sed -i '/^[<=>]/d' notes.txt; touch hidden; ${commit} One; rm hidden; ${commit} Two`);
  await sh(folder, "echo One >> notes.txt; git commit -qam Notes");
  await api.land(id);
  expect(await api.until(id)).toMatchObject({ state: "landed", repairs: 1 });
  expect(await sh(folder, "git log --full-history --format=%s -- hidden; cat notes.txt")).toBe("Notes\nTwo\nOne");
});

/** Returns a script that waits until `open` is called. */
function gateBeside(folder: string) {
  const path = join(folder, "../gate");
  return { wait: `until [ -e ${path} ]; do sleep 0.1; done`, open: () => writeFile(path, "") };
}

test("the oldest work lands first, a repair blocks nobody, and stopped work stays out", async () => {
  const { folder, ...api } = await startLanding();
  const gate = gateBeside(folder);
  const sessions = {
    Broken: await api.work(`echo '${gate.wait}; false' > tests/broken.sh`, "sleep 600"),
    Prompted: await api.work("touch prompted"),
    Rewound: await api.work("touch rewound"),
    First: await api.work("touch first"),
    Second: await api.work("touch second"),
  };
  const { turnId } = await api.post<{ turnId: string }>("/turns", { sessionId: sessions.Rewound, text: "true" });
  for (const [commitMessage, id] of Object.entries(sessions)) await api.land(id, { commitMessage });
  expect(await api.call("POST", `/sessions/${sessions.First}/landings`, {})).toMatchObject({ code: "INVALID_STATE" });
  expect(await api.approve(sessions.First)).toMatchObject({ code: "INVALID_STATE" });
  expect(await api.post(`/sessions/${sessions.First}/fork`, {})).not.toHaveProperty("landing");
  await api.post("/turns", { sessionId: sessions.Prompted, text: "true" });
  await api.post(`/sessions/${sessions.Rewound}/rewind`, { turnId });
  expect(await api.until(sessions.Prompted)).toMatchObject({ state: "stopped", message: "A new prompt has ended the landing." });
  expect(await api.until(sessions.Rewound)).toMatchObject({ state: "stopped", message: "A rewind has ended the landing." });
  await gate.open();
  await api.until(sessions.Second);
  expect(await entriesOf(folder)).toEqual(["First", "Second"]);

  const status = async () => (await api.call<Session>("GET", `/sessions/${sessions.Broken}`)).status;
  await expect.poll(status, PATIENT).toBe("running");
  expect(await api.stop(sessions.Broken)).toMatchObject({ state: "stopped", round: 1 });
  await expect.poll(status, PATIENT).not.toBe("running");
});

test("each obstacle holds the landing with its reason, also a new test that is flaky", async () => {
  const { folder, gateway, ...api } = await startLanding();
  const id = await api.work(ADD_CALLER);
  const continued = async () => {
    expect((await api.approve(id)).code).toBeUndefined();
    const { state, reason = state, message } = await api.until(id);
    return `${reason}: ${message}`;
  };
  await sh(folder, "echo false > tests/base.sh; git add .; git commit -qm Break");
  await api.land(id);
  expect(await api.until(id, ["waiting"])).toMatchObject({ reason: "base_fails", repairs: 0 });
  await sh(folder, `git rm -q tests/base.sh; ${RENAME}; git commit -qam Rename`);
  expect(await api.until(id)).toMatchObject({ reason: "repair_failed", message: expect.stringContaining("has changed nothing") });
  await sh(gateway.workspaceOf(id), "echo 'rm lib/invoice.sh tests/invoice.sh' > .git/repair.sh");
  expect(await continued()).toMatch(/^repair_failed: The repair has undone all/);
  expect(await api.approve(id)).toMatchObject({ code: "INVALID_STATE" });

  const mark = join(folder, "../failed-once");
  await sh(
    gateway.workspaceOf(id),
    `git checkout -q .; ${USE_NEW_NAME}; echo '[ -e ${mark} ] || { touch ${mark}; false; }' > tests/flaky.sh`,
  );
  await sh(folder, "echo Mine > lib/invoice.sh");
  expect(await continued()).toMatch(/^flaky: The tests failed, and then passed/);
  await rm(mark);
  expect(await continued()).toMatch(/^blocked: The merge would overwrite .*lib\/invoice\.sh/s);
  expect(await api.latest(id)).toMatchObject({ repairs: 2, steps: expect.arrayContaining([expect.objectContaining({ kind: "flaky" })]) });
  await sh(folder, "git checkout -qb other");
  expect(await continued()).toBe("landed: undefined");
  expect(await entriesOf(folder)).toEqual(["Break", "Rename", "Work"]);
  expect(await sh(folder, "git log -1 --format=%s; cat lib/invoice.sh")).toBe("Rename\nMine");
});

test("edits during a landing, and a rewritten base, need another approval", async () => {
  const { folder, gateway, ...api } = await startLanding();
  const gate = gateBeside(folder);
  await sh(folder, "touch secret; git add .; git commit -qm Secret");
  const [edited, outdated] = [await api.work(`echo '${gate.wait}' > tests/gate.sh`), await api.work("touch second")];
  for (const id of [edited, outdated]) await api.land(id);
  await sh(gateway.workspaceOf(edited), "touch unreviewed");
  await sh(folder, "git reset -q --hard HEAD~");
  await gate.open();
  expect(await api.until(edited)).toMatchObject({ reason: "changed" });
  expect(await api.until(outdated)).toMatchObject({ reason: "blocked", message: expect.stringContaining("was rewritten") });
  const client = await gateway.connect();
  const newer = await client.createSession("echo");
  await client.request({ type: "watch_sessions", recent: 1 }, "ack");
  await client.next("activity_synced");
  const watched = client.heard.flatMap((event) => (event.type === "session_activity" ? event.session.id : []));
  expect(watched.filter((id) => id !== newer)).toEqual(expect.arrayContaining([edited, outdated]));
  expect(await entriesOf(folder)).toEqual([]);
});

test("all messages follow the conventions of the repository, and no approval lands conflict markers", async () => {
  const { folder, ...api } = await startLanding();
  writeHooks(join(folder, ".git"), { "commit-msg": 'grep -qE "^(fix|feat): " "$1"' });
  await sh(folder, 'for each in a b; do git commit -q --allow-empty -m "fix: $each"; done');
  const id = await api.work(
    "echo Two >> notes.txt",
    `case $PROMPT in *"are still in"*) sed -i '/^[<=>]/d' notes.txt;; *) git add .;; esac`,
  );
  await sh(folder, "echo One >> notes.txt; git commit -qam 'fix: c'");
  await api.call("PATCH", `/sessions/${id}`, { name: "Add invoices" });
  await api.post(`/sessions/${id}/landings`, { maxRounds: 1 });
  expect(await api.until(id)).toMatchObject({ state: "held", message: expect.stringContaining("notes.txt") });
  await api.approve(id);
  expect(await api.until(id)).toMatchObject({ reason: "unread", repairs: 2 });
  await api.approve(id);
  expect(await api.until(id)).toMatchObject({ state: "landed" });
  expect(await sh(folder, "git log --first-parent -2 --format=%s; cat notes.txt")).toBe("feat: add invoices\nfix: c\nNotes\nTwo\nOne");
});

test("a rejected landing commits nothing", async () => {
  const { gateway, repositoryId, ...api } = await startLanding();
  const id = await api.work("true");
  const codeOf = async (body: object) => (await api.call("POST", `/sessions/${id}/landings`, body)).code;
  expect(await codeOf({})).toBe("INVALID_STATE");
  await sh(gateway.workspaceOf(id), "touch new");
  for (const body of [{ way: "remote" }, { stopBeforeMerge: true }, { bots: ["bot"] }, { commitMessage: " " }, { maxCost: "1" }]) {
    expect(await codeOf(body)).toBe("INVALID_MESSAGE");
  }
  expect(await codeOf({ tree: "a".repeat(40) })).toBe("CONFLICT");
  await api.call("PATCH", `/repositories/${repositoryId}`, { testCommand: null });
  expect(await codeOf({})).toBe("INVALID_STATE");
  expect(await api.call("POST", `/sessions/${id}/tests`)).toMatchObject({ code: "INVALID_STATE" });
  expect(await api.latest(id)).toBeUndefined();
  expect(await sh(gateway.workspaceOf(id), "git status --short")).toBe("?? new");
});

test("a session's tests run on a fresh copy, and their result belongs to its tree", async () => {
  const { gateway, ...api } = await startLanding();
  const id = await api.work("echo sleep 600 > tests/new.sh; echo local > .gitignore; touch local");
  const [path, workspace] = [`/sessions/${id}/tests`, gateway.workspaceOf(id)];
  const read = () => api.call<SessionTestRun>("GET", path);
  expect(await read()).toMatchObject({ code: "NOT_FOUND" });
  expect((await api.post(path)).id).toBe((await api.post(path)).id);
  await sh(workspace, "echo 'touch written; cat local' > tests/new.sh");
  await api.post(path);
  await expect.poll(read, PATIENT).toMatchObject({ status: "failed", isOutdated: false, output: expect.stringContaining("local") });
  expect(await sh(workspace, "rm tests/new.sh; ls")).not.toContain("written");
  expect(await read()).toMatchObject({ status: "failed", isOutdated: true });
  await api.post(path);
  await expect.poll(read, PATIENT).toMatchObject({ status: "passed", exitCode: 0, isOutdated: false });
  vi.spyOn(Checkpoints.prototype, "current").mockRejectedValueOnce(new GitError("The disk is full."));
  expect(await read()).toMatchObject({ status: "passed", isOutdated: true });
});

test("requests that follow a fork at once wait for its clone", async () => {
  const api = await startLanding();
  const id = await api.work("echo Work > work.txt");
  const fork = async () => {
    const { id: forkId, source } = await api.post<Session>(`/sessions/${id}/fork`, {});
    expect(source?.state).toBe("cloning");
    return forkId;
  };
  expect(await api.call("GET", `/sessions/${await fork()}/changes`)).toMatchObject({ items: [{ path: "work.txt" }] });
  expect(await api.call("POST", `/sessions/${await fork()}/tests`)).toMatchObject({ status: "running" });
  const forkId = await fork();
  await api.land(forkId);
  expect(await api.until(forkId)).toMatchObject({ state: "landed" });
});
