import { mkdir, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../../server/test/fixtures/temporary-folder.ts";
import { gatewayOfTest } from "../../testing/new-tenants.ts";
import { CommandProcess } from "../testing/command-process.ts";

test("a folder becomes a skill that agents get where it is enabled", async () => {
  const { url } = await gatewayOfTest();
  const run = (...args: string[]) =>
    new CommandProcess(["skills", ...args], { env: { DIMINUENDO_URL: url, DIMINUENDO_TOKEN: "ada" } }).result;
  const folder = join(await temporaryFolder(), "pdf-main");
  await mkdir(join(folder, "scripts"), { recursive: true });
  expect((await run("add", folder)).errors).toContain("has no SKILL.md. Name the folder of the skill itself.");
  await writeFile(join(folder, "SKILL.md"), "---\nname: pdf\ndescription: Use when: a PDF is given\n---\n");
  await writeFile(join(folder, "scripts", "read.sh"), "#!/bin/sh\n");
  expect(await run("add", folder)).toMatchObject({
    code: 0,
    errors: expect.stringMatching(/skills enable pdf\nWarning for pdf: The folder "pdf-main"/),
  });
  expect(await run("add", folder)).toMatchObject({ code: 1, errors: expect.stringContaining('a skill with the name "pdf"') });
  expect(await run("add", folder, "--replace", "pdf")).toMatchObject({ code: 0 });
  expect((await run("enable", "pdf")).errors).toBe("pdf is enabled for the tenant.\n");
  expect(await run("list")).toMatchObject({
    output: expect.stringMatching(/^pdf +on +Use when: a PDF is given$/m),
    errors: expect.stringContaining("Warning for pdf"),
  });
  await symlink("SKILL.md", join(folder, "link"));
  expect((await run("add", folder)).errors).toContain("link is a link.");
  expect(await run("remove", "pdf")).toMatchObject({ code: 0 });
  expect(await run("disable", "pdf")).toMatchObject({ code: 1, errors: expect.stringContaining("There is no skill pdf.") });
});
