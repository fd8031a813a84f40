import { expect, test } from "vitest";
import { gatewayOfTest } from "../../testing/new-tenants.ts";
import { CommandProcess, type CommandResult } from "../testing/command-process.ts";

/** Runs a command with a token to its end. */
async function run(args: readonly string[], token = "ada"): Promise<CommandResult> {
  return new CommandProcess(args, { env: { DIMINUENDO_URL: (await gatewayOfTest()).url, DIMINUENDO_TOKEN: token } }).result;
}

test("a key is printed alone, works for commands, and no longer once deleted", async () => {
  expect(await run(["keys", "create", "Nightly build"])).toMatchObject({ code: 2, errors: expect.stringContaining("--permission") });
  const created = await run(["keys", "create", "Nightly build", "--permission", "config:read", "--days", "90"]);
  expect(created).toMatchObject({ code: 0, output: expect.stringMatching(/^dim_\w+\n$/) });
  const key = created.output.trim();
  expect(await run(["keys", "list"], key)).toMatchObject({ code: 0, output: expect.stringMatching(/Nightly build .* config:read/) });
  expect(await run(["agents"], key)).toMatchObject({ code: 4 });
  expect(await run(["keys", "delete", key.slice(4, 12)])).toMatchObject({ code: 0 });
  expect(await run(["keys", "list"], key)).toMatchObject({ code: 4 });
});

test("members get roles, predefined and custom ones", async () => {
  expect(await run(["roles", "set", "support", "--permission", "session:read"])).toMatchObject({ code: 0 });
  expect((await run(["members", "add", "jonas", "support"])).output).toMatch(/^jonas +support /m);
  expect((await run(["members", "set-role", "jonas", "admin"])).output).toMatch(/^jonas +admin /m);
  expect(await run(["members", "set-role", "jonas", "nothing"])).toMatchObject({ code: 1, output: "" });
  expect((await run(["members", "remove", "jonas"])).output).not.toContain("jonas");
  expect((await run(["invitations", "create", "--email", "jonas@example.com"])).errors).toContain("No email was sent.");
  expect((await run(["invitations", "create", "--role", "viewer"])).output).toMatch(/^http\S+\/join\?\S+#\S+\n$/);
});
