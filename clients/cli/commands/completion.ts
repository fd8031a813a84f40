import { shellQuoted } from "../../../packages/strings/shell-words.ts";
import { HELP_OPTION } from "../arguments.ts";
import { type Command, groupsOf, plainCommand } from "../command.ts";

/** Words that may follow others on a command line. */
interface CompletionContext {
  /** The words after `diminuendo`. */
  readonly after: string;
  /** The option whose value follows; null for arguments and further options. */
  readonly option: string | null;
  /** Words to choose from, with their descriptions. */
  readonly choices: readonly (readonly [word: string, about: string])[];
}

export const COMMANDS = [
  plainCommand({
    name: "completion",
    about: "print a script that completes commands in a shell",
    example: "source <(diminuendo completion bash)",
    details: "Load it where the shell starts, for example in ~/.bashrc. docs/guides/command-line.md has the commands for zsh and fish.",
    arguments: [{ name: "SHELL", choices: ["bash", "zsh", "fish"] }],
    options: HELP_OPTION,
    run({ args: [shell], commands }) {
      // The script contains all words, so that the shell neither starts a program nor evaluates what is being typed.
      process.stdout.write({ bash, zsh, fish }[shell](commands));
      return {};
    },
  }),
];

/** Returns all places with something to complete, the most specific first. */
function contextsOf(commands: readonly Command[]): CompletionContext[] {
  return [
    ...commands.flatMap(commandContexts),
    ...[...groupsOf(commands), ""].map((group) => ({ after: group, option: null, choices: groupChoices(commands, group) })),
  ];
}

function commandContexts({ name, options, arguments: known = [] }: Command): CompletionContext[] {
  const values = Object.entries(options).flatMap(([option, { choices }]): CompletionContext[] =>
    choices === undefined ? [] : [{ after: name, option: `--${option}`, choices: choices.map((choice) => [choice, ""]) }],
  );
  const words = known.flatMap(({ choices = [] }) => choices.map((choice) => [choice, ""] as const));
  const flags = Object.entries(options).map(([option, { about }]) => [`--${option}`, about] as const);
  return [...values, { after: name, option: null, choices: [...words, ...flags] }];
}

/** Returns the words that may follow those of a group, or begin a command. */
function groupChoices(commands: readonly Command[], group: string): CompletionContext["choices"] {
  const names = commands.map(({ name, about }) => [name, about] as const);
  const groups = groupsOf(commands).map((name) => [name, `commands for ${name}`] as const);
  return [...names, ...groups].flatMap(([name, about]) => {
    const words = name.split(" ");
    const last = words.pop() ?? "";
    return words.join(" ") === group ? [[last, about] as const] : [];
  });
}

/** Returns the patterns of a `case` that the words before the cursor match. */
function patternsOf(commands: readonly Command[], { after, option }: CompletionContext): string {
  if (option !== null) return `"${after} "*"${option}"`;
  return commands.some(({ name }) => name === after) ? `"${after}"|"${after} "*` : `"${after}"`;
}

function bash(commands: readonly Command[]): string {
  const cases = contextsOf(commands).map(
    (place) => `    ${patternsOf(commands, place)}) choices="${place.choices.map(([word]) => word).join(" ")}" ;;`,
  );
  return `_diminuendo() {
  local choices=""
  case "\${COMP_WORDS[*]:1:COMP_CWORD-1}" in
${cases.join("\n")}
  esac
  COMPREPLY=($(compgen -W "$choices" -- "\${COMP_WORDS[COMP_CWORD]}"))
}
complete -o default -F _diminuendo diminuendo
`;
}

function zsh(commands: readonly Command[]): string {
  const entry = ([word, about]: readonly [string, string]) => shellQuoted(about === "" ? word : `${word}:${about}`);
  const cases = contextsOf(commands).map(
    (place) => `    ${patternsOf(commands, place)}) choices=(${place.choices.map(entry).join(" ")}) ;;`,
  );
  return `#compdef diminuendo
_diminuendo() {
  local -a choices
  case "\${(j: :)words[2,CURRENT-1]}" in
${cases.join("\n")}
  esac
  _describe diminuendo choices || _files
}
compdef _diminuendo diminuendo
`;
}

/** fish completes options and their values itself. */
function fish(commands: readonly Command[]): string {
  const words = contextsOf(commands).flatMap(({ after, option, choices }) =>
    choices
      .filter(([word]) => option === null && !word.startsWith("--"))
      .map(
        ([word, about]) =>
          `complete -c diminuendo -n ${fishText(`__diminuendo_after ${fishText(after)}`)} -a ${word} -d ${fishText(about)}`,
      ),
  );
  const options = commands.flatMap(({ name, options }) =>
    Object.entries(options).map(([option, { value, short, about, choices }]) => {
      const condition = fishText(`__diminuendo_after ${fishText(`${name}*`)}`);
      const values = choices !== undefined ? ` -x -a ${fishText(choices.join(" "))}` : value !== undefined ? " -r" : "";
      return `complete -c diminuendo -n ${condition} -l ${option}${short === undefined ? "" : ` -s ${short}`} -d ${fishText(about)}${values}`;
    }),
  );
  return `function __diminuendo_after
  set -l words (commandline -opc)
  set -e words[1]
  string match -q -- $argv[1] "$words"
end
complete -c diminuendo -f
${[...words, ...options].join("\n")}
`;
}

/** Quotes a text for fish. */
function fishText(text: string): string {
  return `'${text.replace(/[\\']/g, "\\$&")}'`;
}
