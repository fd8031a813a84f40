import { expect, test } from "vitest";
import { cleanFileName, contentDisposition, fileNameOf, isWithoutFile } from "./file-name.ts";

const given = (filename: string) => cleanFileName(fileNameOf(`form-data; name="file"; filename=${filename}`) ?? "none");

test.each([
  ["a plain name", '"a.txt"', "a.txt"],
  ["a name without quotes", "a.txt", "a.txt"],
  ["quotes and line ends of a browser", '"a%22b%0D%0Ac.txt"', 'a"b c.txt'],
  ["a percent sign, which browsers do not escape", '"100%41.txt"', "100%41.txt"],
  ["quotes of curl", '"a\\"b.txt"', 'a"b.txt'],
  ["quotes that are not escaped", '"a "b" c.txt"', 'a "b" c.txt'],
  ["semicolons", '"a;b=c.txt"', "a;b=c.txt"],
  ["a path", '"/home/ada/a.txt"', "a.txt"],
  ["a path of Windows", '"C:\\Users\\ada\\a.txt"', "a.txt"],
  ["a path that curl escapes", '"C:\\\\Users\\\\a.txt"', "a.txt"],
  ["other scripts", '"写真 📷.jpg"', "写真 📷.jpg"],
  ["accents as macOS saves them", `"${"é.txt".normalize("NFD")}"`, "é.txt"],
  ["nothing", '""', "file"],
  ["only dots", '"../.."', "file"],
  ["a folder", '"folder/"', "folder"],
])("the name of a file with %s is understood", (_, filename, name) => {
  expect(given(filename)).toBe(name);
});

test("an extended name takes precedence, unless it is broken", () => {
  expect(given("\"x.txt\"; filename*=UTF-8''%e2%82%ac.txt")).toBe("€.txt");
  expect(given("\"x.txt\"; filename*=UTF-8''%e2.txt")).toBe("x.txt");
});

test("a field without a file name is no file", () => {
  expect(fileNameOf('form-data; name="filename"')).toBeNull();
  expect(fileNameOf("")).toBeNull();
});

test("a long name is shortened before its extension, by whole characters", () => {
  const name = cleanFileName(`${"📷".repeat(300)}.jpeg`);
  expect([...name]).toHaveLength(255);
  expect(name).toMatch(/^(?:📷)+\.jpeg$/u);
  expect(cleanFileName("a".repeat(255))).toBe("a".repeat(255));
});

test("a download names its file for old and for new browsers, without a way to add a header", () => {
  expect(contentDisposition("attachment", `a"b\\c%é'(1).txt`)).toBe(
    "attachment; filename=\"a_b_c__'(1).txt\"; filename*=UTF-8''a%22b%5Cc%25%C3%A9%27%281%29.txt",
  );
  expect(contentDisposition("inline", cleanFileName("a\r\nSet-Cookie: b"))).not.toMatch(/[\r\n]/);
});

test("parameters are read in any case, and a name is cleaned of blanks, separators and half characters", () => {
  expect(fileNameOf("form-data; FileName= a.txt ; name=file")).toBe("a.txt");
  expect(["a/ ", " a\u2028b\u2029c ", "a\ud800", ".env"].map(cleanFileName)).toEqual(["a", "a b c", "a\ufffd", ".env"]);
  expect(cleanFileName("a".repeat(256))).toBe("a".repeat(255));
  expect(cleanFileName(`${"a".repeat(255)}.${"b".repeat(20)}`)).toBe(`${"a".repeat(234)}.${"b".repeat(20)}`);
  expect(cleanFileName(`${"a".repeat(255)}.${"b".repeat(21)}`)).toBe("a".repeat(255));
});

test("a part with an empty file name is a field in which no file was chosen", () => {
  const names = ['""', "", "; name=a", '"a"', "a"];
  expect(names.map((name) => isWithoutFile(`form-data; filename=${name}`))).toEqual([true, true, true, false, false]);
});
