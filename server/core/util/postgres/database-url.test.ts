import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { readPasswordFile, splitPasswordFile, withPasswordFile } from "./database-url.ts";

const PASSWORD = " pä/ss #1% ";

async function fileWith(content: string | Buffer): Promise<string> {
  const path = join(await temporaryFolder(), "password");
  await writeFile(path, content);
  return path;
}

test.each([
  ["no line end", PASSWORD],
  ["a line feed", `${PASSWORD}\n`],
  ["CRLF and blank lines", `\r\n${PASSWORD}\r\n \r\n`],
  ["a byte order mark", `\ufeff${PASSWORD}\n`],
  ["UTF-16", Buffer.from(`\ufeff${PASSWORD}\r\n`, "utf16le")],
])("a password file with %s is read", async (_, content) => {
  expect(readPasswordFile(await fileWith(content))).toBe(PASSWORD);
});

test.each([
  ["\n", "is empty"],
  ["user\nsecret\n", "has 2 lines"],
  [Buffer.from("secretä", "latin1"), "is not UTF-8"],
  ["secret".repeat(20_000), "at most 65536 bytes"],
])("a file that is not one password is rejected without its content (%#)", async (content, problem) => {
  const path = await fileWith(content);
  expect(() => readPasswordFile(path)).toThrow(problem);
  expect(() => readPasswordFile(path)).not.toThrow("secret");
});

test.each(["postgres://ada@db/app", "postgres://ada@db/app?sslmode=verify-full"])("%s keeps its text beside a password file", (url) => {
  const path = "/run/secrets/a&b?c=ü %2F";
  expect([splitPasswordFile(url), splitPasswordFile(withPasswordFile(url, path))]).toEqual([
    { url, path: null },
    { url, path },
  ]);
});
