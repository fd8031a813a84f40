import { expect, test } from "vitest";
import { createRepository } from "../../../test/fixtures/git-repository.ts";
import { startRuns } from "./testing/test-runs.ts";

test("without a sandbox, the tests of a fork's pull request do not run before it is accepted", async () => {
  const { base, run, record } = await startRuns({ location: await createRepository() });
  const session = { ...record, source: record.source && { ...record.source, pullRequest: 12, forkCommit: "1".repeat(40) } };
  const message = expect.stringContaining("nobody has accepted the code of this pull request");
  expect(await run(base, base, { command: "echo ran", session })).toMatchObject({ status: "error", output: "", message });
  expect(await run(base, base, { command: "echo ran" })).toMatchObject({ status: "passed", output: "ran\n" });
});
