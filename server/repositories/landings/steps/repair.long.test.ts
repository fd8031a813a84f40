import { expect, test } from "vitest";
import { LINES } from "../../deliveries/testing/test-delivery.ts";
import { sh } from "../../deliveries/testing/test-review.ts";
import { startLanding } from "../testing/test-landings.ts";

test("a conflict without markers is unresolved until the agent edits or stages the file, and then needs a reader", async () => {
  const { folder, work, land, until } = await startLanding({ ".gitattributes": "lock -merge\n", lock: LINES }, { testCommand: "true" });
  const edit = (word: string) => `echo ${word} >> lock`;
  const [idle, deciding] = [await work(edit("idle"), "true"), await work(edit("deciding"), "git add lock")];
  await sh(folder, "{ echo user; git show HEAD:lock; } > lock; git commit -qam user");
  await land(idle, { way: "folder" });
  expect(await until(idle)).toMatchObject({ state: "held", message: expect.stringContaining("left conflicts in lock") });
  expect(await sh(folder, "git log -1 --format=%s")).toBe("user");
  await land(deciding, { way: "folder" });
  expect(await until(deciding)).toMatchObject({ reason: "unread", repairs: 1 });
});
