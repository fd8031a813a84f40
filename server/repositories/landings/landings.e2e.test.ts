import { expect, test } from "vitest";
import type { ChangedFilePage, Session } from "../../../generated/gateway/types.ts";
import { PATIENT } from "../comparisons/testing/test-comparisons.ts";
import { sh } from "../deliveries/testing/test-review.ts";
import { ADD_CALLER, RENAME, startLanding, TEST_COMMAND, USE_NEW_NAME } from "./testing/test-landings.ts";

const subjects = async (folder: string) => (await sh(folder, "git log --first-parent --reverse --format=%s main")).split("\n").slice(1);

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
  expect((await subjects(folder)).sort()).toEqual(["Invoice", "Notes", "Rename"]);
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
  expect(held).toMatchObject({ state: "held", reason: "tests_changed", message: expect.stringContaining("the approved tests fail") });
  expect(await subjects(folder)).toEqual(["Rename"]);
  const { items, from, to } = await api.call<ChangedFilePage>(
    "GET",
    `/sessions/${id}/changes?scope=since&checkpoint=${held.approvedCheckpoint}`,
  );
  expect(items.map(({ path }) => path)).toEqual(["tests/invoice.sh"]);
  expect(await api.approve(id, { tree: from })).toMatchObject({ code: "CONFLICT" });
  expect(await api.approve(id, { tree: to })).toMatchObject({ round: 0 });
  expect(await api.until(id)).toMatchObject({ state: "landed", repairs: 1 });
  expect(await subjects(folder)).toEqual(["Rename", "Work"]);
});
