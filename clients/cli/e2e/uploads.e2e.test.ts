import { randomBytes } from "node:crypto";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { RestClient } from "#sdk";
import { useGateway } from "../../../server/test/fixtures/shared-gateway.ts";
import { temporaryFolder } from "../../../server/test/fixtures/temporary-folder.ts";
import { type LocalFile, localFile } from "../local-file.ts";
import { CommandProcess } from "../testing/command-process.ts";

test("an interrupted upload is continued, and the file is downloaded, linked, deleted and restored by its name", async () => {
  const { url } = await useGateway();
  const run = (...args: string[]) => new CommandProcess(["uploads", ...args], { env: { DIMINUENDO_URL: url } }).result;
  const folder = await temporaryFolder();
  const [path, copy] = [join(folder, "Grüße.bin"), join(folder, "copy")];
  const content = randomBytes(3 * 1024 * 1024);
  await writeFile(path, content);
  const rest = new RestClient({ url });
  const file = (await localFile(path)) as LocalFile;
  const onProgress = (sent: number) => expect(sent, "interrupted").toBe(0);
  await expect(rest.uploadFile(file, { keep: true, resumeKey: file.resumeKey, onProgress })).rejects.toThrow("interrupted");
  const [, id] = /^(\S+) +1 MiB of 3 MiB .* Grüße\.bin$/m.exec((await run("list", "--unfinished")).output) ?? [];

  expect(await run("add", path)).toMatchObject({ code: 0, output: `${id}\n` });
  expect(await run("get", "Grüße.bin", "-o", copy)).toMatchObject({ code: 0 });
  expect(content.equals(await readFile(copy))).toBe(true);
  expect((await fetch((await run("link", "Grüße.bin")).output.trim(), { method: "HEAD" })).status).toBe(200);
  expect((await run("delete", "Grüße.bin")).errors).toContain(`uploads restore ${id}`);
  expect((await run("usage")).output).toMatch(/^Used +3 MiB of 10 GiB\n.*\nDeleted files +3 MiB$/m);
  expect((await run("restore", "Grüße.bin")).errors).toBe("Restored Grüße.bin.\n");
  await rest.uploadFile(new File(["other"], "Grüße.bin"));
  expect(await run("delete", "Grüße.bin")).toMatchObject({ code: 1, errors: expect.stringContaining("2 files are named Grüße.bin") });
});

test("a file that changes while it is uploaded is not sent on", async () => {
  const path = join(await temporaryFolder(), "a");
  await writeFile(path, "1234");
  const file = (await localFile(path)) as LocalFile;
  await writeFile(path, "12");
  await expect(file.slice(0, 4).arrayBuffer()).rejects.toThrow("has changed while it was uploaded");
});
