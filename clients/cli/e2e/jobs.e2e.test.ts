import { expect, test } from "vitest";
import { changeJob, storeJob } from "../../../server/test/fixtures/stored-job.ts";
import { shareGateway } from "../../testing/gateway-process.ts";
import { CommandProcess, type CommandResult } from "../testing/command-process.ts";

const gateway = shareGateway();

async function run(...args: readonly string[]): Promise<CommandResult> {
  return new CommandProcess(["jobs", ...args], { env: { DIMINUENDO_URL: (await gateway()).url, DIMINUENDO_TOKEN: "ada" } }).result;
}

test("jobs are listed, cancelled and run again", async () => {
  expect(await run("list")).toMatchObject({ code: 0, output: "", errors: "No jobs.\n" });
  const id = storeJob((await gateway()).dataDir, "dev");
  expect((await run("list", "--state", "queued")).output).toMatch(new RegExp(`^ID .*\n${id} +test\\.run +queued `));
  expect((await run("cancel", id)).output).toMatch(/^State +cancelled$/m);
  expect(JSON.parse((await run("list", "--type", "test.run", "--json")).output)).toMatchObject([{ id, state: "cancelled" }]);
  expect((await run("retry", id)).output).toMatch(/^State +queued$/m);
  changeJob((await gateway()).dataDir, "dev", id, { state: "dead", ended_at: Date.now(), run_at: null });
  expect((await run("show", id)).output).toMatch(/^State +dead$/m);
  expect(await run("retry", "--type", "test.run")).toMatchObject({ code: 0, errors: "1 job runs again.\n" });
  expect(await run("retry")).toMatchObject({ code: 2 });
  expect(await run("show", "00000000-0000-4000-8000-000000000000")).toMatchObject({ code: 1, output: "" });
});
