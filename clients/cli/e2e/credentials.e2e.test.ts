import { expect, test } from "vitest";
import { shareGateway } from "../../testing/gateway-process.ts";
import { CommandProcess, type CommandResult } from "../testing/command-process.ts";

const gateway = shareGateway();

async function run(args: readonly string[], input = ""): Promise<CommandResult> {
  const env = { DIMINUENDO_URL: (await gateway()).url, DIMINUENDO_TOKEN: "ada" };
  return new CommandProcess(["credentials", ...args], { input, env }).result;
}

test("a credential is read from standard input, listed without its value, encrypted again and removed", async () => {
  const stored = await run(["set", "GITLAB_TOKEN"], "a secret value\n");
  expect(stored).toMatchObject({ code: 0, output: "", errors: expect.stringContaining("Stored GITLAB_TOKEN.") });
  const listed = await run(["list"]);
  expect(listed).toMatchObject({ code: 0, output: expect.stringMatching(/^GITLAB_TOKEN +nothing +never /m) });
  expect(listed.output).not.toContain("secret");
  expect(await run(["rotate"])).toMatchObject({ code: 0, errors: expect.stringContaining("No secret needs an earlier key any more.") });
  expect(await run(["remove", "GITLAB_TOKEN"])).toMatchObject({ code: 0 });
  expect(await run(["list", "--json"])).toMatchObject({ code: 0, output: "[]\n" });
});

test("a value is no argument, and must not be empty", async () => {
  expect(await run(["set", "GITLAB_TOKEN", "value"])).toMatchObject({ code: 2, output: "" });
  expect(await run(["set", "GITLAB_TOKEN"], "\n")).toMatchObject({ code: 2, errors: expect.stringContaining("The value is empty.") });
});
