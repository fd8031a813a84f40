import { chmod, mkdir, readdir, readFile, rm, stat, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { testLog } from "../../core/observability/testing/test-log.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { readPlacedSkills } from "../../files/workspace/placed-skills.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { pack } from "./archive.ts";
import { placeSkills } from "./placement.ts";
import type { SkillRecord } from "./skill-store.ts";
import { skillText } from "./testing/skill-uploads.ts";

const SESSION = "00000000-0000-4000-8000-000000000000";
const FOLDER = ".agents/skills";

/** Creates a workspace, and a function that makes it contain skills. */
async function prepared() {
  const layout = new Layout(await temporaryFolder());
  const workspace = layout.workspace(SESSION);
  await Promise.all([workspace, layout.skills("acme")].map((folder) => mkdir(folder, { recursive: true })));
  const notes: string[] = [];
  const write = async (path: string, text: string) => {
    await mkdir(join(workspace, path, ".."), { recursive: true });
    await writeFile(join(workspace, path), text);
  };
  const skill = async (name: string, files: Readonly<Record<string, string>> = {}): Promise<SkillRecord> => {
    const all = { "SKILL.md": skillText(name), ...files };
    const contents = Object.entries(all).map(([path, text]) => ({ path, content: Buffer.from(text), isExecutable: path.endsWith(".sh") }));
    const target = join(layout.root, "packed");
    const { hash } = await pack(name, contents, target);
    await writeFile(layout.skill("acme", hash), await readFile(target));
    await rm(target);
    const record = { id: SESSION, name, description: `Knows ${name}.`, compatibility: "", size: 1, hash, enabled: true };
    return { ...record, createdAt: "", createdBy: "ada", updatedAt: "" };
  };
  const place = (...skills: SkillRecord[]) =>
    placeSkills(skills, { layout, tenantId: "acme", sessionId: SESSION, folder: FOLDER, logger: testLog(({ msg }) => notes.push(msg)) });
  const read = (path: string) => readFile(join(workspace, path), "utf8");
  const list = async (path = "") => (await readdir(join(workspace, path))).toSorted();
  return { layout, workspace, notes, write, skill, place, read, list };
}

test("skills are placed, updated and removed, and git does not see them", async () => {
  const { workspace, write, skill, place, read, list } = await prepared();
  await write(".git/info/exclude", "*.log");
  await place(await skill("pdf", { "old.txt": "1", "scripts/run.sh": "#!/bin/sh" }), await skill("notes"));
  expect(await list(FOLDER)).toEqual(["notes", "pdf"]);
  expect((await stat(join(workspace, FOLDER, "pdf/scripts/run.sh"))).mode & 0o111).toBe(0o111);
  expect((await read(".git/info/exclude")).split("\n")).toEqual([
    "*.log",
    expect.stringMatching(/^#/),
    "/.agents/skills/pdf/",
    "/.agents/skills/notes/",
    expect.stringMatching(/^#/),
    "",
  ]);
  await place(await skill("pdf", { "new.txt": "2" }));
  expect([await list(FOLDER), await list(`${FOLDER}/pdf`)]).toEqual([["pdf"], ["SKILL.md", "new.txt"]]);
  await place();
  expect(await list()).toEqual([".git"]);
  expect(await read(".git/info/exclude")).toBe("*.log\n");
});

test("skills and files of the repository and of people stay as they are", async () => {
  const { layout, write, skill, place, read, list } = await prepared();
  await write(`${FOLDER}/own/SKILL.md`, "mine");
  await place(await skill("own"), await skill("edited"), await skill("used", { "a.txt": "a" }));
  expect(await read(`${FOLDER}/own/SKILL.md`)).toBe("mine");
  await write(`${FOLDER}/edited/SKILL.md`, "changed");
  await write(`${FOLDER}/used/result.txt`, "result");
  await place();
  expect([await list(FOLDER), await list(`${FOLDER}/used`)]).toEqual([["edited", "own", "used"], ["result.txt"]]);
  await place(await skill("edited"), await skill("used", { "result.txt": "other" }));
  expect([await read(`${FOLDER}/edited/SKILL.md`), await read(`${FOLDER}/used/result.txt`)]).toEqual(["changed", "result"]);
  expect((await readPlacedSkills(layout, SESSION)).map(({ name }) => name)).toEqual(["used"]);
});

test("a skill whose files are missing is placed again, also after a gateway was killed while it placed them", async () => {
  const { workspace, skill, place, list } = await prepared();
  const pdf = await skill("pdf", { "a.txt": "a" });
  await place(pdf);
  await rm(join(workspace, FOLDER, "pdf/SKILL.md"));
  await place(pdf);
  expect(await list(`${FOLDER}/pdf`)).toEqual(["SKILL.md", "a.txt"]);
});

test("links within the workspace are followed, and those that lead out are not", async () => {
  const { layout, workspace, skill, place, list } = await prepared();
  await mkdir(join(workspace, "shared"));
  await mkdir(join(workspace, ".agents"));
  await symlink("../shared", join(workspace, FOLDER));
  await place(await skill("pdf"));
  expect(await list("shared")).toEqual(["pdf"]);
  expect((await readPlacedSkills(layout, SESSION)).map(({ folder }) => folder)).toEqual(["shared/pdf"]);
  await place();
  await rm(join(workspace, FOLDER));
  const outside = join(layout.root, "outside");
  await mkdir(outside);
  await symlink(outside, join(workspace, FOLDER));
  await expect(place(await skill("pdf"))).rejects.toMatchObject({ code: "PATH_OUTSIDE_WORKSPACE" });
  expect(await readdir(outside)).toEqual([]);
});

test("a skill that cannot be read does not keep the others out", async () => {
  const { layout, notes, skill, place, list } = await prepared();
  const [lost, pdf] = [await skill("lost"), await skill("pdf")];
  await chmod(layout.skill("acme", lost.hash), 0o600);
  await rm(layout.skill("acme", lost.hash));
  await place(lost, pdf);
  expect([await list(FOLDER), notes]).toEqual([["pdf"], ["failed to read a skill"]]);
});
