import { readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { testTools } from "../testing/test-tools.ts";

const [A, B, PEM] = ["made-up-$&-4Fq9Zr", "made-up-7Lm2Xc", "first line of a key\nsecond line of it"];
const R = "[redacted]";

/** Returns tools whose model has read the file `f`. */
async function afterReading(former: string) {
  const { root, call } = await testTools({ mode: "auto", secrets: [A, B, PEM] });
  await writeFile(join(root, "f"), former);
  const results = [await call("read_file", { path: "f" })];
  const change = async (name: string, input: object) => {
    results.push(await call(name, { path: "f", ...input }));
    expect(JSON.stringify(results)).not.toMatch(/made-up|line of/);
    return results.at(-1)?.isError ? results.at(-1)?.text : readFile(join(root, "f"), "utf8");
  };
  return { root, change };
}

test.each([
  ["a line is added", `A=${A}\n`, `A=${R}\nPORT=1\n`, `A=${A}\nPORT=1\n`],
  ["lines are swapped", `A=${A}\nB=${B}\n`, `B=${R}\nA=${R}\n`, `B=${B}\nA=${A}\n`],
  ["sections are swapped", `a:\n k: ${A}\nb:\n k: ${B}\n`, `b:\n k: ${R}\na:\n k: ${R}\n`, `b:\n k: ${B}\na:\n k: ${A}\n`],
  ["a line is formatted", `A=${A}\r\n`, `A = "${R}" # shop\n`, `A = "${A}" # shop\r\n`],
  ["a secret has several lines", `K="${PEM}"\n`, `P=1\nK="${R}"\n`, `P=1\nK="${PEM}"\n`],
  ["the file also has the word", `# ${R}\nA=${A}\n`, `A=${R}\n# ${R}\n`, `A=${A}\n# ${R}\n`],
  ["a secret is deleted", `A=${A}\nB=${B}\n`, `B=${R}\n`, `B=${B}\n`],
  ["a secret is replaced on purpose", `A=${A}\n`, "A=[redacted:literal]\n", `A=${R}\n`],
  ["nothing was hidden", `Logs show ${R}.\n`, `Logs have ${R}, errors ${R}.\n`, `Logs have ${R}, errors ${R}.\n`],
])("a file is written as the model means it if %s", async (_, former, content, expected) => {
  const { change } = await afterReading(former);
  expect(await change("write_file", { content })).toBe(expected);
});

test.each([
  [`B=${R}\n`, `B=${R}\nC=1\n`, `A=${A}\r\nB=${B}\r\nC=1\r\n`],
  [`B=${R}`, `RENAMED=${R}`, `A=${A}\r\nRENAMED=${B}\r\n`],
  [`A=${R}\nB=${R}`, `B=${R}\nA=${R}`, `B=${B}\r\nA=${A}\r\n`],
  [`=${R}`, `: ${R}`, expect.stringContaining("occurs 2 times")],
])("an edit of %j keeps the secrets", async (old_text, new_text, expected) => {
  const { change } = await afterReading(`A=${A}\r\nB=${B}\r\n`);
  expect(await change("edit_file", { old_text, new_text })).toEqual(expected);
});

test.each([
  ["write_file", { content: `k=${R}\n` }],
  ["write_file", { content: `OTHER=${R}\n` }],
  ["write_file", { path: "copy", content: `k=${R}\n` }],
  ["write_file", { path: R, content: "" }],
  ["edit_file", { old_text: "[b]", new_text: `c=${R}\n[b]` }],
  ["run_command", { command: `echo 'k=${R}' > f` }],
])("%s with %j is rejected, because the secret is not certain", async (name, input) => {
  const former = `[a]\nk=${A}\n[b]\nk=${B}\n`;
  const { root, change } = await afterReading(former);
  expect(await change(name, input)).toContain("Nothing was done");
  expect([await readdir(root), await readFile(join(root, "f"), "utf8")]).toEqual([["f"], former]);
});

test("the word stays writable after a secret was hidden", async () => {
  const { change } = await afterReading(`A=${A}\n`);
  expect(await change("run_command", { command: "echo 'Logs show [redacted:literal].' > f" })).toBe(`Logs show ${R}.\n`);
  expect(await change("write_file", { content: `Errors have ${R}.\n` })).toBe(`Errors have ${R}.\n`);
});
