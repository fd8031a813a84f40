import { readFile, stat } from "node:fs/promises";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { createRepository } from "../../../test/fixtures/git-repository.ts";
import { sh } from "../deliveries/testing/test-review.ts";
import { readConfig } from "./clone-config.ts";
import { copyFiles } from "./copy-files.ts";
import { copyHooksPath, copyIgnoreRules, missingHooks } from "./folder-rules.ts";
import { useLimits } from "./testing/clone-records.ts";

test("ignored files are copied with their modes up to the limits, and those of the clone are kept", async () => {
  const folder = await createRepository({ ".gitignore": "*.env\nother\n", "tracked.txt": "" });
  const clone = join(folder, "../clone");
  await sh(
    folder,
    `mkdir -p ../clone/.git; printf own > ../clone/a.env; printf 1 > a.env; printf 12 > b.env; chmod 700 b.env; printf 123 > c.env
    ln -s b.env d.env; touch e.env f.env other untracked.txt; ln -s .git g.env`,
  );
  useLimits({ copiedFiles: 3, copiedBytes: 4 });
  expect(await copyFiles(folder, ["*.env", "*.txt"], clone, new AbortController().signal)).toEqual([
    "Not copied, because they are not readable files within the folder: g.env.",
    expect.stringMatching(/limited to 3 files and .* MiB: c\.env, f\.env\.$/),
  ]);
  expect(await sh(clone, "echo *; cat .git/info/exclude *")).toBe("a.env b.env d.env e.env\n/a.env\n/b.env\n/d.env\nown1212");
  expect((await stat(join(clone, "b.env"))).mode & 0o777).toBe(0o700);
});

test("a clone gets the path of the hooks once it has them, and until then names those that it lacks", async () => {
  const folder = await createRepository({ "hooks/pre-commit": "", "hooks/commit-msg": "", "hooks/pre-push": "" });
  const clone = join(folder, "../clone");
  await sh(folder, "chmod +x hooks/*; git config core.hooksPath hooks; mkdir -p ../clone/.git; touch ../clone/hooks");
  await copyHooksPath(folder, clone);
  expect(await missingHooks(folder, clone)).toEqual([expect.stringContaining("hooks: pre-commit, commit-msg. A set-up")]);
  await sh(clone, "rm hooks; mkdir hooks");
  for (let times = 0; times < 2; times++) await copyHooksPath(folder, clone);
  expect([await readConfig(clone), await missingHooks(folder, clone)]).toEqual(["[core]\n\thooksPath = hooks\n", []]);
});

test("a clone ignores what the user's usual file names, unless that is too large", async () => {
  const folder = await createRepository();
  await sh(folder, "mkdir -p ../git ../clone/.git .git/info; echo usual > ../git/ignore; echo too-long > .git/info/exclude");
  vi.stubEnv("GIT_CONFIG_GLOBAL", "/dev/null");
  vi.stubEnv("XDG_CONFIG_HOME", join(folder, ".."));
  useLimits({ fileBytes: "usual\n".length });
  await copyIgnoreRules(folder, join(folder, "../clone"));
  expect(await readFile(join(folder, "../clone/.git/info/exclude"), "utf8")).toBe("usual\n");
});
