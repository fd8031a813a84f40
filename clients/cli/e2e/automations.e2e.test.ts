import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../../server/test/fixtures/temporary-folder.ts";
import { gatewayOfTest } from "../../testing/new-tenants.ts";
import { CommandProcess, type CommandResult } from "../testing/command-process.ts";

async function run(...args: readonly string[]): Promise<CommandResult> {
  return new CommandProcess(["automations", ...args], { env: { DIMINUENDO_URL: (await gatewayOfTest()).url, DIMINUENDO_TOKEN: "ada" } })
    .result;
}

test("an automation is created, planned, run, paused and deleted", async () => {
  const created = await run("create", "Report", "Hello", "--agent", "echo", "--cron", "0 9 * * *", "--time-zone", "Asia/Kolkata");
  expect(created).toMatchObject({
    code: 0,
    output: expect.stringMatching(/^[\da-f-]{36}\n$/),
    errors: expect.stringContaining("03:30 UTC"),
  });
  const id = created.output.trim();
  expect((await run("next", id, "--count", "2")).output).toMatch(/^(\S+T03:30:00\.000Z\n){2}$/);
  expect(await run("run", id)).toMatchObject({ code: 0, output: expect.stringMatching(/^[\da-f-]{36}\n$/) });
  await expect.poll(async () => (await run("runs", id)).output, { interval: 100 }).toMatch(/ succeeded +user /);
  expect(await run("pause", id)).toMatchObject({ code: 0, errors: "Paused the automation.\n" });
  expect((await run("list")).output).toMatch(new RegExp(`^${id} +paused +succeeded +Report$`, "m"));
  expect(await run("delete", id)).toMatchObject({ code: 0 });
  expect(await run("create", "Report", "Hello", "--cron", "0 25 * * *")).toMatchObject({
    code: 1,
    errors: expect.stringContaining("cron"),
  });
});

test("the options of a landing require --land", async () => {
  const options = ["--reviewer", "echo", "--no-review", "--changes-tests", "tests/", "--max-minutes", "5"];
  expect(await run("create", "Tidy", "Go", ...options)).toMatchObject({ code: 2, errors: expect.stringContaining("require --land") });
  const contradictory = await run("create", "Tidy", "Go", "--land", "folder", ...options);
  expect(contradictory).toMatchObject({ code: 1, errors: expect.stringContaining("excludes a reviewer") });
});

test("an automation is defined by a file, and its decisions are made", async () => {
  const file = join(await temporaryFolder(), "release.json");
  const steps = ["first", "second"].map((name) => ({ type: "approval", name, question: "Continue?" }));
  await writeFile(file, `\uFEFF${JSON.stringify({ name: "Release", steps, triggers: [{ type: "webhook", scheme: "none" }] })}`);
  const created = await run("define", file);
  expect(created).toMatchObject({ code: 0, errors: expect.stringMatching(/Requests go to http\S+\/hooks\//) });
  const id = created.output.trim();
  const runId = (await run("run", id)).output.trim();
  const status = async () => (await run("runs", id)).output;
  await expect.poll(status, { interval: 100 }).toContain(" waiting ");
  expect(await run("approve", runId, "first", "--comment", "Quickly")).toMatchObject({ code: 0, errors: "Approved the step.\n" });
  await expect.poll(status, { interval: 100 }).toContain(" waiting ");
  expect(await run("reject", runId, "second")).toMatchObject({ code: 0, errors: "Rejected the step.\n" });
  await expect.poll(status, { interval: 100 }).toContain(" cancelled ");
  expect(await run("retry", runId)).toMatchObject({ code: 0, output: expect.stringMatching(/^[\da-f-]{36}\n$/) });
  expect(await status()).toContain(" cancelled, repeated ");
  await writeFile(file, '{"name": "Renamed"}');
  expect(await run("define", file, "--id", id)).toMatchObject({ code: 0, output: `${id}\n` });
  expect(JSON.parse((await run("show", id)).output)).toMatchObject({ id, name: "Renamed" });
  await writeFile(file, "{");
  expect(await run("define", file)).toMatchObject({ code: 2, errors: expect.stringContaining("is not valid JSON") });
});

test("the list of runs shows why a result is not at GitHub", async () => {
  const file = join(await temporaryFolder(), "report.json");
  const github = { post: "comment", repository: "acme/website", number: 7 };
  await writeFile(file, JSON.stringify({ name: "Report", agentType: "echo", prompt: "Hello", github }));
  const id = (await run("define", file)).output.trim();
  await run("run", id);
  await expect
    .poll(async () => (await run("runs", id)).output, { interval: 100 })
    .toMatch(/succeeded .*GitHub: failed\. GitHub is not connected/);
});

test("a retention policy is previewed, saved only when confirmed, and removed", async () => {
  const env = { DIMINUENDO_URL: (await gatewayOfTest()).url, DIMINUENDO_TOKEN: "ada" };
  const retention = (...args: string[]) => new CommandProcess(["retention", ...args], { env }).result;
  const automation = ["--automation", (await run("create", "Report", "Hello", "--agent", "echo")).output.trim()];
  await retention("set", "--delete-after", "30", "--yes");
  expect((await retention("set", "--delete-after", "1")).errors).toMatch(/permanently delete 0.*Confirm with --yes/s);
  await retention("set", "--archive-after", "1", "--yes", ...automation);
  expect((await retention("preview", ...automation)).output).toMatch(/archived after 1 day .*\n.*tenant.*deleted after 30 days/);
  await retention("off");
  expect((await retention("preview")).output).toBe("No retention policy is set.\n");
});
