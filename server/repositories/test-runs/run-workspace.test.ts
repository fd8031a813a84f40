import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { SessionSource } from "../../../generated/gateway/types.ts";
import { createRepository } from "../../test/fixtures/git-repository.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { startRuns } from "./testing/test-runs.ts";

test("without a sandbox, the tests of a fork's pull request do not run before it is accepted", async () => {
  const { base, run, record } = await startRuns({ location: await createRepository() });
  const session = { ...record, source: { ...(record.source as SessionSource), pullRequest: 12, forkCommit: "1".repeat(40) } };
  const message = expect.stringContaining("nobody has accepted the code of this pull request");
  expect(await run(base, base, { command: "echo ran", session })).toMatchObject({ status: "error", output: "", message });
  expect(await run(base, base, { command: "echo ran" })).toMatchObject({ status: "passed", output: "ran\n" });
});

test("runs without a set-up command also share their workspace", async () => {
  const { base, attempt, run } = await startRuns({ location: await createRepository({ "code.js": "old" }) });
  const changed = await attempt({ "new.js": "new" }, "code.js");
  const given = { command: "pwd | cksum; cat *.js; echo left > left.js" };
  const { output } = await run(base, base, given);
  expect(output).toMatch(/\nold$/);
  expect([(await run(changed, base, given)).output, (await run(base, base, given)).output]).toEqual([output.replace("old", "new"), output]);
});

test("a fix command gets a copy of the set-up only if it could write into a package cache", async () => {
  const [location, cache] = [await createRepository({ "code.js": "old" }), join(await temporaryFolder(), "package")];
  await writeFile(cache, "cached");
  const { base, run, runner, scratchFolders } = await startRuns({ location });
  const given = { isFix: true, command: "ls -i code.js | cmp -s - inode || echo copied; echo spoiled > installed" } as const;
  const fixAfter = (install: string) => run(base, base, { ...given, setupCommand: `${install} ${cache} installed; ls -i code.js > inode` });
  expect(await fixAfter("cp")).toMatchObject({ status: "passed", output: "" });
  expect(await fixAfter("ln")).toMatchObject({ status: "passed", output: "copied\n" });
  expect(await readFile(cache, "utf8")).toBe("cached");
  await runner.release("one");
  expect(await scratchFolders()).toEqual([]);
});
