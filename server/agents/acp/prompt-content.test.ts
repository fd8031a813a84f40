import { readdir, readFile, realpath, symlink, truncate, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { InlineAttachment } from "../../../generated/gateway/types.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { knownAgentNamed } from "../known-agents.ts";
import type { TurnInput } from "../runtime/agent-runtime.ts";
import { RecordingOutput } from "../testing/recording-output.ts";
import { promptContent, rejectClearCommand, slashCommandOf, withCommandLast, withMediaKept } from "./prompt-content.ts";

const base64 = (bytes: string | Buffer) => Buffer.from(bytes).toString("base64");
const PNG: InlineAttachment = { name: "a.png", mimeType: "image/png", data: base64(Buffer.from([0x89, 0x50, 0])) };
const WAV: InlineAttachment = { name: "a.wav", mimeType: "audio/wav", data: base64(Buffer.from([0xff, 0])) };
const NOTE: InlineAttachment = { name: "note é.txt", mimeType: "text/plain", data: base64("grüße") };

async function content(attachments: TurnInput["attachments"], capabilities: object) {
  const root = await realpath(await temporaryFolder());
  const output = new RecordingOutput();
  const [first, ...rest] = await promptContent({ text: "Look", attachments }, capabilities, root, output);
  expect(first).toEqual({ type: "text", text: "Look" });
  return { root, output, blocks: rest };
}

test("an agent that takes images and audio gets them as such", async () => {
  const { root, blocks } = await content([PNG, WAV], { image: true, audio: true });
  expect((await readdir(join(root, "attachments"))).sort()).toEqual(["a.png", "a.wav"]);
  expect(blocks).toEqual([
    { type: "image", mimeType: "image/png", data: PNG.data, uri: `file://${root}/attachments/a.png` },
    { type: "audio", mimeType: "audio/wav", data: base64(Buffer.from([0xff, 0])) },
  ]);
});

test("an agent that takes embedded files gets a text with the place of its file", async () => {
  const { root, blocks } = await content([NOTE], { embeddedContext: true });
  const uri = `file://${root}/attachments/note%20%C3%A9.txt`;
  expect(blocks).toEqual([{ type: "resource", resource: { uri, mimeType: "text/plain", text: "grüße" } }]);
  expect(await readFile(fileURLToPath(uri), "utf8")).toBe("grüße");
});

test.each([
  ["my budget.xlsx", "application/vnd.ms-excel", "PK\0"],
  ["photo.heic", "image/heic", "\0"],
  ["plain.pdf", "application/pdf", "%PDF-1.4"],
  ["long.csv", "text/csv", "x".repeat(256 * 1024 + 1)],
])("an agent that takes embedded files gets only the path of %s", async (name, mimeType, text) => {
  const { root, blocks } = await content([{ name, mimeType, data: base64(text) }], { image: true, embeddedContext: true });
  expect(blocks).toMatchObject([{ type: "text", text: expect.stringContaining(`attachments/${name}`) }]);
  expect(await readFile(join(root, "attachments", name), "utf8")).toBe(text);
});

test("a file or link in the place of the folder stays as it is", async () => {
  const root = await realpath(await temporaryFolder());
  await writeFile(join(root, "attachments"), "mine");
  await symlink("missing", join(root, "attachments-2"));
  await promptContent({ text: "Look", attachments: [NOTE] }, {}, root, new RecordingOutput());
  expect(await readdir(join(root, "attachments-3"))).toEqual([NOTE.name]);
});

test("an agent that takes neither finds the files in its workspace, byte for byte", async () => {
  const { root, output, blocks } = await content([PNG, NOTE], {});
  const links = blocks.map((block) => (block.type === "resource_link" ? block : undefined));
  expect(links).toMatchObject([
    { name: "a.png", mimeType: "image/png", size: 3 },
    { name: "note é.txt", mimeType: "text/plain", size: 7 },
  ]);
  expect(await readFile(fileURLToPath(links[0]?.uri ?? ""))).toEqual(Buffer.from([0x89, 0x50, 0]));
  expect(await readFile(join(root, "attachments", "note é.txt"), "utf8")).toBe("grüße");
  expect(output.of("wrote").map(({ path }) => path)).toEqual(["attachments/a.png", "attachments/note é.txt"]);
});

test("files of the same name are all there", async () => {
  const { root } = await content([NOTE, { ...NOTE, data: base64("two") }, { ...NOTE, data: base64("three") }], {});
  expect((await readdir(join(root, "attachments"))).sort()).toEqual(["note é-2.txt", "note é-3.txt", "note é.txt"]);
  expect(await readFile(join(root, "attachments", "note é-3.txt"), "utf8")).toBe("three");
});

test.each([
  ["../../etc/passwd", "passwd"],
  ["/etc/passwd", "passwd"],
  ["..", "file"],
  [".bashrc", "bashrc"],
  ["a\u001b[31m\0b\n.txt", "a__31m_b_.txt"],
  ["folder/", "file"],
  ["C:\\temp\\x.txt", "C__temp_x.txt"],
  ["x".repeat(255), "x".repeat(100)],
  [`a${"x".repeat(200)}.tar.gz`, `a${"x".repeat(92)}.tar.gz`],
  [`${"ก".repeat(95)}.pdf`, `${"ก".repeat(78)}.pdf`],
  [`${"𠀀".repeat(95)}.pdf`, `${"𠀀".repeat(59)}.pdf`],
])("an attachment called %j becomes the file %j", async (name, file) => {
  const { root } = await content([{ ...NOTE, name }], {});
  expect(await readdir(join(root, "attachments"))).toEqual([file]);
});

/** A file outside of the workspace, of the given size, that begins with a text. */
async function local(name: string, mimeType: string, text: string, size = text.length) {
  const path = join(await temporaryFolder(), "content");
  await writeFile(path, text);
  await truncate(path, size);
  return { name, mimeType, size, path };
}

test("an uploaded file reaches an agent like an inline one, and never as a link to where the gateway keeps it", async () => {
  const photo = await local("a.png", "image/png", "photo");
  expect((await content([photo], { image: true })).blocks).toMatchObject([{ type: "image", mimeType: "image/png", data: base64("photo") }]);
  const { root, output, blocks } = await content([photo], {});
  expect(blocks).toMatchObject([{ type: "resource_link", name: "a.png", size: 5, uri: `file://${root}/attachments/a.png` }]);
  expect(await readFile(join(root, "attachments", "a.png"), "utf8")).toBe("photo");
  expect(output.of("wrote")).toEqual([{ type: "wrote", path: "attachments/a.png" }]);
});

test("uploaded files that do not fit into one prompt are only linked", async () => {
  const half = await local("half.png", "image/png", "", (LIMITS.frameBytes / 8) * 3);
  const { blocks } = await content([half, half, { ...half, name: "more.png" }], { image: true });
  expect(blocks.map(({ type }) => type)).toEqual(["image", "image", "resource_link"]);
});

test("an attachment whose content is missing fails the turn with its name", async () => {
  const attachment = { ...(await local("gone.pdf", "application/pdf", "")), path: "/nothing/here" };
  await expect(content([attachment], {})).rejects.toMatchObject({
    failure: { code: "FILE_NOT_FOUND", message: expect.stringContaining("gone.pdf") },
  });
});

test.each([
  ["/status", "status"],
  [" /review the parser\nand its tests", "review"],
  ["/etc/hosts is wrong", undefined],
  ["Explain /status", undefined],
])("the slash command of %j is %s", (text, command) => {
  expect(slashCommandOf(text)).toBe(command);
});

test("a command that clears the conversation is rejected only for an agent that is known to lose it", () => {
  const claude = knownAgentNamed("claude-agent-acp");
  expect(() => rejectClearCommand("/clear", claude)).toThrow('does not support the command "clear"');
  expect(() => rejectClearCommand("/clear-cache", claude)).not.toThrow();
  expect(() => rejectClearCommand("/clear", undefined)).not.toThrow();
});

test("a command moves behind its attachments and instructions, which become text", () => {
  const [command, image] = [{ type: "text", text: "/review" } as const, { type: "image", mimeType: "image/png", data: "" } as const];
  expect(withCommandLast([command])).toEqual([command]);
  expect(withCommandLast([command, image, { type: "resource", resource: { uri: "file:///a.txt", text: "Be brief." } }])).toEqual([
    image,
    { type: "text", text: '<context ref="file:///a.txt">\nBe brief.\n</context>' },
    command,
  ]);
});

test("Gemini CLI receives resources beside an image as text", () => {
  const image = { type: "image", mimeType: "image/png", data: "" } as const;
  const resource = { type: "resource", resource: { uri: "file:///a.txt", text: "Be brief." } } as const;
  const [gemini, codex] = ["gemini", "codex"].map(knownAgentNamed);
  expect(withMediaKept([image, resource], gemini)).toEqual([image, { type: "text", text: expect.stringContaining("Be brief.") }]);
  expect(withMediaKept([resource], gemini)).toEqual([resource]);
  expect(withMediaKept([image, resource], codex)).toEqual([image, resource]);
});
