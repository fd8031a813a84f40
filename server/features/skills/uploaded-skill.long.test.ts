import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { skillText, zipOf, zipWithNamesIn } from "./testing/skill-uploads.ts";
import { uploadedSkill } from "./uploaded-skill.ts";

/** Reads files as if they came in a form. */
async function upload(files: Readonly<Record<string, string | Buffer>>) {
  const folder = await temporaryFolder();
  const received = Object.entries(files).map(async ([givenName, content], index) => {
    const path = join(folder, String(index));
    await writeFile(path, content);
    return { name: givenName.slice(givenName.lastIndexOf("/") + 1), givenName, mimeType: "", size: content.length, hash: "", path };
  });
  const { header, files: read } = await uploadedSkill(await Promise.all(received));
  return { name: header.name, paths: read.map(({ path }) => path), warnings: header.warnings };
}

test("files of a form keep their folders, with and without one around them", async () => {
  const accented = "notes/data/é.txt".normalize("NFD");
  expect(await upload({ "notes/SKILL.md": skillText("notes"), "notes/.DS_Store": "x", [accented]: "a" })).toEqual({
    name: "notes",
    paths: ["SKILL.md", "data/é.txt"],
  });
  expect((await upload({ "SKILL.md": skillText("flat"), "a/b.txt": "b" })).paths).toEqual(["SKILL.md", "a/b.txt"]);
});

test("names from macOS are UTF-8 without the flag, and decomposed", async () => {
  const names = ["./Größe.md".normalize("NFD"), "ガイド.md".normalize("NFD"), "._SKILL.md", "__MACOSX/._Größe.md"];
  const archive = await zipWithNamesIn("utf8", { "SKILL.md": skillText("a"), ...Object.fromEntries(names.map((name) => [name, "x"])) });
  expect((await upload({ "a.zip": archive })).paths).toEqual(["Größe.md", "SKILL.md", "ガイド.md"]);
});

test("names from Windows have backslashes, and a warning names the code page that was assumed", async () => {
  const archive = await zipWithNamesIn("cp850", { "a\\SKILL.md": skillText("a"), "a\\docs\\": "", "a\\docs\\Maße.md": "x" });
  expect(await upload({ "a.zip": archive })).toMatchObject({
    paths: ["SKILL.md", "docs/Maße.md"],
    warnings: [expect.stringMatching(/^"docs\/Maße.md": .* CP437/)],
  });
});

/** Puts another name of the same length into an archive, which no proper program would write. */
const renamed = (archive: Buffer<ArrayBuffer>, from: string, to: string) =>
  Buffer.from(archive.toString("latin1").replaceAll(from, to), "latin1");

test("what is no skill is rejected with the remedy", async () => {
  const text = skillText("pdf");
  const evil = await zipOf({ "SKILL.md": text, "XX/YYYY": "a" });
  const many = (count: number) => Object.fromEntries(Array.from({ length: count }, (_, index) => [`${index}.txt`, "a"]));
  const whole = await zipOf({ "SKILL.md": text });
  const uploads: [archive: Buffer<ArrayBuffer>, message: string][] = [
    [renamed(evil, "XX/YYYY", "../YYYY"), 'The path "../YYYY" leads out of the skill.'],
    [renamed(evil, "XX/YYYY", "/XXYYYY"), 'The path "/XXYYYY" is absolute.'],
    [renamed(evil, "XX/YYYY", "C:/YYYY"), 'The path "C:/YYYY" is absolute.'],
    [renamed(evil, "XX/YYYY", "..\\YYYY"), 'The path "../YYYY" leads out of the skill.'],
    [await zipOf({ "SKILL.md": text, link: { content: "/etc/passwd", mode: 0o120777 } }), '"link" is a link. Replace it by the file'],
    [await zipOf({ "a/SKILL.md": text, "b/SKILL.md": text }), "The upload has 2 skills. Upload the folder of each"],
    [await zipOf({ "skills/pdf/SKILL.md": text }), 'The skill is in the folder "skills/pdf". Upload only this folder.'],
    [await zipOf({ "pdf/skill.md": text }), 'Rename the file "pdf/skill.md" to SKILL.md.'],
    [await zipOf({ "readme.md": text }), "The skill has no SKILL.md. Add this file"],
    [await zipOf({}), "The skill has no SKILL.md."],
    [await zipOf({ "SKILL.md": text, "a.txt": "a", "A.txt": "b" }), "twice. Remove or rename one of them."],
    [await zipOf({ "SKILL.md": text, a: "a", "a/b": "b" }), '"a" is both a file and a folder.'],
    [await zipOf({ "SKILL.md": text, ...many(LIMITS.skillFiles) }), "more than 500 files"],
    [whole.subarray(0, whole.length - 30), "The ZIP archive cannot be read"],
    [renamed(whole, "\x50\x4b\x01\x02", "\x50\x4b\x01\x03"), "The ZIP archive cannot be read"],
    [renamed(await zipOf({ "SKILL.md": { content: text, mode: 0o100644 } }), "Do it.", "Do IT."), "does not match its checksum"],
  ];
  for (const [archive, message] of uploads) {
    await expect(upload({ "a.zip": archive })).rejects.toMatchObject({
      code: "INVALID_MESSAGE",
      message: expect.stringContaining(message),
    });
  }
  await expect(upload({ "skill.rar": "Rar!" })).rejects.toThrow('"skill.rar" is not a ZIP archive. Upload the folder');
  await expect(upload({ "SKILL.md": text, "../a": "a" })).rejects.toThrow('The path "../a" leads out of the skill.');
});

test("sizes count while an archive is unpacked, up to their limits", async () => {
  const text = skillText("big");
  const withZeros = async (bytes: number) => ({ "a.zip": await zipOf({ "SKILL.md": text, zeros: Buffer.alloc(bytes) }) });
  const tooLarge = { code: "FILE_TOO_LARGE" };
  await expect(upload(await withZeros(LIMITS.skillUnpackedBytes - text.length + 1))).rejects.toMatchObject(tooLarge);
  expect((await upload(await withZeros(LIMITS.skillUnpackedBytes - text.length))).paths).toHaveLength(2);
  const padded = Buffer.concat([await zipOf({}), Buffer.alloc(LIMITS.skillBytes)]);
  await expect(upload({ "a.zip": padded })).rejects.toMatchObject(tooLarge);
  await expect(upload({ "SKILL.md": text.padEnd(LIMITS.skillTextBytes + 1) })).rejects.toMatchObject(tooLarge);
  expect((await upload({ "SKILL.md": text.padEnd(LIMITS.skillTextBytes) })).name).toBe("big");
});
