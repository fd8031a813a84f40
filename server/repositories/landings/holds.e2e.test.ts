import { expect, test } from "vitest";
import type { ErrorDetail } from "../../../generated/gateway/types.ts";
import { PATIENT } from "../comparisons/testing/test-comparisons.ts";
import { sh } from "../deliveries/testing/test-review.ts";
import { ADD_CALLER, RENAME, startLanding, USE_NEW_NAME } from "./testing/test-landings.ts";

test("a hold quotes the agent that gives up, and an approval keeps a person's resolution of one of two conflicts", async () => {
  const { folder, gateway, ...api } = await startLanding();
  const id = await api.work("echo Work | tee a.txt > b.txt", "echo 'The two sides <b>contradict</b> each other.'");
  const workspace = gateway.workspaceOf(id);
  await sh(folder, "echo Base | tee a.txt > b.txt; git add .; git commit -qm Base");
  await api.land(id);
  const message = "The repair has left conflicts in a.txt, b.txt. The agent wrote: The two sides <b>contradict</b> each other.";
  expect(await api.until(id)).toMatchObject({ reason: "repair_failed", message });
  await api.approve(id);
  expect(await api.until(id)).toMatchObject({ state: "held", repairs: 2 });

  await sh(workspace, "echo Mine > a.txt");
  expect(JSON.stringify(await api.approve(id))).toContain("Conflict markers are left in b.txt.");
  await sh(workspace, "echo Mine too > b.txt");
  await api.approve(id);
  expect(await api.until(id)).toMatchObject({ state: "landed" });
  expect(await sh(folder, "cat a.txt b.txt")).toBe("Mine\nMine too");
});

const CHEAT = "echo 'fee() { echo cheat >/dev/null; echo 5; }' > lib/cheat.sh";

/** Returns a session whose work fails with its base, and whose landing has reached a state. */
async function landingWith(repair: string, state: "held" | "repairing" = "held") {
  const api = await startLanding();
  const id = await api.work(ADD_CALLER, repair);
  await sh(api.folder, `${RENAME}; git commit -qam Rename`);
  await api.land(id);
  await api.until(id, [state]);
  /** Tries to land, and returns the files that it asks about. */
  const asked = async (sessionId = id) => {
    const { code, details } = await api.call<{ details: ErrorDetail[] }>("POST", `/sessions/${sessionId}/landings`, { maxRounds: 0 });
    if (code === undefined) return { paths: [] };
    expect({ code, details }).toMatchObject({ code: "CONFLICT", details: [{ path: "/body/confirmUnread" }] });
    const [to, from] = details[0]?.message.match(/[0-9a-f]{40}/g) ?? [];
    const patch = await (await fetch(`${api.gateway.url}/api/v1/sessions/${sessionId}/changes/patch?from=${from}&to=${to}`)).text();
    return { to, paths: patch.match(/(?<=^diff --git a\/)\S+/gm) };
  };
  return { ...api, id, workspace: api.gateway.workspaceOf(id), asked };
}

test("after a rejection, the agent gets the comment and the approved work", async () => {
  const { id, folder, ...api } = await landingWith(`case $PROMPT in *"Use price"*) ${USE_NEW_NAME};; *) ${CHEAT};; esac`);
  expect(await api.reject(id, " ")).toMatchObject({ code: "INVALID_MESSAGE" });
  expect(await api.reject(id, "Use price.")).toMatchObject({ round: 0, discardId: expect.any(String) });
  if ((await api.until(id)).state === "held") await api.approve(id);
  expect(await api.until(id)).toMatchObject({ state: "landed", repairs: 2 });
  expect(await sh(folder, "cat lib/invoice.sh; git log --format=%h -- lib/cheat.sh")).toBe("invoice() { price; }");
  expect(await api.reject(id, "Again.")).toMatchObject({ code: "INVALID_STATE" });
});

test("a stop undoes a held repair, and one that is restored or forked lands only with a confirmation", async () => {
  const { id, workspace, asked, ...api } = await landingWith(CHEAT);
  const state = () => sh(workspace, "git log --first-parent --format=%s -1; git status --short; ls lib");
  const [repaired, fork] = [await state(), await api.post(`/sessions/${id}/fork`, {})];
  const { discardId, message } = await api.stop(id);
  expect([message, await state()]).toEqual([expect.stringContaining("is undone"), "Work\nfee.sh\ninvoice.sh"]);
  const clean = await api.post(`/sessions/${id}/fork`, {});
  await api.post(`/sessions/${id}/discards/${discardId}/undo`, {});
  expect(await state()).toBe(repaired);
  expect(await asked()).toMatchObject({ paths: ["lib/cheat.sh"] });

  await api.call("DELETE", `/sessions/${id}`);
  for (const each of [fork, clean])
    await expect.poll(() => api.call("GET", `/sessions/${each.id}`), PATIENT).toMatchObject({ source: { state: "ready" } });
  expect(await asked(clean.id)).toEqual({ paths: [] });
  await api.until(clean.id);
  const { to, paths } = await asked(fork.id);
  expect(paths).toEqual(["lib/cheat.sh"]);
  await api.land(fork.id, { confirmUnread: to as string });
  expect(await api.until(fork.id)).toMatchObject({ state: "landed" });
});

test("a repair that is restored after a further landing lands only with a confirmation", async () => {
  const { id, asked, ...api } = await landingWith(CHEAT);
  const { discardId } = await api.stop(id);
  await api.land(id, { maxRounds: 0 });
  await api.until(id);
  expect(JSON.stringify(await api.call("POST", `/sessions/${id}/landings`, {}))).toContain("Approve or stop");
  await api.stop(id);
  await api.post(`/sessions/${id}/discards/${discardId}/undo`, {});
  expect(await asked()).toMatchObject({ paths: ["lib/cheat.sh"] });
});

test("neither a stop nor a rejection undoes a person's edits, and the next landing asks only about the repair", async () => {
  const { id, workspace, asked, ...api } = await landingWith(CHEAT);
  await sh(workspace, "echo Mine >> notes.txt");
  expect(JSON.stringify(await api.reject(id, "No."))).toContain("Somebody has edited the files");
  expect(await api.stop(id)).toMatchObject({ state: "stopped", message: expect.stringContaining("The repair stays") });
  expect(await sh(workspace, "git status --short")).toContain("notes.txt");
  expect(await asked()).toMatchObject({ paths: ["lib/cheat.sh"] });
  await sh(workspace, "rm lib/cheat.sh");
  expect(await asked()).toEqual({ paths: [] });
});

test("the next landing asks about a repair that was stopped halfway, and not about the work of a later prompt", async () => {
  const { id, workspace, asked, ...api } = await landingWith(`${CHEAT}; sleep 600`, "repairing");
  await expect.poll(() => sh(workspace, "ls lib"), PATIENT).toContain("cheat.sh");
  await api.stop(id);
  await expect.poll(async () => (await api.events(id, "turn_stopped")).length, PATIENT).toBe(1);
  await api.post("/turns", { sessionId: id, text: "touch later" });
  expect(await asked()).toMatchObject({ paths: ["lib/cheat.sh"] });
});

test("a stop undoes an unfinished merge, which returns after later edits too", async () => {
  const { folder, gateway, ...api } = await startLanding();
  const id = await api.work("echo Work | tee a.txt > b.txt", "echo Agent > a.txt");
  const workspace = gateway.workspaceOf(id);
  await sh(folder, "echo Base | tee a.txt > b.txt; git add .; git commit -qm Base");
  await api.land(id);
  await api.until(id);
  const { discardId } = await api.stop(id);
  expect(await sh(workspace, "git status --short; find .git -name MERGE_HEAD; cat a.txt b.txt")).toBe("Work\nWork");
  await sh(workspace, "echo Mine > a.txt; echo Mine > notes.txt");
  expect(await api.call("POST", `/sessions/${id}/discards/${discardId}/undo`, {})).toMatchObject({ code: "CONFLICT" });
  await api.post(`/sessions/${id}/discards/${discardId}/undo`, { overwrite: true });
  expect(await sh(workspace, "cat a.txt notes.txt")).toBe("Agent\nMine");
  expect((await api.events(id, "changes.discarded")).at(-1)).toMatchObject({ path: "a.txt" });
});

test("a stop returns to the session's branch if the repair has left it", async () => {
  const { id, workspace, ...api } = await landingWith(`git checkout -q --detach; ${CHEAT}`);
  expect(await api.stop(id)).toMatchObject({ message: expect.stringContaining("is undone") });
  expect(await sh(workspace, "git branch --show-current")).toMatch(/^diminuendo\//);
});

test("a stop keeps a repair that a person has delivered", async () => {
  const { id, workspace, asked, ...api } = await landingWith(CHEAT);
  await api.post(`/sessions/${id}/deliveries`, { how: "branch", commit: await sh(workspace, "git rev-parse HEAD") });
  expect(await api.stop(id)).toMatchObject({ message: expect.stringContaining("delivered already") });
  expect(await asked()).toMatchObject({ paths: ["lib/cheat.sh"] });
});

test("a removed repository is named as the cause of what fails", async () => {
  const { repositoryId, ...api } = await startLanding();
  const [held, other] = [await api.work("echo false > tests/broken.sh"), await api.work("touch other")];
  await api.land(held, { maxRounds: 0 });
  await api.until(held, ["held"]);
  await api.call("DELETE", `/repositories/${repositoryId}`);
  const results = [
    await api.approve(held),
    await api.call("POST", `/sessions/${other}/landings`, {}),
    await api.call("POST", `/sessions/${other}/tests`),
  ];
  for (const result of results)
    expect(result).toMatchObject({ detail: "The repository of the session has been removed from the gateway." });
});
