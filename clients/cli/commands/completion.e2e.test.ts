import { execFileSync } from "node:child_process";
import { expect } from "vitest";
import { testWith } from "../../../scripts/test/needs.ts";
import { COMMANDS } from "../commands.ts";
import { DIMINUENDO } from "../testing/bridge-process.ts";

/** Returns the words that follow a prefix in the names of commands. */
function wordsAfter(prefix: string): string[] {
  return [...new Set(COMMANDS.flatMap(({ name }) => (name.startsWith(prefix) ? name.slice(prefix.length).split(" ", 1) : [])))];
}

const commandNamed = (wanted: string) => COMMANDS.find(({ name }) => name === wanted);
const SESSION_COMMANDS = wordsAfter("sessions ");

function script(shell: string): string {
  return execFileSync(process.execPath, [DIMINUENDO, "completion", shell], { encoding: "utf8" });
}

const BASH = script("bash");

/** Returns what bash offers for the last word. */
function offered(...words: string[]): string[] {
  const line = ["diminuendo", ...words].map((word) => `'${word}'`).join(" ");
  const program = `${BASH}\nCOMP_WORDS=(${line}); COMP_CWORD=${words.length}; _diminuendo; printf '%s\\n' "\${COMPREPLY[@]}"`;
  return execFileSync("bash", ["--norc", "-c", program], { encoding: "utf8" }).trim().split("\n");
}

testWith("bash").each([
  [["c"], wordsAfter("").filter((word) => word.startsWith("c"))],
  [["sessions", ""], SESSION_COMMANDS],
  [["sessions", "export", "some-id", "--f"], ["--format"]],
  [
    ["sessions", "export", "some-id", "--format", ""],
    ["markdown", "jsonl"],
  ],
  [["config", "get", "--scope", "t"], ["tenant"]],
  [["completion", "f"], ["fish"]],
  [["run", "$(echo --ap >&2)", "--ap"], ["--approve"]],
  [["nothing", ""], [""]],
])("after %j bash offers %j", (words, choices) => {
  expect(offered(...words).toSorted()).toEqual(choices.toSorted());
});

testWith("zsh")("zsh offers commands, and the values of options", () => {
  const ask = (...words: string[]) => {
    // `_describe` belongs to zsh's completion system, which needs a terminal.
    const system = `compdef() { }; _describe() { print -rl -- "\${(@P)2}" }`;
    const program = `${system}\n${script("zsh")}\nwords=(diminuendo ${words.join(" ")} ""); CURRENT=$#words; _diminuendo`;
    return execFileSync("zsh", ["-f", "-c", program], { encoding: "utf8" }).trim().split("\n");
  };
  expect(ask("sessions")).toContain(`archive:${commandNamed("sessions archive")?.about}`);
  expect(ask("sessions", "export", "x", "--format")).toEqual(["markdown", "jsonl"]);
  expect(ask("run")).toContain(`--approve:${commandNamed("run")?.options["approve"]?.about}`);
});

testWith("fish")("fish offers commands, options and their values", () => {
  const ask = (line: string) =>
    execFileSync("fish", ["--no-config", "-c", `cat | source\ncomplete -C '${line}'`], { input: script("fish"), encoding: "utf8" })
      .trim()
      .split("\n")
      .map((choice) => choice.replace(/\t.*/, ""));
  expect(ask("diminuendo sessions ").toSorted()).toEqual(SESSION_COMMANDS.toSorted());
  expect(ask("diminuendo sessions export x --format ").toSorted()).toEqual(["jsonl", "markdown"]);
  expect(ask("diminuendo run --ap")).toEqual(["--approve"]);
});
