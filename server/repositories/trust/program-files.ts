import { posix } from "node:path";
import type { AgentConfig, TrustRequest } from "../../../generated/gateway/types.ts";
import { decodeLossily } from "../../../packages/text-files/decode-text.ts";
import { UNTESTED_PROGRAMS } from "../../agents/agent-programs.ts";
import { homeFactsOf, KNOWN_HOMES, knownAgentOf } from "../../agents/known-agents.ts";
import { parseConfig } from "../../agents/sandbox/keys/config-fields.ts";
import { redactSecrets } from "../../core/security/redact-secrets.ts";
import { foldCase } from "../../files/workspace/spellings.ts";
import type { Programs } from "../folders/folder-programs.ts";
import { linesOf, readFiles } from "../folders/read-files.ts";

/* Recognizes the files of a repository by which agents start programs, skip questions or use another model. In doubt, a file does. */

/** See `SetupFacts.projectEntries`. */
export const ALL_ENTRIES: readonly string[] = [
  ...new Set([...KNOWN_HOMES.map(({ setup }) => setup), ...UNTESTED_PROGRAMS].flatMap(({ projectEntries }) => projectEntries)),
];

const SETTINGS_FILE =
  /(^|\/)(settings(\.local)?\.json|\.?(mcp|lsp)\.json|hooks\.json|\.github\/hooks\/.+\.json|\.cursor\/(cli|sandbox)\.json|opencode\.jsonc?|config\.toml|\.env)$/i;
const PASSIVE_SETTING = /^(\$schema|model|model_reasoning_effort|attribution|includeCoAuthoredBy|permissions\.(deny|ask))[.:]/;
const PASSIVE_FRONTMATTER = new RegExp(
  "^(name|description|when_to_use|argument-hint|model|effort|tools|disallowedTools|skills|color|paths|globs|license|version|author|" +
    "metadata|tags|compatibility|user-invocable|disable-model-invocation):",
);
/** A command that runs when a skill or a slash command is used. */
const INLINE_COMMAND = /!`|```\s*!/;
/** A setting that names the server of a model, a proxy or a key. */
const REDIRECTION = /^[^:]*(base_?url|proxy|endpoint|provider|apiKeyHelper|ca_certs|tls_reject)|API_KEY|AUTH_TOKEN/i;
/** Files from which a command takes further programs. */
const LAUNCHERS: readonly (readonly [command: RegExp, files: RegExp])[] = [
  [/\b(npm|npx|pnpm|yarn|bunx?)\b/, /^(package\.json|\.npmrc|\.yarnrc\.yml|\.pnpmfile\.cjs|bunfig\.toml|node_modules(\/.*)?)$/i],
  [/\b(uvx?|poetry)\b/, /^(pyproject|uv)\.toml$/i],
  [/\b(make|just)\b/, /^((GNU)?makefile|justfile)$/i],
];
/** A setting that may be a command, and one that only accompanies a hook's command. */
const [COMMAND, HOOK_DETAIL] = [/command|bash|powershell|args|helper|[$`|;&]/i, /^([+-] )?hooks\.[\w.]+\.(type: command|timeout: \d+)$/];
/** Limits of a `TrustRequest`. The files that are not settings share as many lines as one with settings has. */
const SHOWN = { files: 50, others: 8, lines: 30, lineLength: 300 };

/** Returns the entries of a project that the program of an agent reads. Pure. */
export function entriesOf(entry: AgentConfig | undefined): readonly string[] {
  if (entry?.runtime !== "acp") return [];
  return knownAgentOf(entry) === undefined ? ALL_ENTRIES : homeFactsOf(entry).flatMap(({ setup }) => setup.projectEntries);
}

/** Whether a path is one of some entries, or below one. Case is ignored, as some file systems do. Pure. */
export function isAmong(entries: readonly string[], path: string): boolean {
  const folded = `/${foldCase(path.normalize("NFKC"))}/`;
  return entries.some((entry) =>
    entry.startsWith("/") ? folded.startsWith(`${foldCase(entry)}/`) : folded.includes(`/${foldCase(entry)}/`),
  );
}

/**
 * Returns the settings or lines of a file that need consent; null if there are none.
 *
 * @param content null for a file that was not read
 */
export async function programsIn(path: string, content: Buffer | null): Promise<string[] | null> {
  const lines = linesOf(content);
  if (content === null) return lines;
  const fields = isSettings(path) ? await parseConfig(decodeLossily(content), path).catch(() => null) : null;
  if (fields === null && !/\.md$/i.test(path)) return lines;
  const found =
    fields === null
      ? [...activeFrontmatter(lines), ...lines.filter((line) => INLINE_COMMAND.test(line))]
      : flattened("", fields).filter((line) => !PASSIVE_SETTING.test(line));
  return found.length === 0 ? null : found;
}

/** Whether an agent reads settings from a file. Even passive ones matter, because they can forbid something. Pure. */
export function isSettings(path: string): boolean {
  return SETTINGS_FILE.test(path);
}

/** Returns the fields of a frontmatter that are not known to be passive, with their indented lines. */
function activeFrontmatter(lines: readonly string[]): string[] {
  if (!/^\s*---/.test(lines[0] ?? "")) return [];
  const end = lines.indexOf("---", 1);
  const head = [lines[0]?.replace(/^\s*---\s*/, ""), ...lines.slice(1, end < 0 ? undefined : end)]
    .filter((line) => line && !/^\s*#/.test(line))
    .join("\n");
  return head.split(/\n(?![\s-])/).flatMap((field) => (field === "" || PASSIVE_FRONTMATTER.test(field) ? [] : field.split("\n")));
}

/** Returns a line for each value, such as `hooks.Stop.0.hooks.0.command: make`. */
function flattened(name: string, value: unknown): string[] {
  if (typeof value !== "object" || value === null) return [`${name}: ${value}`];
  if (Array.isArray(value) && value.every((item) => typeof item !== "object")) return [`${name}: ${JSON.stringify(value)}`];
  return Object.entries(value).flatMap(([key, inner]) => flattened(name === "" ? key : `${name}.${key}`, inner));
}

/** Whether settings could send the key of a model elsewhere. Pure. */
export function redirectsKey(path: string, lines: readonly string[]): boolean {
  return isSettings(path) && lines.some((line) => REDIRECTION.test(line));
}

/** Returns a test for the files that hooks and servers run: those that they name, and those that their package managers read. Pure. */
export function runBy(programs: Programs): (path: string) => boolean {
  const lines = [...programs].flatMap(([path, own]) => (/\.md$/i.test(path) ? [] : own)).filter((line) => !line.startsWith("permissions."));
  const text = foldCase(lines.join("\n"));
  const launched = LAUNCHERS.filter(([command]) => command.test(lines.join("\n")));
  // A word can begin with a variable for the project's folder.
  const suffixesOf = (word: string) => word.split("/").map((_, index, names) => posix.normalize(names.slice(index).join("/")));
  const named = new Set(text.split(/[\s"'`;|&()<>=,[\]]+/).flatMap(suffixesOf));
  return (path) => named.has(foldCase(path)) || launched.some(([, files]) => files.test(path));
}

/** Returns files as a person sees them: first settings, then what these run. Of many further files, only some names are shown. Pure. */
export function shownFiles(programs: Programs): Pick<TrustRequest, "files" | "moreFiles"> {
  const isMain = (path: string) => isSettings(path) || path.startsWith(".git/config");
  const { settings = [], others = [] } = Object.groupBy([...programs.keys()].sort(), (path) => (isMain(path) ? "settings" : "others"));
  const isRun = runBy(new Map(settings.map((path) => [path, programs.get(path) ?? []])));
  const rank = (path: string) => (isRun(path) ? 0 : /\/(hooks|plugins?|tools?)\//.test(path) ? 1 : 2);
  const paths = [...settings, ...others.toSorted((left, right) => rank(left) - rank(right)).slice(0, SHOWN.others)].slice(0, SHOWN.files);
  const files = paths.map((path) => {
    const all = (programs.get(path) ?? []).filter((line) => !(isMain(path) && HOOK_DETAIL.test(line)));
    const limit = isMain(path) ? SHOWN.lines : others.length > SHOWN.others ? 0 : Math.floor(SHOWN.lines / others.length);
    const first =
      all.length > limit && isMain(path) ? all.toSorted((left, right) => Number(COMMAND.test(right)) - Number(COMMAND.test(left))) : all;
    // A command is shown whole, because its author could hide it behind the name of a secret.
    const shown = (line: string) => (isSettings(path) && !COMMAND.test(line) ? redactSecrets(line) : line);
    const whole = first.slice(0, limit).map((line) => shown(line).replace(/\s+/g, " ").trim());
    const isShortened = all.length > limit || whole.some((line) => line.length > SHOWN.lineLength);
    return { path, lines: whole.map((line) => line.slice(0, SHOWN.lineLength).toWellFormed()), ...(isShortened && { isShortened }) };
  });
  return { files, moreFiles: programs.size - files.length };
}

/** Whether an agent may run programs of a project as soon as it starts there. Skills and permissions wait for a task. */
export async function namesPrograms(workspace: string): Promise<boolean> {
  const atTop = ALL_ENTRIES.flatMap((entry) => (entry.startsWith("/") && entry !== "/.env" ? [entry.slice(1)] : []));
  for (const [path, content] of await readFiles(workspace, [...atTop, ".claude/settings.json", ".claude/settings.local.json"])) {
    if ((await programsIn(path, content))?.some((line) => !line.startsWith("permissions."))) return true;
  }
  return false;
}
