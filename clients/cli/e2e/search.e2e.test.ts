import { expect, test } from "vitest";
import { gatewayOfTest } from "../../testing/new-tenants.ts";
import { CommandProcess, type CommandResult } from "../testing/command-process.ts";

async function run(...args: readonly string[]): Promise<CommandResult> {
  return new CommandProcess(args, { env: { DIMINUENDO_URL: (await gatewayOfTest()).url, DIMINUENDO_TOKEN: "ada" } }).result;
}

test("a search prints where the words stand, without control characters", async () => {
  await run("run", "--agent", "echo", "--name", "Lunch", "Book the \u001b[2JCafé for noon");
  const found = await run("search", "noo", "book", "--type", "message", "--from", "1d", "--limit", "1");
  expect(found).toMatchObject({ code: 0, errors: expect.stringContaining("1 of 2 results.") });
  expect(found.output).toMatch(/^Lunch {2}message from the agent · [\d-]{10} \d\d:\d\d · [\da-f-]{36}\n {2}.*Book the .*Café for noon\n$/);
  expect(found.output).not.toContain("\u001b");
  expect(JSON.parse((await run("search", "lunch", "--json")).output)).toMatchObject([{ type: "session" }]);
  expect(await run("search", "dinner")).toMatchObject({ code: 0, output: "", errors: "Nothing found.\n" });
});
