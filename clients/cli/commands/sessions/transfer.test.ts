import { createHash } from "node:crypto";
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { temporaryFolder } from "../../../../server/test/fixtures/temporary-folder.ts";
import { COMMANDS } from "./transfer.ts";

/** Runs `export` against a gateway whose job ends with these fields, and whose download is damaged. */
async function exportTo(folder: string, ended: object, deleteFile = vi.fn()) {
  const rest = {
    exports: { create: async () => ({ body: { id: "e" } }), wait: async () => ({ body: { id: "e", ...ended } }), problems: () => [] },
    files: { content: async () => ({ body: new Response("wrong") }), delete: deleteFile },
  };
  return COMMANDS.find(({ name }) => name === "export")?.run?.({ args: [join(folder, "tenant.zip")], options: {}, rest } as never);
}

test("an archive that arrives damaged is not saved, and stays at the gateway", async () => {
  const [folder, deleteFile] = [await temporaryFolder(), vi.fn()];
  const file = { id: "f", size: 5, hash: createHash("sha256").update("right").digest("hex") };
  await expect(exportTo(folder, { state: "done", file }, deleteFile)).rejects.toThrow("The download is damaged.");
  expect(await readdir(folder)).toEqual([]);
  expect(deleteFile).not.toHaveBeenCalled();
});

test("an export fails with the error of its job", async () => {
  const result = await exportTo(await temporaryFolder(), { state: "failed", error: "The disk is full." });
  expect(result).toEqual({ json: expect.anything(), footer: "The disk is full.", exitCode: 1 });
});
