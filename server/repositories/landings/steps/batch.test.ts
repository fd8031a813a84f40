import { join } from "node:path";
import { expect, test } from "vitest";
import { sh } from "../../deliveries/testing/test-review.ts";
import { createGates, entriesOf, writeHooks } from "../testing/gates.ts";
import { SHOP, startLanding } from "../testing/test-landings.ts";

const SLOW = { timeout: 120_000 };

/** Starts a landing whose tests are paused, so that later ones wait together. */
async function start() {
  const gates = await createGates();
  const api = await startLanding(SHOP, { testCommand: gates.at("test") });
  const approve = async (name: string) => {
    const id = await api.work(`touch ${name}`);
    await api.land(id, { commitMessage: name, maxRounds: 0 });
    return id;
  };
  gates.close("test");
  await approve("first");
  await gates.reached("test");
  return { ...api, gates, approve };
}

test("a member that is stopped while the commits of its batch are created is not merged", SLOW, async () => {
  const { folder, gates, approve, ...api } = await start();
  writeHooks(join(folder, ".git"), { "pre-merge-commit": `[ ! -e last ] || { ${gates.at("hook")}; }` });
  const [leader, stopped, last] = [await approve("leader"), await approve("stopped"), await approve("last")];
  gates.close("hook");
  gates.open("test");
  await gates.reached("hook");
  expect(await api.stop(stopped)).toMatchObject({ state: "merging" });
  gates.open("hook");
  const ends = await Promise.all([leader, stopped, last].map((id) => api.until(id)));
  expect(ends.map(({ state }) => state)).toEqual(["landed", "stopped", "landed"]);
  expect(await entriesOf(folder)).toEqual(["first", "leader", "last"]);
});

test("work that was approved with another test command does not pass by the run of a batch", SLOW, async () => {
  const { folder, gates, approve, ...api } = await start();
  await approve("leader");
  await api.call("PATCH", `/repositories/${api.repositoryId}`, { testCommand: "[ ! -e broken ]" });
  const broken = await approve("broken");
  gates.open("test");
  expect(await api.until(broken)).toMatchObject({ state: "held", reason: "limit" });
  expect(await entriesOf(folder)).toEqual(["first", "leader"]);
});

test("a member does not bring back a commit that was removed from the base while its batch was tested", SLOW, async () => {
  const { folder, gates, approve, ...api } = await start();
  const leader = await approve("leader");
  await sh(folder, "touch secret; git add .; git commit -qm Secret");
  const member = await approve("member");
  // The base has moved, so the first landing is tested again, now with the others.
  await gates.next("test");
  await sh(folder, "git reset -q --hard HEAD~");
  gates.open("test");
  expect(await api.until(member)).toMatchObject({ state: "held", message: expect.stringContaining("was rewritten") });
  await api.until(leader);
  expect(await entriesOf(folder)).toEqual(["first", "leader"]);
});
