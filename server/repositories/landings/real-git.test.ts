import { expect, test } from "vitest";
import { sh } from "../deliveries/testing/test-review.ts";
import { createGates, entriesOf } from "./testing/gates.ts";
import { SHOP, startLanding, TEST_COMMAND } from "./testing/test-landings.ts";

const KEEP_BOTH = "sed -i '/^[<=>]/d' notes.txt";

test.each([
  ["keeps both sides", KEEP_BOTH, "landed", "Notes\nTwo\nOne"],
  ["drops the other side", `${KEEP_BOTH}; sed -i /One/d notes.txt`, "unread", "Notes\nOne"],
  ["also ends the tests early", `${KEEP_BOTH}; echo 'exit 0' >> lib/fee.sh`, "unread", "Notes\nOne"],
])("a repair that %s", { timeout: 120_000 }, async (_name, repair, outcome, notes) => {
  const { folder, ...api } = await startLanding();
  const id = await api.work("echo Two >> notes.txt", repair);
  await sh(folder, "echo One >> notes.txt; git commit -qam Notes");
  await api.land(id);
  const { state, reason = state } = await api.until(id);
  expect([reason, await sh(folder, "git show main:notes.txt")]).toEqual([outcome, notes]);
});

test("a merge with a commit that arrives during the tests is tested before it is written", { timeout: 120_000 }, async () => {
  const gates = await createGates();
  const { folder, ...api } = await startLanding(SHOP, { testCommand: `${gates.at("test")}; ${TEST_COMMAND}` });
  const id = await api.work("echo '[ ! -e other ]' > tests/alone.sh");
  gates.close("test");
  await api.land(id, { maxRounds: 0 });
  await gates.reached("test");
  await sh(folder, "touch other; git add .; git commit -qm Other");
  gates.open("test");
  expect(await api.until(id)).toMatchObject({ state: "held", reason: "limit" });
  expect(await entriesOf(folder)).toEqual(["Other"]);
});
