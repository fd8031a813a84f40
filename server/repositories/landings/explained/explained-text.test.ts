import * as fc from "fast-check";
import { expect, test } from "vitest";
import { explainedText, MARKER_SIZE } from "./explained-text.ts";
import { type Rename, renamedDeclarations, renamesInFile } from "./renames.ts";

function conflict(ours: string, theirs: string, ancestor = ""): string {
  const [start, middle, divider, end] = [..."<|=>"].map((sign) => sign.repeat(MARKER_SIZE));
  return `${start} ours\n${ours}${middle} ancestor\n${ancestor}${divider}\n${theirs}${end} theirs\n`;
}

const js = (name: string) => `test("${name}", () => {\n  check(${name});\n});\n`;
const python = (name: string) => `def test_${name}():\n    x = ${name}()\n    assert x\n`;
const rust = (name: string) => `#[test]\nfn ${name}() {\n    check();\n}\n`;
const check = (name: string) => `  ok = ${name}()\n  assert ok\n`;
const FIELDS = conflict("\ta  int\n\tbb int\n", "\ta     int\n\tthird int\n", "\ta int\n");
const JSON_LIST = conflict('  "a": 1,\n  "c": 3\n', '  "a": 1,\n  "b": 2\n', '  "a": 1\n');
const IMPORTS = conflict("import { a, b, d } from 'x';\n", "import { a, c } from 'x';\n", "import { a } from 'x';\n");
const NEIGHBOURS = conflict("a = 2\nb = 1\n", "a = 1\nb = 2\n", "a = 1\nb = 1\n");

test.for<[string, string, string]>([
  ["two tests, in either order", conflict(`\n${js("a")}`, `\n${js("b")}`), `\n${js("b")}\n${js("a")}`],
  ["two tests with other blank lines", conflict(python("a"), python("b")), `${python("a")}\n\n${python("b")}`],
  ["two new files with one header", conflict(`use x;\n\n${rust("a")}`, `use x;\n\n${rust("b")}`), `use x;\n\n${rust("a")}\n${rust("b")}`],
  ["sorted imports, of which one is common", conflict("use a;\nuse c;\nuse x;\n", "use b;\nuse x;\n"), "use a;\nuse b;\nuse c;\nuse x;\n"],
  ["two items that git begins in their middle", conflict("  a,\n},\n{\n", "  b,\n},\n{\n"), "  a,\n},\n{\n  b,\n},\n{\n"],
  ["a list on one line", IMPORTS, "import { a, b, c, d } from 'x';\n"],
  ["a comma between two last items", JSON_LIST, '  "a": 1,\n  "b": 2,\n  "c": 3\n'],
  ["edits of neighbouring lines", NEIGHBOURS, "a = 2\nb = 2\n"],
  ["edits of two words of a line", conflict("f(2, 1)\n", "f(1, 3)\n", "f(1, 1)\n"), "f(2, 3)\n"],
  ["a deletion beside an insertion", conflict("", "old\nnew\n", "old\n"), "new\n"],
  ["a check before a return", conflict("  return 1;\n", "  check();\n"), "  check();\n  return 1;\n"],
  ["two checks of one variable", conflict(check("a"), check("b")), check("a") + check("b")],
  ["fields that are aligned again", FIELDS, "\ta     int\n\tthird int\n\tbb    int\n"],
  ["a heading that looks like a marker", conflict("Changes\n=======\n", "Text\n"), "Text\nChanges\n=======\n"],
  ["a file without a last line feed", conflict("a\n", "b\n"), "a\nb"],
])("the two sides explain %s", ([, merged, repaired]) => {
  expect(explainedText(`start\n${merged}`, `start\n${repaired}`)).toBe(`start\n${repaired}`);
});

test.for<[string, string, string]>([
  ["a dropped side", conflict("a()\n", "b()\n"), "a()\n"],
  ["a restored line", NEIGHBOURS, "a = 2\nb = 1\n"],
  ["the choice of one value", conflict("a = 2\n", "a = 3\n", "a = 1\n"), "a = 3\n"],
  ["an edited line that the other side has deleted", conflict("", "a = 2\n", "a = 1\n"), ""],
  ["other indentation", conflict("if a:\n    b()\n", "assert c\n"), "if a:\n    b()\n    assert c\n"],
  ["other indentation outside of a conflict", "if a:\n    b()\nassert c\n", "if a:\n    b()\n    assert c\n"],
  ["a line that is joined to a comment", conflict("// note\n", "check();\n"), "// note check();\n"],
  ["words behind the other side's comment", conflict("a // note\n", "a && b\n", "a\n"), "a // note && b\n"],
  ["a line inside of the other side's comment", conflict("/*\nnote\n*/\n", "check();\n"), "/*\nnote\ncheck();\n*/\n"],
  ["a decorator on the other side's test", conflict("@skip\ndef a(): pass\n", "def b(): f()\n"), "@skip\ndef b(): f()\ndef a(): pass\n"],
  ["an assertion that two tests share", conflict(python("a"), python("b")), python("a").replace("    assert x\n", python("b"))],
  ["an attribute that two tests share", conflict(rust("a"), rust("b")), rust("a") + rust("b").replace("#[test]\n", "")],
  ["a test inside of the other", conflict(js("a"), js("b")), js("a").replace("});\n", js("b"))],
  ["an assertion in the other side's function", conflict("def a():\n    b()\n", "    assert c\n"), "def a():\n    b()\n    assert c\n"],
  ["a key in the other side's section", conflict("[b]\nx = 1\n", "y = 2\n"), "[b]\nx = 1\ny = 2\n"],
  ["a check behind a return", conflict("  return 1;\n", "  check();\n"), "  return 1;\n  check();\n"],
  ["a second definition", conflict("def a():\n    b()\n", "def a():\n    c()\n"), "def a():\n    b()\ndef a():\n    c()\n"],
  ["a second value of a key", conflict('"a": 1,\n', '"a": 2,\n'), '"a": 1,\n"a": 2,\n'],
  ["an assertion that two checks share", conflict(check("a"), check("b")), `  ok = a()\n${check("b")}`],
  ["mixed statements", conflict("lock()\nunlock()\n", "wait()\n"), "lock()\nwait()\nunlock()\n"],
  ["a value that overwrites the other side's", conflict("n = 10\n", "n = 1000\n"), "n = 10\nn = 1000\n"],
  ["a blank line in a continued one", conflict("  a \\\n", "  b \\\n"), "  a \\\n\n  b \\\n"],
  ["other spaces, if no side has aligned again", conflict("a b\n", "c d\n"), "a b\nc   d\n"],
  ["a new comma", conflict("a = 1\n", "b = 2\n"), "a = 1,\nb = 2\n"],
])("the two sides do not explain %s", ([, merged, repaired]) => {
  expect(explainedText(`start\n${merged}`, `start\n${repaired}`)).not.toBe(`start\n${repaired}`);
});

test("beside new code, an explained resolution is kept, and another one has its markers", () => {
  const merged = `start\n${conflict("a\n", "b\n")}middle\n${conflict("c\n", "d\n")}`;
  expect(explainedText(merged, "new\nstart\nb\na\nmiddle\nc\n")).toBe(
    "start\nb\na\nmiddle\n<<<<<<< approved\nc\n=======\nd\n>>>>>>> base\n",
  );
});

test.for<[string, string, string[][]]>([
  ["export function fee(order) {\n", "export function price(order) {\n", [["fee", "price"]]],
  ["def fee(order: Order):\n", "def price(order: Order):\n", [["fee", "price"]]],
  ["func (o Order) Fee() int {\n", "func (o Order) Price() int {\n", [["Fee", "Price"]]],
  ["pub fn fee() -> u8 {\n", "pub fn price() -> u8 {\n", [["fee", "price"]]],
  ["exports.fee = 5;\n", "exports.price = 5;\n", [["fee", "price"]]],
  ["const fee = 5;\n", "const fee = 6;\n", []],
  ["assert_eq!(a, b);\n", "assert_ne!(a, b);\n", []],
  ['it("adds", () => {\n', 'xit("adds", () => {\n', []],
  ["return true;\n", "return false;\n", []],
])("%j to %j renames %j", ([before, after, expected]) => {
  expect(renamedDeclarations(before, after).map(({ from, to }) => [from, to])).toEqual(expected);
});

test.for<[string, string, string, boolean, Rename["of"]?]>([
  ["follow a rename", 'test("fee", fee)\n', 'test("fee", price)\n', true],
  ["change a string beside a rename", 'f("a", fee)\n', 'f("a!", price)\n', false],
  ["undo a rename", "price()\n", "fee()\n", false],
  ["rename what the renaming side has kept", "other.fee\n", "other.price\n", false],
  ["take a name that is in use", "equal(fee, price)\n", "equal(price, price)\n", false],
  ["follow half of a rename", "fee = 1\nreturn fee\n", "price = 1\nreturn fee\n", false],
  ["change a value", 'kind = "fee"\n', 'kind = "price"\n', false],
  ["follow a member", "order.fee\n", "order.price\n", true, "inner declaration"],
  ["follow a local name of another file", "fee(order)\n", "price(order)\n", false, "inner declaration"],
  ["follow a module", "import fee\nfee.of(order)\n", "import price\nprice.of(order)\n", true, "path"],
  ["change a value like a file", 'get("/fee")\n', 'get("/price")\n', false, "path"],
])("a repair may %s: %j to %j is %j", ([, merged, repaired, isAllowed, of = "outer declaration"]) => {
  const side = { renames: [{ from: "fee", to: "price", of }], own: "other.fee\n", other: merged.replace(/^price/, "") };
  expect(explainedText(merged, repaired, renamesInFile([side], repaired)) === repaired).toBe(isAllowed);
});

test("keeping both sides is always explained, and no other character is ever added, changed or removed", async () => {
  const block = fc.record({ style: fc.constantFrom(js, python, rust, (name: string) => `use ${name};\n`), isSwapped: fc.boolean() });
  const edit = fc.record({ at: fc.nat(), removes: fc.nat(1), adds: fc.constantFrom("", " ", "#", ",", "x", "\n") });
  const property = fc.property(fc.array(block, { minLength: 1, maxLength: 4 }), edit, (blocks, { at, removes, adds }) => {
    const sides = blocks.map(({ style }, index) => [style(`a${index}`), style(`b${index}`)] as const);
    const merged = sides.map(([ours, theirs], index) => `${conflict(ours, theirs)}kept ${index}\n`).join("");
    const repaired = sides
      .map((pair, index) => `${(blocks[index]?.isSwapped ? pair.toReversed() : pair).join("")}kept ${index}\n`)
      .join("");
    expect(explainedText(merged, repaired)).toBe(repaired);
    const edited = repaired.slice(0, at % repaired.length) + adds + repaired.slice((at % repaired.length) + removes);
    const filled = (text: string) => text.replace(/^ *\n/gm, "");
    if (filled(edited) !== filled(repaired)) expect(explainedText(merged, edited)).not.toBe(edited);
  });
  await fc.assert(property, { numRuns: 300, seed: 1 });
});
