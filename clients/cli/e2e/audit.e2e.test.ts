import { once } from "node:events";
import { createInterface } from "node:readline";
import { expect, test } from "vitest";
import { shareGateway } from "../../testing/gateway-process.ts";
import { CommandProcess } from "../testing/command-process.ts";

const gateway = shareGateway();

async function command(args: readonly string[], token = "ada"): Promise<CommandProcess> {
  return new CommandProcess(args, { env: { DIMINUENDO_URL: (await gateway()).url, DIMINUENDO_TOKEN: token } });
}

const run = async (args: readonly string[], token?: string) => (await command(args, token)).result;

test("the audit shows who changed what, as text, JSON Lines and CSV", async () => {
  await run(["members", "add", "jonas", "viewer"]);
  await run(["members", "set-role", "jonas", "admin"]);
  const { output, code, errors } = await run(["audit", "--search", "jonas", "--limit", "1"]);
  expect(code).toBe(0);
  expect(output).toMatch(/^TIME \(UTC\) +WHO +WHAT\n[-\d]+ [:\d]+ {2}\S+ +changed the role of jonas {2}role: viewer → admin\n$/);
  expect(errors).toContain("There are older entries.");
  const json = await run(["audit", "--json", "--subject", "members/jonas", "--from", "24h"]);
  const entries = json.output
    .trimEnd()
    .split("\n")
    .map((line) => JSON.parse(line) as { type: string });
  expect(entries.map(({ type }) => type)).toEqual(["member.role_changed", "member.added"]);
  const csv = await run(["audit", "--csv", "--type", "member.added", "--type", "member.role"]);
  expect(csv.output.split("\r\n").map((row) => row.split(",")[2])).toEqual(["type", "member.added", "member.role_changed", undefined]);
  expect(await run(["audit", "--to", "2001-01-01"])).toMatchObject({ code: 0, output: "", errors: "No entries.\n" });
});

test("--follow continues with new entries", async () => {
  await run(["members", "add", "kim", "viewer"]);
  const { child } = await command(["audit", "--follow", "--subject", "members/kim", "--json"]);
  if (child.stdout === null) throw new Error("The command has no output.");
  const lines = createInterface({ input: child.stdout });
  const next = async () => JSON.parse(String((await once(lines, "line"))[0])) as object;
  expect(await next()).toMatchObject({ type: "member.added" });
  const changed = next();
  await run(["members", "set-role", "kim", "member"]);
  expect(await changed).toMatchObject({ type: "member.role_changed", after: { role: "member" } });
});

test.each([[["--from", "yesterday"]], [["--csv", "--limit", "1"]], [["--follow", "--to", "1h"]]])(
  "audit %j is an invalid command line",
  async (args) => {
    expect(await run(["audit", ...args])).toMatchObject({ code: 2, output: "" });
  },
);

test("a caller without the permission gets exit code 4", async () => {
  const key = await run(["keys", "create", "Reader", "--permission", "session:read"]);
  expect(await run(["audit"], key.output.trim())).toMatchObject({ code: 4, output: "" });
});
