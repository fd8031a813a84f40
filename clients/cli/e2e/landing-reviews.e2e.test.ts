import { expect, test } from "vitest";
import { sh } from "../../../server/repositories/deliveries/testing/test-review.ts";
import { answer, SHORTCUT, startReviewedLanding } from "../../../server/repositories/landings/testing/reviewed-landings.ts";
import { ADD_CALLER, RENAME } from "../../../server/repositories/landings/testing/test-landings.ts";
import { CommandProcess } from "../testing/command-process.ts";

test("a hold for new code offers a reviewer, and shows its findings", async () => {
  const { gateway, folder, ...api } = await startReviewedLanding();
  const run = (...args: string[]) => new CommandProcess([...args, "--url", gateway.url]).result;
  const id = await api.work(ADD_CALLER, SHORTCUT);
  await sh(folder, `${RENAME}; git commit -qam Rename`);
  expect(await run("land", id, "--reviewer", "unknown")).toMatchObject({ errors: expect.stringContaining("AGENT_NOT_FOUND") });
  expect(await run("land", id)).toMatchObject({ code: 5 });
  const offer = /diminuendo (landings review .*) AGENT/.exec((await run("landings", "show", id)).errors)?.[1] ?? "";
  api.reviewWith(answer({ "Unclear.": null }));
  expect(await run(...offer.split(" "), "reviewer")).toMatchObject({ code: 5 });
  expect((await run("landings", "show", id)).output).toContain("dismisses those that block):\n  lib/fee.sh (blocks the landing): Unclear.");
});
