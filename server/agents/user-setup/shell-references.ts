import { SCRIPT } from "../sandbox/mounts/installations.ts";

/** Something that a hook needs in order to run. */
export interface Reference {
  /** A `script` is passed to an interpreter, a `module` is loaded by the agent, and an `input` is any other argument. */
  readonly role: "program" | "script" | "module" | "input" | "output" | "url";
  /** Its name without quotes. Variables remain, and `$HOME` replaces `~`. */
  readonly word: string;
}

const TOKEN = /(?:"(?:\\.|[^"\\])*"|'[^']*'|\\.|\$\([^()]*\)|\$\{[^{}]*\}|[^\s;&|()<>"'\\])+|>[>&]?|<+|[;&|()\n]/gs;
const VARIABLE = /\$\{(\w+)(?::?-([^{}]*))?\}|\$(\w+)/g;
/** Words that precede a program: keywords, wrappers with their options, and assignments. */
const PREFIX = /^(if|then|elif|else|do|while|until|!|\{|exec|env|nohup|time|timeout|command|-.*|\d+[sm]?|\w+=.*)$/s;
/** Keywords and commands of Bash that are no programs, and that `sh` may lack. */
const BUILTIN = /^(\[\[|\}|fi|done|esac|for|case|function|source|local|declare|typeset|let|shopt|mapfile|readarray|pushd|popd|disown)$/;
/** Commands whose arguments are texts, unless they follow an option like `-f`. */
const WITH_TEXTS = /^(\[\[?|test|case|for|echo|printf|[ef]?grep|rg|sed|awk|jq|mkdir|touch|tee|rm)$/;

/** Returns what a shell command or script names. Omits words that depend on what it computes. Pure. */
export function shellReferences(given: string): Reference[] {
  const text = given.replace(/\$\(git rev-parse --show-toplevel[^()]*\)/g, "$PWD").replace(/^[ \t]*#.*|\\\n/gm, "");
  const assigned = new Set(text.match(/(?<=^|[\s;&(])\w+(?==)/g));
  const commands: string[][] = [[]];
  for (const token of text.match(TOKEN) ?? []) {
    if (/^[;&|()\n]$/.test(token)) commands.push([]);
    else commands.at(-1)?.push(unquoted(token));
  }
  const references: Reference[] = [];
  let folder = "";
  for (const words of commands) {
    references.push(...ofCommand(words).map((reference) => inFolder(folder, reference)));
    if (words[0] === "cd") folder = `${words[1] ?? "$HOME"}/`;
  }
  const substituted = [...text.matchAll(/\$\(([^()]*)\)/g)].flatMap(([, inner = ""]) => shellReferences(inner));
  const isComputed = (word: string) => /\$\(|[`*\n]/.test(word) || variablesIn(word).some((name) => assigned.has(name));
  return [...references, ...substituted].filter(({ word }) => word !== "" && !isComputed(word));
}

/** Whether a command may run without a program that it names, or is too complex to be sure. Pure. */
export function isConditional(command: string): boolean {
  return /\|\||<<|`|[$=]\((?!git rev-parse)|\(\)|(^|[\s;&(])(if|case|test|command|which|type|\[\[?)\s/.test(command);
}

/** Returns the names of the variables in a word. Pure. */
export function variablesIn(word: string): string[] {
  return [...word.matchAll(VARIABLE)].map((match) => match[1] ?? match[3] ?? "");
}

/** Replaces the variables in a word as a shell does. Pure. */
export function expandWord(word: string, variables: Readonly<NodeJS.ProcessEnv>): string {
  return word.replace(VARIABLE, (_, braced?: string, fallback = "", plain = "") => {
    return variables[braced ?? plain] || expandWord(fallback.replace(/^~/, "$HOME"), variables);
  });
}

function ofCommand(all: readonly string[]): Reference[] {
  const isRedirection = (word = "") => /^(>[>&]?|<+)$/.test(word);
  const targets = all.flatMap((word, index): Reference[] => {
    const operator = all[index - 1] ?? "";
    return /^(>>?|<)$/.test(operator) ? [{ role: operator === "<" ? "input" : "output", word }] : [];
  });
  const words = all.filter((word, index) => !isRedirection(word) && !isRedirection(all[index - 1]));
  const start = words.findIndex((word) => !PREFIX.test(word.replace(/^\/usr\/bin\/env$/, "env")));
  const [program = "", ...args] = start < 0 ? [] : words.slice(start);
  const values = words.slice(0, start < 0 ? undefined : start).flatMap((word) => ofArgument("", "", word));
  const own: Reference[] = BUILTIN.test(program) ? [] : [{ role: "program", word: program }];
  return [...own, ...args.flatMap((word, index) => ofArgument(program, args[index - 1] ?? "", word)), ...values, ...targets];
}

function ofArgument(program: string, previous: string, given: string): Reference[] {
  if (/(^|\/)(ba|da|z)?sh$/.test(program) && /^-\w*c$/.test(previous)) return shellReferences(given);
  if (WITH_TEXTS.test(program) && !/^-\w*f$/.test(previous)) return [];
  const word = given.replace(/^[\w-]+=/, "").replace(/^~(?=\/)/, "$HOME");
  if (/^(curl|wget)$/.test(program) && /^(https?:\/\/|localhost:|127\.0\.0\.1:)/.test(word)) return [{ role: "url", word }];
  const isRun = previous === "" && /^(source|\.)$|(^|\/)((ba|da|z)?sh|node|python[\d.]*|ruby|perl)$/.test(program) && !word.startsWith("-");
  if (isRun || (SCRIPT.test(word) && !/\s-|[;(]|:\/\//.test(word))) return [{ role: "script", word }];
  return /^[/$]/.test(word) ? [{ role: "input", word }] : [];
}

function inFolder(folder: string, { role, word }: Reference): Reference {
  const isRelative = role !== "url" && !/^[/$]/.test(word) && (role !== "program" || word.includes("/"));
  return { role, word: isRelative ? folder + word : word };
}

function unquoted(token: string): string {
  const unquote = (_: string, double?: string, single?: string, escaped = "") => double?.replace(/\\(["\\$])/g, "$1") ?? single ?? escaped;
  return token.replace(/^~(?=\/|$)/, "$HOME").replace(/"((?:\\.|[^"\\])*)"|'([^']*)'|\\(.)/gs, unquote);
}
