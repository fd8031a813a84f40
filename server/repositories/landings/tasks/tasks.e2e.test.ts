import { expect, test } from "vitest";
import type { Comparison, LandingPage } from "../../../../generated/gateway/types.ts";
import { createRepository } from "../../../test/fixtures/git-repository.ts";
import { PATIENT } from "../../comparisons/testing/test-comparisons.ts";
import { sh } from "../../deliveries/testing/test-review.ts";
import { entriesOf } from "../testing/gates.ts";
import { answer, effectsOf, startReviewedLanding } from "../testing/reviewed-landings.ts";
import { ADD_CALLER, RENAME, SHOP, TEST_COMMAND } from "../testing/test-landings.ts";

const held = (reason: string, text: string) => ({ state: "held", reason, message: expect.stringContaining(text) });

test("a task starts on the landed code of those before it, also of another repository, and lands as one reviewed commit", async () => {
  const { folder, gates, task, reviews, ...api } = await startReviewedLanding(() => ({ setupCommand: "ls lib > .git/installed" }));
  const library = await createRepository(SHOP);
  const { id: libraryId } = await api.post("/repositories", { kind: "folder", location: library, testCommand: TEST_COMMAND });
  gates.close("first");
  const hidden = "echo x > key.txt; git add key.txt; git commit -qm Key; git rm -q key.txt";
  const first = await task(`${gates.at("first")}; ${hidden}; ${ADD_CALLER}`, { job: "Shop", commitMessage: "Invoice" });
  const { id: other } = await api.post("/sessions", { agentType: "author", source: { repositoryId: libraryId } });
  await api.post(`/sessions/${other}/landings`, { task: "echo More >> notes.txt; exit 0", skipReview: true });
  // Its set-up has run before the predecessor lands.
  const second = await api.work("true");
  const body = { task: "cp .git/installed seen.txt; exit 0", after: [first, other], job: "Shop", reviewer: "reviewer" };
  expect(await api.land(second, body)).toMatchObject({ ...body, state: "waiting", reason: "other_tasks", isTaskDue: true });
  await gates.reached("first");
  expect(await api.latest(first)).toMatchObject({ state: "working", isApprovedInAdvance: true });
  expect(await api.latest(first)).not.toHaveProperty("message");
  expect(await api.until(other)).toMatchObject({ state: "landed", isUnread: true });
  await expect.poll(() => api.latest(second)).toMatchObject({ waitsFor: first, message: `It waits for ${first.slice(0, 8)}.` });
  await api.call("PATCH", `/repositories/${api.repositoryId}`, { testTimeLimitMs: 500_000 });
  expect(await api.retry(second)).toMatchObject({ state: "waiting", waitsFor: first });
  expect(await api.call("GET", "/audit?type=landing.retried")).toMatchObject({ items: [{ subject: `sessions/${second}` }] });
  gates.open("first");

  expect(await api.until(second)).toMatchObject({ state: "landed", reviewer: "reviewer" });
  expect(await api.latest(first)).toMatchObject({ state: "landed", newTests: { failWithoutChange: true } });
  expect(await sh(folder, "cat seen.txt")).toContain("invoice.sh");
  expect(await sh(folder, "git log --reverse --format=%s")).toMatch(/^[^\n]*\nInvoice\nWork$/);
  const [{ text } = {}] = await api.events((await reviews.until(first)).reviewerSessionId ?? "", "turn_started");
  expect(text).toMatch(/No person reads this change.*## Task.*invoice.*## Diff.*\+invoice\(\)/s);
  const { items } = await api.call<LandingPage>("GET", "/landings?job=Shop");
  expect(items.map(({ sessionId, task }) => [sessionId, task])).toEqual([second, first].map((id) => [id, undefined]));
});

test("work that weakens tests, edits CI or changes nothing is held, also without a reviewer", async () => {
  const { folder, task, ...api } = await startReviewedLanding();
  const cases = [
    ["rm tests/fee.sh; echo true > tests/other.sh", {}, held("tests_changed", "The work has deleted tests/fee.sh")],
    [RENAME, {}, held("tests_changed", "The existing tests fail on the new code")],
    ["mkdir .ci; echo x > .ci/run", { changesTests: ["*"] }, held("protected_files", ".ci/run")],
    [`echo '{"scripts":{"prepare":"x"}}' > package.json`, { changesTests: ["*"] }, held("protected_files", "package.json")],
    ["echo It is done already", {}, { ...held("task_failed", "changed nothing. The agent wrote: It is done already"), isTaskDue: true }],
  ] as const;
  const ids = [];
  for (const [script, body] of cases) ids.push(await task(script, { ...body, skipReview: true } as object));
  for (const [index, id] of ids.entries()) expect(await api.until(id)).toMatchObject(cases[index]?.[2] ?? {});
  expect(await entriesOf(folder)).toEqual([]);

  expect(await api.until(await task(RENAME, { changesTests: ["tests/fee.sh"] }))).toMatchObject({ state: "landed" });
});

test("a reproduced finding is repaired and read again, and a rejection continues from the present files", async () => {
  const { folder, task, gates, reviewWith, ...api } = await startReviewedLanding();
  const script = "case $PROMPT in *rejected*) echo Checked >> notes.txt;; *) echo 'tax() { echo 1; }' > lib/tax.sh;; esac";
  reviewWith(
    `if grep -q 2 lib/tax.sh; then ${answer({ "Notes are missing.": null })}; else\n${answer({ "Wrong.": '[ "$(tax)" = 2 ]' })}\nfi`,
  );
  const id = await task(script.replace("rejected", "reject[e]d"), { commitMessage: "Tax" }, "sed -i s/1/2/ lib/tax.sh");
  const landing = await api.until(id);
  expect(landing).toMatchObject({ ...held("findings", "Notes are missing."), repairs: 1 });
  expect(effectsOf(landing)).toEqual(["Notes are missing. blocking", "Wrong. fixed"]);

  reviewWith(answer());
  await api.reject(id, "Add notes");
  expect(await api.until(id)).toMatchObject({ state: "landed" });
  expect(await sh(folder, "git log -1 --format=%s; git rev-list --count main; cat lib/tax.sh notes.txt")).toBe(
    "Tax\n2\ntax() { echo 2; }\nNotes\nChecked",
  );
});

test("the reviewer of a long task is told to read the rest in its copy", async () => {
  const { task, reviews, ...api } = await startReviewedLanding();
  const id = await task("seq 9000 > numbers.txt; seq 90000 > package-lock.json");
  expect(await api.until(id)).toMatchObject({ state: "landed" });
  const [{ text } = {}] = await api.events((await reviews.until(id)).reviewerSessionId ?? "", "turn_started");
  expect(text).toMatch(/only an excerpt.*git diff \w+ --stat.*package-lock.json/s);
  expect(await api.until(await task("seq 90000 > numbers.txt"))).toMatchObject(held("unread", "too long"));
});

test("a stopped predecessor holds the next task until it is landing again, or that task is approved", async () => {
  const { task, ...api } = await startReviewedLanding();
  const first = await task("true", { job: "Files" });
  const [second, third] = [await task("echo 2 > two.txt", { after: [first] }), await task("echo 3 > three.txt", { after: [first] })];
  const last = await task("cat two.txt one.txt > all.txt", { after: [second] });
  expect(await api.call("GET", `/sessions/${last}`)).toMatchObject({ name: "cat two.txt one.txt > all.txt" });
  await expect
    .poll(() => api.latest(last))
    .toMatchObject({ state: "waiting", waitsFor: first, needsPerson: true, message: expect.stringContaining("is held") });

  await api.post("/turns", { sessionId: first, text: "echo 1 > one.txt" });
  for (const id of [second, third]) expect(await api.until(id)).toMatchObject({ ...held("other_tasks", "was stopped"), waitsFor: first });
  expect(await api.reject(third, "No")).toMatchObject({ code: "INVALID_STATE" });
  expect(await api.approve(third, { tree: "a".repeat(40) })).toMatchObject({ code: "INVALID_MESSAGE" });
  await api.approve(third);
  expect(await api.until(third)).toMatchObject({ state: "landed" });

  expect(await api.call("POST", `/sessions/${first}/landings`, { after: [last] })).toMatchObject({
    detail: `The landing cannot wait for ${last.slice(0, 8)}, because it would then wait for itself.`,
    details: [{ path: "/body/after/0" }],
  });
  expect(await api.land(first)).toMatchObject({ job: "Files" });
  expect(await api.until(last, ["landed"])).toMatchObject({ repairs: 0 });
  expect(await sh(api.folder, "cat all.txt")).toBe("2\n1");
});

test("a task does not start on a base that lacks the landed work", async () => {
  const { folder, task, ...api } = await startReviewedLanding();
  const first = await task("echo 1 > one.txt");
  const { commit } = await api.until(first);
  await sh(folder, "git reset -q --hard HEAD~");
  const second = await task("cp one.txt two.txt", { after: [first] });
  await expect.poll(async () => (await api.latest(second)).message).toContain("has landed, but main lacks its commit");
  expect(await api.events(second, "turn_started")).toEqual([]);
  await sh(folder, `git reset -q --hard ${commit}`);
  expect(await api.until(second)).toMatchObject({ state: "landed" });
});

test("a task that the user's own file blocks is tried again without an approval of its files", async () => {
  const { folder, task, ...api } = await startReviewedLanding();
  await sh(folder, "echo Mine >> notes.txt");
  const id = await task("echo Theirs >> notes.txt", { skipReview: true });
  expect(await api.until(id)).toMatchObject(held("blocked", "notes.txt"));
  await sh(folder, "git checkout -q notes.txt");
  await api.retry(id);
  expect(await api.until(id)).toMatchObject({ state: "landed", isUnread: true, isApprovedInAdvance: true });
});

test("options that would be ignored, and sessions that cannot land, start nothing", async () => {
  const { repositoryId, ...api } = await startReviewedLanding();
  const { id } = await api.post("/sessions", { agentType: "author", source: { repositoryId } });
  const { id: chat } = await api.post("/sessions", { agentType: "author" });
  const land = (body: object) => api.call("POST", `/sessions/${id}/landings`, body);
  const bodies = {
    "/tree": { task: "x", tree: "a".repeat(40) },
    "/task": { task: " " },
    "/changesTests": { changesTests: ["x"] },
    "/skipReview": { task: "x", skipReview: true, reviewer: "reviewer" },
    "/maxCost": { task: "x", maxCost: "1" },
    "/after/0": { task: "x", after: [chat] },
  };
  for (const [path, body] of Object.entries(bodies)) expect(await land(body)).toMatchObject({ details: [{ path: `/body${path}` }] });
  for (const after of [id, crypto.randomUUID()]) expect(await land({ task: "x", after: [after] })).toMatchObject({ status: 400 });
  expect(await api.latest(id)).toBeUndefined();
});

test("a task after a session that is compared starts when the kept attempt has landed", async () => {
  const { folder, task, repositoryId, ...api } = await startReviewedLanding();
  const { id: origin } = await api.post("/sessions", { agentType: "author", source: { repositoryId } });
  const next = await task("cp kept.txt seen.txt", { after: [origin], skipReview: true });
  const body = { text: "echo Kept > kept.txt", attempts: [{ agentType: "author" }, { agentType: "author" }] };
  const { id, attempts } = await api.post<Comparison>(`/sessions/${origin}/comparisons`, body);
  await expect.poll(() => api.call("GET", `/comparisons/${id}`), PATIENT).toMatchObject({ state: "ready" });
  const sessionId = attempts[0]?.sessionId ?? "";
  await api.post(`/comparisons/${id}/keep`, { sessionId });
  await api.land(sessionId);
  expect(await api.until(next)).toMatchObject({ state: "landed", after: [origin] });
  expect(await sh(folder, "cat seen.txt")).toBe("Kept");
});
