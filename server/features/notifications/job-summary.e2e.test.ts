import { expect, test } from "vitest";
import type { InboxPage, JobPage, NewLanding } from "../../../generated/gateway/types.ts";
import { PATIENT } from "../../repositories/comparisons/testing/test-comparisons.ts";
import { answer } from "../../repositories/landings/testing/reviewed-landings.ts";
import { SHOP, startLanding } from "../../repositories/landings/testing/test-landings.ts";

async function startJob() {
  const api = await startLanding({ ...SHOP, "review.sh": `test ! -e crash || exit 1\n${answer()}\n` });
  await api.call("PUT", "/me/notifications", { channels: { turnEnded: ["inbox"] } });
  const create = async () => (await api.post("/sessions", { agentType: "author", source: { repositoryId: api.repositoryId } })).id;
  /** The shell must not read the rules that follow the task. */
  const begin = (id: string, script: string, fields: NewLanding = {}) =>
    api.land(id, { task: `${script}; echo Done; exit`, job: "Refunds", reviewer: "reviewer", ...fields });
  /** Expects these notifications, and that no further one is planned. */
  async function expectInbox(expected: readonly object[]): Promise<void> {
    const read = async () => (await api.call<InboxPage>("GET", "/inbox")).items.toSorted((a, b) => a.kind.localeCompare(b.kind));
    await expect.poll(read, PATIENT).toMatchObject(expected);
    await expect.poll(async () => (await api.call<JobPage>("GET", "/jobs?type=notification.notify")).items, PATIENT).toEqual([]);
    expect(await read()).toMatchObject(expected);
  }
  return { ...api, create, begin, expectInbox };
}

test("a job notifies once of a held task, and once whenever it comes to rest", async () => {
  const { create, begin, expectInbox, approve } = await startJob();
  const [first, held, behind] = [await create(), await create(), await create()];
  await begin(behind, "touch three", { after: [held] });
  await begin(held, "touch crash", { after: [first] });
  await begin(first, "touch one");
  const text = `Tasks landed: 1 of 3.\n\nHeld for you: ${held.slice(0, 8)}.\n\nWaiting behind these: ${behind.slice(0, 8)}.`;
  const summary = { kind: "report", title: "Refunds", sessionId: held, text };
  await expectInbox([{ kind: "landingHeld", sessionId: held }, summary]);
  await approve(held);
  // The base has the file that makes the reviewer fail.
  const again = { kind: "report", sessionId: behind, text: expect.stringMatching(/^Tasks landed: 2 of 3.\n\nHeld for you: \w+\.$/) };
  await expectInbox([{ sessionId: behind }, { sessionId: held, closedAt: expect.any(String) }, again, summary]);
});

test("stopping all tasks of a job notifies nobody", async () => {
  const { create, begin, expectInbox, until, stop } = await startJob();
  const [first, second, other] = [await create(), await create(), await create()];
  await begin(first, "sleep 60");
  await begin(second, "touch two", { after: [first] });
  await until(first, ["working"]);
  for (const id of [second, first]) await stop(id);
  await until(first);
  await begin(other, "touch one", { job: "Other" });
  await expectInbox([{ kind: "report", title: "Other", text: "Tasks landed: 1 of 1." }]);
});

test("deleting the last open task of a job sends its summary, and repeats no other one", async () => {
  const { create, begin, expectInbox, until, call } = await startJob();
  const [first, deleted, other] = [await create(), await create(), await create()];
  await begin(deleted, "sleep 60");
  await begin(first, "touch one");
  await until(first);
  await begin(other, "touch two", { job: "Other" });
  await expectInbox([{ title: "Other" }]);
  await call("DELETE", `/sessions/${deleted}`);
  await expectInbox([{ kind: "report", title: "Refunds", text: "Tasks landed: 1 of 1." }, { title: "Other" }]);
});
