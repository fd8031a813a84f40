import { readFile, rm, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { AgentCatalogue } from "../../../server/agents/catalogue.ts";
import { SHELL_AGENT } from "../../../server/agents/sandbox/testing/shell-agent-entry.ts";
import { SHOP, TEST_COMMAND } from "../../../server/repositories/landings/testing/test-landings.ts";
import { createRepository } from "../../../server/test/fixtures/git-repository.ts";
import { startTestGateway } from "../../../server/test/fixtures/test-gateway.ts";
import { CommandProcess } from "../testing/command-process.ts";

/** Proposes `plan.json`, finds nothing in a review, and otherwise runs the first line of its prompt. */
const SCRIPT = `case $PROMPT in "Split the job"*) cat plan.json;; "Review the change"*) echo '{"findings":[]}';; *) eval "$(echo "$PROMPT" | head -1)";; esac`;
const PLAN = {
  name: "Refunds",
  tasks: [
    { name: "Copy", prompt: "cp a.txt b.txt", after: ["Write"] },
    { name: "Write", prompt: "echo A > a.txt", after: [] },
    { name: "Idle", prompt: "true", after: [] },
    { name: "Behind", prompt: "echo C > c.txt", after: ["Idle", "Copy"] },
  ],
};

async function start() {
  const folder = await createRepository({ ...SHOP, "plan.json": JSON.stringify(PLAN) });
  const catalogue = new AgentCatalogue({ shell: { ...SHELL_AGENT, outlivesGateway: false, env: { SCRIPT, LOADS_SESSION: "1" } } });
  const { url } = await startTestGateway({ catalogue, env: { REPOSITORY_ROOTS: `*=${dirname(folder)}` } });
  const run = (...args: string[]) => new CommandProcess([...args, "--url", url]).result;
  const id = (await run("repositories", "add", folder)).output.trim();
  await run("repositories", "update", id, "--test", TEST_COMMAND);
  const task = (prompt: string, ...options: string[]) => run("run", prompt, "--agent", "shell", "--source", id, ...options);
  const sessions = async () => JSON.parse((await run("sessions", "list", "--json")).output);
  return { folder, run, task, sessions };
}

test("a task lands after another one, and a rejected one leaves no session", async () => {
  const { folder, task, sessions } = await start();
  expect(await task("true", "--land", "--reviewer", "unknown")).toMatchObject({ code: 1 });
  expect(await sessions()).toEqual([]);
  const first = await task("echo A > a.txt", "--land", "--detach");
  expect(first).toMatchObject({ code: 0, errors: expect.stringMatching(/No person will read.*reviewed by shell/) });
  const second = await task("cp a.txt b.txt", "--land", "--no-review", "--after", first.output.slice(0, 8));
  expect(second).toMatchObject({ code: 0, output: expect.stringContaining("1 of 1 landed, 1 unread.") });
  expect(await readFile(join(folder, "b.txt"), "utf8")).toBe("A\n");
}, 120_000);

test("a plan starts only once it is valid and confirmed, and its view ends behind a held task", async () => {
  const { folder, run, task, sessions } = await start();
  const { sessionId } = JSON.parse((await task("true", "--json")).output);
  const shown = await run("split", sessionId);
  expect(shown).toMatchObject({ code: 2, errors: expect.stringMatching(/2\. Copy \(after 1\)\n.*cp a\.txt.*has no price/s) });
  const [, file = ""] = /--plan (\S+) --yes/.exec(shown.errors) ?? [];
  const invalid = join(dirname(folder), "invalid.json");
  await writeFile(invalid, JSON.stringify({ ...PLAN, tasks: [PLAN.tasks[0]] }));
  expect(await run("split", sessionId, "--plan", invalid, "--yes")).toMatchObject({
    code: 1,
    errors: expect.stringContaining("no task has"),
  });
  expect(await sessions()).toHaveLength(1);

  const job = (await run("split", sessionId, "--plan", file, "--yes", "--detach")).output.trim();
  const ended = await run("split", sessionId, "--plan", file, "--yes");
  await rm(dirname(file), { recursive: true });
  expect(ended.output).toContain("2 of 4 landed. 1 is held. 1 waits behind a held task.");
  expect(ended).toMatchObject({ code: 5, errors: expect.stringContaining("Continue its task with: diminuendo landings approve") });
  expect(await run("landings", "follow")).toMatchObject({ code: 5, output: ended.output });
  expect(await run("landings", "follow", PLAN.name)).toMatchObject({ code: 5, output: ended.output });
  expect(await run("landings", "stop-all", job)).toMatchObject({ code: 0, output: expect.stringContaining("2 were stopped.") });
}, 120_000);
