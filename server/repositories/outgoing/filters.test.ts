import { expect, test } from "vitest";
import { startReview } from "../deliveries/testing/test-review.ts";
import { deliver, filteredFolder } from "../drivers/testing/test-filters.ts";

test.each([
  ["turns the filter off", "echo plain > secrets/b; git -c filter.crypt.clean=cat add secrets/b; git commit -qm B"],
  ["overrides the rule", "echo '* -filter' > .git/info/attributes; echo plain > secrets/b; git add secrets/b; git commit -qm B"],
  ["deletes the rule", "git rm -q .gitattributes; echo plain > secrets/b; git add secrets/b; git commit -qm B"],
  [
    "replaces the rule",
    "echo 'secrets/** filter=other' > .gitattributes; echo plain > secrets/b; git add .gitattributes secrets/b; git commit -qm B",
  ],
  [
    "repairs it later",
    "echo plain > secrets/b; git -c filter.crypt.clean=cat add secrets/b; git commit -qm B; git rm -qf secrets/b; git commit -qm C",
  ],
])("a commit of an agent that %s stays in the session", { timeout: 120_000 }, async (_name, script) => {
  const review = await startReview(await filteredFolder());
  await review.work(script);
  expect((await deliver(review)).detail).toContain("The git filter crypt was not applied to secrets/b.");
});
