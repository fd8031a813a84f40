import { expect, test } from "vitest";
import { gatewayOfTest } from "../../testing/new-tenants.ts";
import { CommandProcess, type CommandResult } from "../testing/command-process.ts";

async function run(...args: readonly string[]): Promise<CommandResult> {
  return new CommandProcess(args, { env: { DIMINUENDO_URL: (await gatewayOfTest()).url, DIMINUENDO_TOKEN: "ada" } }).result;
}

test("people choose how they are notified, and read and archive their notifications", async () => {
  expect((await run("notifications", "set", "--kind", "turnEnded", "--by", "inbox,push", "--quiet", "22:00-07:00")).output).toMatch(
    /^turnEnded +inbox,push$[\s\S]*^quiet hours +22:00-07:00 UTC$/m,
  );
  expect((await run("notifications", "set", "--quiet", "none")).output).toMatch(/^turnEnded +inbox,push$[\s\S]*^quiet hours +none$/m);
  expect(await run("notifications", "set", "--quiet", "at night")).toMatchObject({ code: 2 });
  expect(await run("notifications", "test", "email")).toMatchObject({ code: 1, errors: expect.stringContaining("no mail server") });
  expect(await run("notifications", "test", "inbox")).toMatchObject({ code: 0 });
  const [, id = ""] = /^([\da-f-]{36}) +unread +.* This is a test/m.exec((await run("inbox", "list")).output) ?? [];
  expect(await run("inbox", "read", id)).toMatchObject({ code: 0 });
  expect((await run("inbox", "list")).output).toMatch(new RegExp(`^${id} +read `, "m"));
  await run("inbox", "archive", id);
  expect(await run("inbox", "list")).toMatchObject({ code: 0, output: "" });
  expect((await run("inbox", "list", "--archived")).output).toContain(id);
});
