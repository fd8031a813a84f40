import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../../../server/test/fixtures/temporary-folder.ts";
import { COMMANDS } from "./sessions.ts";

test("show warns of files that the session has lost lately", async () => {
  const session = { id: "s", name: "Cart", status: "ready", agentType: "echo", createdBy: "ada", lastSeq: 3, usage: { cost: null } };
  const sessions = {
    read: async () => ({ body: session }),
    messages: async () => ({ body: { items: [], filesLost: { storedAt: new Date(2030, 0, 31, 9, 58).getTime() } } }),
  };
  const rest = { sessions, activity: { list: () => [] }, members: { list: () => [] } };
  const result = await COMMANDS.find(({ name }) => name === "sessions show")?.run?.({ args: ["s"], rest } as never);
  expect(result?.warning).toContain("Changes to files after 2030-01-31 09:58 may be missing.");
});

test("an export to a file fails if its download breaks off, and keeps the former file", async () => {
  const broken = new ReadableStream({ pull: (controller) => controller.error(new Error("lost")) });
  const rest = { sessions: { export: async () => ({ body: new Response(broken) }) } };
  const options = { output: join(await temporaryFolder(), "conversation.md") };
  await writeFile(options.output, "former");
  const exported = COMMANDS.find(({ name }) => name === "sessions export")?.run?.({ args: ["s"], options, rest } as never);
  await expect(exported).rejects.toThrow("lost");
  expect(await readFile(options.output, "utf8")).toBe("former");
});
