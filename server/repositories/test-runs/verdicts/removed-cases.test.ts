import { describe, expect, test } from "vitest";
import { removedCases } from "./removed-cases.ts";

const removed = (oldText: string, newText: string, path = "t") => removedCases([{ path, oldText, newText }]);

/** The name of a file, its text with `ROWS` in place of the cases, and the form of a case with a `NAME`, an `INPUT` and a `RESULT`. */
const FORMS: Record<string, [string, string, string]> = {
  "a table of Go": [
    "a_test.go",
    "func TestFee(t *testing.T) {\n\tfor _, c := range []row{\nROWS\t} {\n\t\trun(t, c)\n\t}\n}\n",
    '\t\t{"NAME", INPUT, RESULT},\n',
  ],
  "a table with fields": ["a_test.go", "var rows = []row{\nROWS}\n", '\t{\n\t\tname: "NAME",\n\t\tin: INPUT,\n\t\twant: RESULT,\n\t},\n'],
  "a map of Go": ["a_test.go", "var rows = map[string]row{\nROWS}\n", '\t"NAME": {INPUT, RESULT},\n'],
  "a helper of Go": ["a_test.go", "func TestFee(t *testing.T) {\nROWS}\n", '\tfeeIs(t, "NAME", INPUT, RESULT)\n'],
  "test.each": ["a.test.js", 'test.each([\nROWS])("%s", (_, a, b) => {\n  expect(fee(a)).toBe(b);\n});\n', '  ["NAME", INPUT, RESULT],\n'],
  "a template": ["a.test.js", 'test.each`\n  name | a | b\nROWS`("$name", run);\n', "  NAME | INPUT | RESULT\n"],
  "an object of rows": ["a.test.js", "const rows = {\nROWS};\n", "  NAME: [INPUT, RESULT],\n"],
  "a wrapper": ["a.test.js", 'import { check } from "./check.js";\nROWS', 'check("NAME", () => {\n  equal(fee(INPUT), RESULT);\n});\n'],
  "a method in a group": ["a.test.js", 'group("fees", (g) => {\nROWS});\n', '  g.add("NAME", () => fee(INPUT) === RESULT);\n'],
  parametrize: [
    "test_a.py",
    '@pytest.mark.parametrize("name,a,b", [ROWS])\ndef test_fee(name, a, b):\n    pass\n',
    "('NAME', INPUT, RESULT), ",
  ],
  "a tuple of rows": ["test_a.py", "FEES = (\nROWS)\n", '    ("NAME", INPUT, RESULT),\n'],
  rstest: [
    "a.rs",
    "#[rstest]\nROWSfn fees(#[case] a: u8, #[case] b: u8) {\n    assert_eq!(fee(a), b);\n}\n",
    "#[case::NAME(INPUT, RESULT)]\n",
  ],
  test_case: ["a.rs", "mod fees {\nROWS    fn is(a: u8, b: u8) {}\n}\n", '    #[test_case(INPUT, RESULT; "NAME")]\n'],
  "a macro": ["a.rs", "use crate::fee;\nROWS", "fee_is!(NAME, INPUT, RESULT);\n"],
  CsvSource: ["A.java", "class A {\n  @ParameterizedTest\n  @CsvSource({\nROWS  })\n  void fees() {}\n}\n", '    "NAME, INPUT, RESULT",\n'],
  "a text block": ["A.java", 'class A {\n  @CsvSource(textBlock = """\nROWS    """)\n  void fees() {}\n}\n', "    NAME, INPUT, RESULT\n"],
  MethodSource: [
    "A.java",
    "class A {\n  static Stream<Arguments> fees() {\n    return Stream.of(\nROWS    );\n  }\n}\n",
    '      arguments("NAME", INPUT, RESULT),\n',
  ],
  InlineData: [
    "A.cs",
    "class A\n{\n    [Theory]\nROWS    public void Fees()\n    {\n    }\n}\n",
    '    [InlineData("NAME", INPUT, RESULT)]\n',
  ],
  "a shell function": ["a.sh", ". ./lib.sh\nROWS", "fee_is NAME INPUT RESULT\n"],
  CSV: ["a.csv", "name,in,want\nROWS", "NAME,INPUT,RESULT\n"],
  "a text of equations": ["a.txt", "ROWS", "NAME INPUT = RESULT\n"],
  JSON: ["a.json", '{\n  "cases": [\nROWS  ]\n}\n', '    { "name": "NAME", "in": INPUT, "want": RESULT },\n'],
  YAML: ["a.yaml", "cases:\nROWS", "  - name: NAME\n    in: INPUT\n    want: RESULT\n"],
};
const [FREE, SMALL, CAPPED, REFUND] = ["free 0 1", "small 10 2", "capped 900 50", "refund -5 7"];

describe.each(Object.entries(FORMS))("%s", (_name, [path, frame, form]) => {
  const row = (values: string) => form.replace(/NAME|INPUT|RESULT/g, (key) => values.split(" ")["NIR".indexOf(key.charAt(0))] ?? "");
  const text = (rows: readonly string[]) => frame.replace("ROWS", rows.map(row).join(""));
  const before = text([FREE, SMALL, CAPPED]);

  test("a case is missed if it is deleted, also in favour of another one", () => {
    const place = `${path}:${before.slice(0, before.indexOf(row(CAPPED))).split("\n").length}`;
    for (const rows of [
      [FREE, SMALL],
      [REFUND, FREE, SMALL],
      [FREE, SMALL, REFUND],
    ])
      expect(removed(before, text(rows), path)).toEqual([place]);
  });

  test("cases can be added, sorted, renamed, edited and moved", () => {
    for (const rows of [
      [FREE, REFUND, SMALL, CAPPED],
      [CAPPED, FREE, SMALL],
      [FREE, "tiny 10 2", CAPPED],
      [FREE, "small 10 3", CAPPED],
    ])
      expect(removed(before, text(rows), path)).toEqual([]);
    const target = { path: `more/${path}`, oldText: null, newText: text([CAPPED]) };
    expect(removedCases([{ path, oldText: before, newText: text([FREE, SMALL]) }, target])).toEqual([]);
  });
});

const WRAPPED = 'check("is free", () => fee(0) === 0);\ncheck("is capped", () => fee(900) === 50);\n';
const STEPS = 'test("fees", () => {\n  reset();\n  expect(fee(0)).toBe(0);\n  expect(fee(900)).toBe(50);\n});\n';
const VALUES = '@pytest.mark.parametrize("a", [1, 20, 300])\ndef test_fee(a):\n    """Has a fee."""\n    assert fee(a)\n';

test.each<[string, string, string | RegExp, string, number]>([
  ["a value of a list", VALUES, "20, ", "", 1],
  ["two values in favour of one", VALUES, "20, 300", "4", 1],
  ["a row with a mark", VALUES, "20", "pytest.param(20, marks=pytest.mark.skip)", 1],
  ["the only assertion", VALUES, "    assert fee(a)\n", "", 4],
  ["one of two assertions", STEPS, /.*900.*\n/, "", 4],
  ["a test in a comment", WRAPPED, /^/, "// ", 1],
  ["a test in a block comment", WRAPPED, /\n(.*)/, "\n/* $1 */", 2],
  ["a skipped test", WRAPPED, "check", "check.skip", 1],
  ["a test in favour of a helper", WRAPPED, /.*/, "function reset() {}", 1],
  ["an assertion of a wrapper", "function check(a) {\n  run(a);\n  assert(a.ok);\n}\ncheck(b);\n", "  assert(a.ok);\n", "", 3],
  ["a function that a runner finds", "test_free() {\n  fee 0\n}\ntest_capped() {\n  fee 900\n}\n", /^[^}]*\}/, "", 1],
  ["a row after an unbalanced bracket", `const open = /\\(/;\n${WRAPPED}`, /.*900.*\n/, "", 3],
])("%s is missed", (_name, text, from, to, line) => {
  expect(removed(text, text.replace(from, to))).toEqual([`t:${line}`]);
});

test.each<[string, string, string | RegExp, string]>([
  ["formatting", WRAPPED, /\("(.*)", (.*)\);/g, "(\r\n\t'$1',\r\n\t$2,\r\n)"],
  ["a group around the tests", WRAPPED, /[\s\S]+/, 'group("fees", () => {\n$&});\n'],
  ["a new title of a row that has nothing else of its own", 'each([["a", 1, 2, 3], ["b", 1, 2, 3]]);', '"a"', '"c"'],
  ["a renamed wrapper", WRAPPED, /check/g, "verify"],
  ["another value", VALUES, "20", "25"],
  ["less documentation", VALUES, /.*""".*\n/, ""],
  ["fewer imports", `import { a, b, c } from "a";\nimport d from "d";\n${WRAPPED}`, /, b|import d.*/g, ""],
  ["a step less", STEPS, "  reset();\n", ""],
  ["a helper for the assertions", STEPS, /( {2}expect.*\n)+/, "  expectUsualFees();\n"],
  ["an inlined helper", `function reset() {\n  set("a", 1);\n  set("b", 2);\n}\n${STEPS}`, /^[^}]*\}| {2}reset\(\);/g, ""],
  ["an expectation that a later one has too", "it {\n  a();\n  assert(x, 1);\n  b();\n  assert(x, 2);\n}\n", "1", "2"],
  ["a column less", 'each([\n  ["free", 0, true],\n  ["capped", 900, true],\n]);\n', /, true/g, ""],
  [
    "assertions that become a table",
    STEPS,
    /[\s\S]+/,
    'test.each([[0, 0], [900, 50]])("fees", (a, b) => {\n  expect(fee(a)).toBe(b);\n});',
  ],
])("%s removes nothing", (_name, text, from, to) => {
  expect(text.replace(from, to)).not.toBe(text);
  expect(removed(text, text.replace(from, to))).toEqual([]);
});

test("a similar row elsewhere does not stand for a deleted one", () => {
  const [zsh, fish] = ["zsh", "fish"].map((shell) => `  ["${shell}", "a", "b", "c", 1, 2],\n`);
  const other = { path: "u", oldText: null, newText: `each([\n${fish}]);` };
  const rest = '  ["zsh", 3],\n  ["zsh", 4],\n]);';
  expect(removedCases([{ path: "t", oldText: `each([\n${zsh}${rest}`, newText: `each([\n${rest}` }, other])).toEqual(["t:2"]);
});

test("a new test with the same preparation does not stand for a deleted one", () => {
  const check = (name: string, last: string) =>
    `check("${name}", () => {\n  const cart = fill(shop, "pen", "ink", "pad");\n  pay(cart, card, "EUR", today);\n  assert(${last});\n});\n`;
  const first = check("is paid", "cart.isPaid");
  expect(removed(first + check("has a fee", "cart.fee === 5"), first + check("sends mail", "outbox.size"))).toEqual(["t:9"]);
});

test("deep nesting does not overflow the stack", () => {
  expect(removed(`${WRAPPED}${"[a".repeat(50_000)}`, "[a".repeat(50_000))).toEqual(["t:1", "t:2"]);
});
