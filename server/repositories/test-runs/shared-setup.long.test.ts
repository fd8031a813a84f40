import { expect, test } from "vitest";
import { createRepository } from "../../test/fixtures/git-repository.ts";
import { startRuns } from "./testing/test-runs.ts";

test("later sessions and test runs use the installation of a session with their own code, until a manifest changes", async () => {
  const location = await createRepository({
    ".gitignore": "node_modules",
    "package.json": '{"workspaces":["own"]}',
    "own/package.json": '{"name":"own"}',
    "own/code": "old",
  });
  const setupCommand = "npm install --no-package-lock --offline --no-audit";
  const { base, attempt, run, inNewSession } = await startRuns({ location, setupCommand });
  const command = "stat -c %y node_modules/.package-lock.json; cat node_modules/own/code";
  const first = await inNewSession(command);
  expect([first, await inNewSession(command)]).toEqual([expect.stringMatching(/\d\nold$/), first]);
  const outputWith = async (files: Record<string, string>) => (await run(await attempt(files), base, { setupCommand, command })).output;
  expect(await outputWith({ "own/code": "new" })).toBe(first.replace("old", "new"));
  const again = await outputWith({ "own/package.json": '{"name":"own","version":"2.0.0"}' });
  expect(again).toMatch(/\d\nold$/);
  expect(again).not.toBe(first);
});
