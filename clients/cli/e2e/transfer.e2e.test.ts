import { mkdtemp, rm, stat, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { shareGateway } from "../../testing/gateway-process.ts";
import { CommandProcess, type CommandResult } from "../testing/command-process.ts";

const [from, to] = [shareGateway(), shareGateway()];

async function run(gateway: typeof from, ...args: readonly string[]): Promise<CommandResult> {
  return new CommandProcess(args, { env: { DIMINUENDO_URL: (await gateway()).url } }).result;
}

test("conversations of another product are imported, and the tenant moves by two commands", async () => {
  const folder = await mkdtemp(join(tmpdir(), "diminuendo-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  const [json, archive] = [join(folder, "conversations.json"), join(folder, "tenant.zip")];
  await writeFile(json, JSON.stringify([{ name: "Primes", chat_messages: [{ sender: "human", text: "Name one." }] }, "other"]));
  expect(await run(from, "import", json)).toEqual({
    code: 1,
    output: [
      'error conversations.json:2: The element has neither the field "mapping" nor "chat_messages".',
      "Imported 1 session.",
      "Left out because of errors: 1 session.\n",
    ].join("\n"),
    errors: "",
  });

  const exported = await run(from, "export", archive);
  expect(exported).toMatchObject({ code: 0, output: expect.stringMatching(/^Exported 1 session.\nContent hash: \w{64}\nSaved /) });
  expect((await stat(archive)).mode & 0o077).toBe(0);
  const imported = await run(to, "import", archive, "--json");
  const { report, problems } = JSON.parse(imported.output);
  expect([imported.code, report.counts, problems]).toEqual([0, [{ kind: "sessions", done: 1, existing: 0, failed: 0 }], []]);
  expect(exported.output).toContain(report.contentHash);
  for (const gateway of [from, to])
    expect(await (await fetch(`${(await gateway()).url}/api/v1/files`)).json()).toMatchObject({ items: [] });

  const unwritable = await run(from, "export", join(folder, "missing", "tenant.zip"));
  expect(unwritable).toMatchObject({ code: 1, errors: expect.stringContaining("does not exist") });
});
