import { mkdir, readFile, stat, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { testHost } from "../../testing/test-host.ts";
import { testTools } from "../testing/test-tools.ts";

test("files are written, read, edited and listed, with the events that clients show", async () => {
  const { root, output, call } = await testTools({ mode: "edit" });
  expect(await call("write_file", { path: "src/a.ts", content: "one\ntwo\n" })).toMatchObject({ isError: false });
  expect(await call("edit_file", { path: join(root, "src/a.ts"), old_text: "two", new_text: "three" })).toMatchObject({ isError: false });
  expect(await call("read_file", { path: "src/a.ts" })).toEqual({ text: "one\nthree\n", images: [], isError: false });
  expect(await call("list_files", {})).toMatchObject({ text: "src/\nsrc/a.ts (10 bytes)" });
  expect(output.recorded.slice(0, 5)).toEqual([
    { type: "tool_call_start", toolCallId: "call-1", toolName: "write_file", title: "Write a file", kind: "edit" },
    {
      type: "tool_call",
      toolCallId: "call-1",
      toolName: "write_file",
      input: { path: "src/a.ts", content: "one\ntwo\n" },
      locations: [{ path: "src/a.ts" }],
    },
    { type: "tool_call_update", toolCallId: "call-1", title: "Create src/a.ts" },
    { type: "wrote", path: "src/a.ts" },
    {
      type: "tool_result",
      toolCallId: "call-1",
      output: "The file was written.",
      content: [{ type: "diff", path: "src/a.ts", oldText: null, newText: "one\ntwo\n" }],
      durationMs: expect.any(Number),
    },
  ]);
  expect(output.of("tool_result")[1]?.content).toEqual([
    { type: "diff", path: "src/a.ts", oldText: "one\ntwo\n", newText: "one\nthree\n" },
  ]);
  expect(output.of("tool_result")[2]).toMatchObject({ output: "one\nthree\n" });
});

test("nothing outside of the workspace is read or written, also through links", async () => {
  const { root, call } = await testTools({ mode: "auto" });
  const outside = await temporaryFolder();
  await writeFile(join(outside, "secret"), "secret");
  await symlink(outside, join(root, "link"));
  await symlink(join(outside, "new"), join(root, "dangling"));
  for (const path of ["../secret", join(outside, "secret"), "link/secret", "dangling", "a/../../secret", "a\0b"]) {
    for (const [name, input] of [
      ["read_file", { path }],
      ["list_files", { path }],
      ["write_file", { path, content: "x" }],
      ["edit_file", { path, old_text: "secret", new_text: "x" }],
    ] as const) {
      const { text, isError } = await call(name, input);
      expect([name, path, isError]).toEqual([name, path, true]);
      expect(text).not.toContain(outside);
    }
  }
  expect(await readFile(join(outside, "secret"), "utf8")).toBe("secret");
  await expect(stat(join(outside, "new"))).rejects.toThrow("ENOENT");
});

test("long files are read in parts that fit the model", async () => {
  const { root, call } = await testTools({ contextTokens: 200 });
  await writeFile(join(root, "long"), Array.from({ length: 100 }, (_, index) => `line ${index + 1}\n`).join(""));
  await writeFile(join(root, "wide"), "😀".repeat(200));
  const first = await call("read_file", { path: "long" });
  expect(first.text).toMatch(/^line 1\nline 2\n(?:line \d+\n)*line 13\n\n\[Lines 1 to 13 of 100. Continue at line 14.]$/);
  expect((await call("read_file", { path: "long", line: 99 })).text).toBe("line 99\nline 100\n");
  expect((await call("read_file", { path: "long", line: 5, limit: 1 })).text).toBe("line 5\n\n[Lines 5 to 5 of 100. Continue at line 6.]");
  expect((await call("read_file", { path: "long", line: 101 })).text).toBe("[The file has only 100 lines.]");
  expect((await call("read_file", { path: "wide" })).text).toMatch(/^😀{50}\n\n\[Line 1 is too long/u);
});

test("encoding, byte order mark and line ends of a file are kept", async () => {
  const { root, call } = await testTools({ mode: "edit" });
  const path = join(root, "f");
  await writeFile(path, Buffer.from("\ufeffGrüße\r\nan alle\r\n", "utf16le"));
  expect((await call("read_file", { path: "f" })).text).toBe("Grüße\r\nan alle\r\n");
  await call("edit_file", { path: "f", old_text: "Grüße\nan", new_text: "Grüße\nan fast" });
  expect((await readFile(path)).toString("utf16le")).toBe("\ufeffGrüße\r\nan fast alle\r\n");
  await call("write_file", { path: "f", content: "a\nb\n" });
  expect((await readFile(path)).toString("utf16le")).toBe("\ufeffa\r\nb\r\n");
  for (const bytesOf of [(text: string) => Buffer.from(text), (text: string) => Buffer.from(text, "utf16le").swap16()]) {
    await writeFile(path, bytesOf("\ufeffGrüße"));
    await call("edit_file", { path: "f", old_text: "Grüße", new_text: "Привет" });
    expect(await readFile(path)).toEqual(bytesOf("\ufeffПривет"));
  }
});

test("a file that is not Unicode is read with the assumed encoding, and never changed, also in an editor's turn", async () => {
  const [host, bytes] = [await testHost(), Buffer.from("Die Regeln gelten für alle.", "latin1")];
  await writeFile(join(host.folder, "f"), "Die Regeln gelten für alle.");
  for (const options of [{}, { host }]) {
    const { root, call } = await testTools({ mode: "edit", ...options });
    await writeFile(join(root, "f"), bytes);
    expect((await call("read_file", { path: "f" })).text).toMatch("host" in options ? /für alle.$/ : /für alle.*read as ISO-8859-1/s);
    const rejected = { isError: true, text: expect.stringContaining("f is not UTF-8 or UTF-16") };
    expect(await call("edit_file", { path: "f", old_text: "Die", new_text: "Alle" })).toMatchObject(rejected);
    expect(await call("write_file", { path: "f", content: "a" })).toMatchObject(rejected);
    expect(await readFile(join(root, "f"))).toEqual(bytes);
  }
});

test("failures say what to do", async () => {
  const { root, call } = await testTools({ mode: "edit" });
  await writeFile(join(root, "f"), "a\na\n  b\n");
  await writeFile(join(root, "image.png"), Buffer.from([0x89, 0x50, 0x4e, 0x47, 0, 1]));
  await mkdir(join(root, "folder"));
  const textOf = async (name: string, input: unknown) => {
    const { text, isError } = await call(name, input);
    expect(isError).toBe(true);
    return text;
  };
  expect(await textOf("edit_file", { path: "f", old_text: "a", new_text: "b" })).toContain("occurs 2 times in f, at lines 1, 2");
  expect(await textOf("edit_file", { path: "f", old_text: "a\nb", new_text: "b" })).toContain("Line 2 differs only in white space");
  expect(await textOf("edit_file", { path: "f", old_text: "c", new_text: "b" })).toContain("does not occur in f. Read the file");
  expect(await textOf("edit_file", { path: "f", old_text: "a", new_text: "a" })).toContain("nothing would change");
  expect(await textOf("edit_file", { path: "missing", old_text: "a", new_text: "b" })).toContain("no file missing. Use list_files");
  expect(await textOf("read_file", { path: "image.png" })).toContain("a binary file of 6 bytes");
  expect(await textOf("read_file", { path: "folder" })).toContain("no file folder");
  expect(await textOf("write_file", { path: "folder", content: "" })).toContain("the path is a folder");
  expect(await textOf("write_file", { path: "f/g", content: "" })).toContain("a part of the path is a file");
  expect(await textOf("list_files", { path: "f" })).toContain("File not found");
  expect(await textOf("read_file", { line: 0 })).toMatch(/path: .*\. line: /);
  expect(await textOf("read_file", '{"path": ')).toContain("not valid JSON");
  expect(await textOf("delete_file", {})).toContain("There is no tool delete_file. Use one of: list_files, read_file");
});

test("a listing leaves out what git ignores", async () => {
  const { root, call } = await testTools();
  for (const folder of ["node_modules/a", "dist", "src/inner/deep"]) await mkdir(join(root, folder), { recursive: true });
  await writeFile(join(root, ".gitignore"), "dist/\n");
  for (const path of ["node_modules/a/index.js", "dist/a.js", "src/b.ts"]) await writeFile(join(root, path), "");
  expect((await call("list_files", { depth: 2 })).text.split("\n")).toEqual([
    ".gitignore (6 bytes)",
    "dist/",
    "node_modules/",
    "src/",
    "src/b.ts (0 bytes)",
    "src/inner/",
  ]);
  expect((await call("list_files", { path: "dist" })).text).toBe("dist/a.js (0 bytes)");
});

test("in an editor's turn, the editor reads and writes files", async () => {
  const host = await testHost();
  const { root, output, call } = await testTools({ mode: "edit", host });
  await writeFile(join(root, "f"), "stored\n");
  await writeFile(join(host.folder, "f"), "unsaved\n");
  expect((await call("read_file", { path: "f" })).text).toBe("unsaved\n");
  await call("edit_file", { path: "f", old_text: "unsaved", new_text: "edited" });
  expect(await readFile(join(host.folder, "f"), "utf8")).toBe("edited\n");
  expect(await readFile(join(root, "f"), "utf8")).toBe("edited\n");
  expect(output.of("wrote")).toEqual([{ type: "wrote", path: "f" }]);
  expect((await call("write_file", { path: "../f", content: "" })).isError).toBe(true);
});
