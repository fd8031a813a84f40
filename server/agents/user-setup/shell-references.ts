import { SCRIPT } from "../sandbox/mounts/installations.ts";

/** Something that a hook needs in order to run. */
export interface Reference {
  /** A `script` is passed to an interpreter, a `module` is loaded by the agent, `data` is read, and an `input` is any other argument. */
  readonly role: "program" | "script" | "module" | "data" | "input" | "output" | "url";
  /** Its name without quotes. Variables remain, and `$HOME` replaces `~`. */
  readonly word: string;
  /** Set if the hook does not wait for the command that names it. */
  readonly isBackground?: boolean;
}

interface Command {
  readonly words: string[];
  isBackground?: boolean;
}

const TOKEN =
  /(?<=\s)#[^\n]*|(?:"(?:\\.|[^"\\])*"|'[^']*'|\\.|\$\([^()]*\)|\$\{[^{}]*\}|[^\s;&|()<>"'\\])+|&?>[>&]?|<+&?|[&|]&|[;&|()\n]/gs;
const VARIABLE = /\$\{(\w+)(?::?-([^{}]*))?\}|\$(\w+)/g;
/** Words that precede a program: keywords, wrappers with their options, and assignments. */
const PREFIX = /^(if|then|elif|else|do|while|until|!|exec|env|nohup|time|timeout|command|-.*|\d+[sm]?|\w+=.*)$/s;
/** Keywords and commands of Bash that are not programs, and that `sh` may lack. */
const BUILTIN = /^(\[\[|fi|done|esac|for|case|function|source|local|declare|typeset|let|shopt|mapfile|readarray|pushd|popd|disown)$/;
/** Commands whose arguments are texts, unless they follow an option like `-f`. */
const WITH_TEXTS = /^(\[\[?|test|case|for|echo|printf|[ef]?grep|rg|sed|awk|jq|mkdir|touch|tee|rm)$/;
/** Commands whose first operand is a text, and whose others are files. */
const FILTER = /^([ef]?grep|rg|sed|awk|[jy]q)$/;
/** A call of Python, JavaScript or Ruby that reads a file by a literal path. */
const READ_CALL =
  /\b(?:open|read|readlines|readFile|readFileSync)\(\s*(?:[\w.]+\()?["'](~?\/[^"'\n]*)["'](?!\)?\s*(?:\+|,\s*(?:mode=)?["'][wax]))/g;
/** Longer values of variables are not paths, and could grow with each assignment. */
const MAX_VALUE_LENGTH = 256;

/**
 * Returns what a shell command or script names. Omits words that depend on what it computes. Pure.
 *
 * @param outer values that the surrounding script has given to variables
 */
export function shellReferences(given: string, outer: ReadonlyMap<string, string> = new Map()): Reference[] {
  const text = given.replace(/\$\(git rev-parse --show-toplevel[^()]*\)/g, "$PWD").replace(/^[ \t]*#.*|\\\n/gm, "");
  const assigned = new Set(text.match(/(?<=^|[\s;&(])\w+(?==)/g));
  const commands = parseCommands(text);
  const waits = commands.some(({ words }) => words[0] === "wait");
  const values = new Map(outer);
  const withValues = (word: string) => word.replace(/\$\{(\w+)\}|\$(\w+)/g, (all, braced, plain) => values.get(braced ?? plain) ?? all);
  const references: Reference[] = [];
  let folder = "";
  for (const { words, isBackground } of commands) {
    for (const reference of commandReferences(words)) {
      references.push({
        ...inFolder(folder, { ...reference, word: withValues(reference.word) }),
        ...(isBackground && !waits && { isBackground }),
      });
    }
    if (words[0] === "cd") folder = `${withValues(words[1] ?? "$HOME")}/`;
    const [, name, value = ""] = /^(?:(?:export|local|readonly) )?(\w+)=(.*)/s.exec(words.join(" ")) ?? [];
    const path = withValues(value.replace(/^~(?=\/)/, "$HOME"));
    if (name !== undefined) values.set(name, /^[/$]\S+$/.test(path) && path.length <= MAX_VALUE_LENGTH ? path : `\${${name}}`);
  }
  const substituted = [...text.matchAll(/\$\(([^()]*)\)/g)].flatMap(([, inner = ""]) => shellReferences(inner, values));
  const isComputed = (word: string) => /\$\(|[`*\n]/.test(word) || variablesIn(word).some((name) => assigned.has(name));
  return [...references, ...substituted].filter(({ word }) => word !== "" && !isComputed(word));
}

/** Returns the files that a script in another language reads by a literal path. Pure. */
export function codeReferences(text: string): Reference[] {
  const calls = [...text.replace(/^[ \t]*(#|\/\/).*/gm, "").matchAll(READ_CALL)];
  return calls.map(([, path = ""]) => ({ role: "data", word: path.replace(/^~/, "$HOME") }));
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

function parseCommands(text: string): Command[] {
  const commands: Command[] = [{ words: [] }];
  // Indexes of the first command that `&` would send to the background, here and around each open group.
  let start = 0;
  const outer: number[] = [];
  for (const token of text.match(TOKEN) ?? []) {
    if (token === "&") for (const command of commands.slice(start)) command.isBackground = true;
    if (/^[({]$/.test(token)) outer.push(start);
    if (/^[;&({\n]$/.test(token)) start = commands.length;
    if (/^[)}]$/.test(token)) start = outer.pop() ?? start;
    if (/^([;&|(){}\n]|[&|]&)$/.test(token)) commands.push({ words: [] });
    else if (!token.startsWith("#")) commands.at(-1)?.words.push(unquoted(token.replace(/^&/, "")));
  }
  return commands;
}

function commandReferences(all: readonly string[]): Reference[] {
  const isRedirection = (word = "") => /^(>[>&]?|<+&?)$/.test(word);
  const targets = all.flatMap((word, index): Reference[] => {
    const operator = all[index - 1] ?? "";
    return /^(>>?|<)$/.test(operator) ? [{ role: operator === "<" ? "data" : "output", word }] : [];
  });
  const words = all.filter((word, index) => !isRedirection(word) && !isRedirection(all[index - 1]));
  const start = words.findIndex((word) => !PREFIX.test(word.replace(/^\/usr\/bin\/env$/, "env")));
  const [program = "", ...args] = start < 0 ? [] : words.slice(start);
  const values = words.slice(0, start < 0 ? undefined : start).flatMap((word) => argumentReferences("", "", word));
  const own: Reference[] = BUILTIN.test(program) ? [] : [{ role: "program", word: program }];
  const named = args.flatMap((word, index): Reference[] =>
    isRead(program.replace(/.*\//, ""), args, index)
      ? [{ role: "data", word: word.replace(/^--file=/, "") }]
      : argumentReferences(program, args[index - 1] ?? "", word),
  );
  return [...own, ...named, ...values, ...targets];
}

/** Whether an argument is a file that a common command reads. */
function isRead(program: string, args: readonly string[], index: number): boolean {
  const [word = "", previous = "-", option = ""] = [args[index], args[index - 1], args[index - 2]];
  if (/^(cat|head|tail)$/.test(program)) return /^[/$]/.test(word);
  if (!FILTER.test(program) || !/^(--file=)?[/$]/.test(word)) return false;
  return (
    word.startsWith("--file=") || /^(-\w*f|--file)$/.test(previous) || !(/^(-|\d+$|\w+=)/.test(previous) || option.startsWith("--arg"))
  );
}

function argumentReferences(program: string, previous: string, given: string): Reference[] {
  if (/(^|\/)(ba|da|z)?sh$/.test(program) && /^-\w*c$/.test(previous)) return shellReferences(given);
  if (WITH_TEXTS.test(program) && !/^-\w*f$/.test(previous)) return [];
  const word = given.replace(/^[\w-]+=/, "").replace(/^~(?=\/)/, "$HOME");
  if (/^(curl|wget)$/.test(program) && /^(https?:\/\/|localhost:|127\.0\.0\.1:)/.test(word)) return [{ role: "url", word }];
  const isRun = previous === "" && /^(source|\.)$|(^|\/)((ba|da|z)?sh|node|python[\d.]*|ruby|perl)$/.test(program) && !word.startsWith("-");
  if (isRun || (SCRIPT.test(word) && !/\s-|[;(]|:\/\//.test(word))) return [{ role: "script", word }];
  return /^[/$]/.test(word) ? [{ role: "input", word }] : [];
}

function inFolder(folder: string, reference: Reference): Reference {
  const { role, word } = reference;
  const isRelative = role !== "url" && !/^[/$]/.test(word) && (role !== "program" || word.includes("/"));
  return { ...reference, word: isRelative ? folder + word : word };
}

function unquoted(token: string): string {
  const unquote = (_: string, double?: string, single?: string, escaped = "") => double?.replace(/\\(["\\$])/g, "$1") ?? single ?? escaped;
  return token.replace(/^~(?=\/|$)/, "$HOME").replace(/"((?:\\.|[^"\\])*)"|'([^']*)'|\\(.)/gs, unquote);
}
