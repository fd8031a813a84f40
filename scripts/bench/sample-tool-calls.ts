import type { ToolKind } from "../../generated/gateway/types.ts";

const FILES = 5000;
const KNOWN_PATH = "src/billing/invoice-rounding.ts";
const ERRORS = ["TypeError: Cannot read properties of undefined", "Error: connect ECONNREFUSED", "AssertionError: expected 1 to be 2"];

/** Queries for the tool calls: a path, a base name, a command, errors, and other forms of words. */
export const TOOL_QUERIES: readonly string[] = [
  `q=${KNOWN_PATH}`,
  "q=invoice-rounding.ts",
  "q=npx+vitest+run",
  "q=ECONNREFUSED",
  "q=TypeError:+Cannot+read+properties+of+undefined",
  "q=deployed+servers",
];

/**
 * Returns a function that generates the events of a turn's tool calls, four on average: 45 % read or search files, 25 % edit one, and 30 % run
 * tests, git or a build. A quarter of the test runs fail in the middle of their coloured output.
 */
export function sampleToolCalls(random: (below: number) => number, word: () => string): () => { type: string }[] {
  const paths = [KNOWN_PATH, ...Array.from({ length: FILES }, () => `src/${word()}/${word()}-${word()}.ts`)];
  const anyPath = () => paths[Math.floor(FILES ** (random(1000) / 1000)) - 1] as string;
  const words = (length: number) => Array.from({ length }, word).join(" ");
  const lines = (max: number, line: () => string) => Array.from({ length: 1 + random(max) }, line).join("\n");
  const code = (max: number) => lines(max, () => `  const ${word()} = await ${word()}(${word()});`);
  const passed = () => lines(60, () => ` \u001b[32m✓\u001b[39m ${anyPath()} (${random(40)} tests) \u001b[2m${random(900)}ms\u001b[22m`);
  const failure = () =>
    `\u001b[31mFAIL\u001b[39m ${words(6)}\n${ERRORS[random(ERRORS.length)]}\n${lines(8, () => `    at ${word()} (${anyPath()}:${random(400)}:7)`)}`;
  let calls = 0;
  const call = (toolName: string, kind: ToolKind, title: string, input: object, output: string) => {
    const toolCallId = `call-${calls++}`;
    return [
      { type: "tool_call_start", toolCallId, toolName, kind, title },
      { type: "tool_call", toolCallId, toolName, input },
      { type: "tool_result", toolCallId, output },
    ];
  };
  const run = (command: string, output: string) => call("Bash", "execute", command, { command, description: words(4) }, output);
  const anyCall = () => {
    const [share, path, pattern] = [random(100), anyPath(), word()];
    if (share < 35) return call("Read", "read", `Read ${path}`, { file_path: path }, code(80));
    if (share < 45) return call("Grep", "search", `grep ${pattern}`, { pattern }, lines(20, anyPath));
    if (share < 70) {
      const input = { file_path: path, old_string: code(6), new_string: code(10) };
      return [...call("Edit", "edit", `Edit ${path}`, input, "The file was updated."), { type: "file_changed", path, change: "modified" }];
    }
    if (share < 82)
      return run(`npx vitest run ${pattern}`, [passed(), random(4) === 0 ? failure() : "", passed(), `Duration ${random(60)}s`].join("\n"));
    if (share < 90)
      return run(
        "git status --short",
        lines(8, () => ` M ${anyPath()}`),
      );
    if (share < 95) return run(`git commit -m "${words(6)}"`, `[main ${random(2 ** 28).toString(16)}] ${random(9)} files changed`);
    return run(
      "npm run build",
      lines(120, () => `\u001b[36minfo\u001b[39m ${words(4)} ${anyPath()} ${random(900)} kB`),
    );
  };
  return () => Array.from({ length: random(9) }, anyCall).flat();
}
