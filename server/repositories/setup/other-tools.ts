import type { RepositorySetup, SetupChoice } from "../../../generated/gateway/types.ts";
import { shellWord } from "../../../packages/strings/shell-words.ts";
import { type Fields, fieldsOf, isRecord, omitUndefined } from "../../core/util/objects.ts";

/* Converts the settings of Conductor and Paseo. All functions are pure. */

/** The settings of another tool in our terms. They are not validated yet. */
export interface ToolSetup {
  readonly settings: RepositorySetup;
  /** The further applications. Each has only its `runCommand`. */
  readonly choices: readonly SetupChoice[];
  /** Patterns of the files that the scripts take from the user's folder. In a sandbox, they find only copied files there. */
  readonly taken: readonly string[];
  /** Names of the fields and variables that have no effect here. */
  readonly unused: readonly string[];
}

/** A script that a person starts by its name. */
interface NamedScript {
  readonly name: string;
  readonly command: string;
}

const ROOT_VARIABLE = String.raw`\$\{?(?:CONDUCTOR_ROOT_PATH|PASEO_SOURCE_CHECKOUT_PATH|PASEO_ROOT_PATH)\}?`;
/** A path below the user's folder. */
const ROOT_FILE = new RegExp(String.raw`${ROOT_VARIABLE}"?(/[\w./*-]+)(?![\w./*$-])`, "g");
/** Dependencies and results of builds, which exceed the limits of `copyFiles`. */
const BUILT_FOLDER = /\/\.?(?:node_modules|venv|vendor|target|build|dist|cache|next|turbo)(?:\/|$)/;
/** The command that links a file of the user's folder. */
const ROOT_LINK = new RegExp(`\\bln -s(?= "?${ROOT_VARIABLE})`, "g");
/** Syntax that the tools' shells have, and `sh` may lack. */
const BASH_SYNTAX = /(?:^|[\s;&(])source |\[\[ |pipefail|&>|<\(|<<</;
const UNSET_VARIABLE = /\bPASEO_(?:URL|SERVICE_\w+)/g;

/** @param layers contents of `conductor.json`, or of the settings files; later ones take precedence */
export function fromConductor(layers: readonly Fields[]): ToolSetup {
  const file: Fields = Object.assign({}, ...layers);
  const scripts: Fields = Object.assign({}, ...layers.map((layer) => fieldsOf(layer["scripts"])));
  const { setup, run } = scripts;
  const named = Object.entries(fieldsOf(run))
    .map(([name, script]) => [name, fieldsOf(script)] as const)
    .sort(([, one], [, other]) => Number(other["default"] === true) - Number(one["default"] === true))
    .map(([name, script]) => ({ name, command: conductorCommand(script) }));
  const usable = (typeof run === "string" ? [{ name: "run", command: run }] : named).filter(({ command }) => command.trim() !== "");
  const globs = file["file_include_globs"];
  const found = converted(
    typeof setup === "string" ? setup : "",
    usable.filter(({ name }) => name !== "test"),
    usable.find(({ name }) => name === "test"),
    typeof globs === "string" ? patternsIn(globs) : undefined,
  );
  const unused = [
    ...otherNames(file, "", { $schema: true, scripts: isRecord(file["scripts"]), file_include_globs: typeof globs === "string" }),
    ...otherNames(scripts, "scripts.", { setup: typeof setup === "string", run: typeof run === "string" || isRecord(run) }),
    ...named.filter((script) => !usable.includes(script)).map(({ name }) => `scripts.run.${name}`),
  ];
  return { ...found, unused: [...unused, ...found.unused] };
}

/** Returns an empty text for a script that is only for Conductor's cloud. */
function conductorCommand({ command, args, options, available_in: places = "local" }: Fields): string {
  if (typeof command !== "string" || ![places].flat().includes("local")) return "";
  const { cwd } = fieldsOf(options);
  const line = [command.trim(), ...textsOf(args).map((word) => (/^[\w${}=-]+$/.test(word) ? word : shellWord(word)))].join(" ");
  return typeof cwd === "string" ? `cd ${shellWord(cwd)} && ${line}` : line;
}

/** @param file content of `paseo.json` */
export function fromPaseo(file: Fields): ToolSetup {
  const worktree = fieldsOf(file["worktree"]);
  const steps = textsOf(worktree["setup"]);
  // Paseo runs each command of a list in its own shell, until one fails.
  const setup = steps.length === 1 ? steps.join() : steps.map(isolated).join(" &&\n");
  const scripts = Object.entries(fieldsOf(file["scripts"])).map(([name, script]) => {
    const { command, type, port } = fieldsOf(script);
    return { name, command: typeof command === "string" ? command.trim() : "", type, port };
  });
  const services = scripts.filter(({ type, command }) => type === "service" && command !== "");
  const test = scripts.find(({ name, type, command }) => name === "test" && type !== "service" && command !== "");
  const found = converted(setup, services, test);
  const unused = [
    ...otherNames(file, "", { $schema: true, worktree: isRecord(file["worktree"]), scripts: isRecord(file["scripts"]) }),
    ...otherNames(worktree, "worktree.", { setup: steps.length > 0 }),
    ...scripts.filter((script) => script !== test && !services.includes(script)).map(({ name }) => `scripts.${name}`),
    ...services.filter(({ port }) => port !== undefined).map(({ name }) => `scripts.${name}.port`),
  ];
  return { ...found, unused: [...unused, ...found.unused] };
}

function isolated(command: string): string {
  if (/[#\n]/.test(command)) return `(\n${command}\n)`;
  return /[;&|]|^(?:cd|export|exit|exec|source|\.) /.test(command) ? `( ${command} )` : command;
}

/** Returns the patterns in a text that is written like `.gitignore`. */
export function patternsIn(text: string): string[] {
  return text.split("\n").flatMap((line) => (line.trim() === "" || line.startsWith("#") ? [] : [line]));
}

function converted(setup: string, applications: readonly NamedScript[], test?: NamedScript, copyFiles?: string[]): ToolSetup {
  const all = [setup, ...applications.map(({ command }) => command), test?.command].join("\n");
  const taken = [...all.matchAll(ROOT_FILE)].flatMap(([, path = ""]) => (BUILT_FOLDER.test(path) ? [] : [path]));
  const settings = omitUndefined({
    // The clone has its copy already.
    setupCommand: forShell(setup.replace(ROOT_LINK, "ln -sf")),
    copyFiles,
    runCommand: forShell(applications[0]?.command),
    testCommand: forShell(test?.command),
  });
  const choices = applications.map(({ name, command }) => ({ name, settings: omitUndefined({ runCommand: forShell(command) }) }));
  return { settings, choices: choices.slice(1), taken, unused: (all.match(UNSET_VARIABLE) ?? []).map((name) => `$${name}`) };
}

function forShell(script = ""): string | undefined {
  const command = script.trim();
  return BASH_SYNTAX.test(command) ? `bash -c ${shellWord(command)}` : command || undefined;
}

function otherNames(fields: Fields, prefix: string, isUsed: Readonly<Record<string, boolean>>): string[] {
  return Object.keys(fields).flatMap((name) => (isUsed[name] === true ? [] : [prefix + name]));
}

function textsOf(value: unknown): string[] {
  return [value].flat().flatMap((item) => (typeof item === "string" && item.trim() !== "" ? [item.trim()] : []));
}
