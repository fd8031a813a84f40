import { readdirSync } from "node:fs";
import { basename, dirname, isAbsolute, join, resolve } from "node:path";
import { type Fields, fieldsOf, isRecord } from "../../core/util/objects.ts";
import { readHomeFile } from "../home/home-files.ts";
import type { HomeFile } from "../process/isolation.ts";
import type { Environment } from "../process/process-environment.ts";
import { orElse } from "../process/process-table.ts";
import { merge, parseConfig, valueAt } from "../sandbox/keys/config-fields.ts";
import { SCRIPT } from "../sandbox/mounts/installations.ts";
import type { ResolvedPath } from "../sandbox/mounts/resolve-path.ts";
import type { SetupFacts } from "../setup-facts.ts";
import { mainFolderOf } from "./project.ts";
import { isConditional, type Reference, shellReferences } from "./shell-references.ts";

/** Events whose hooks can stop an action of the agent. */
const GUARD_EVENT = /^([Pp]reToolUse|[Pp]ermissionRequest|UserPromptSubmit|Before(Tool|Agent|Model|ToolSelection))$/;
/** Events whose hooks may be all that stops a tool call. */
const TOOL_EVENT = /^([Pp]reToolUse|BeforeTool(Selection)?)$/;
/** Limits of what is examined in a file that sessions can write. */
const MAX_HOOKS = 100;
const MAX_COMMAND_LENGTH = 2_000;
const MAX_REFERENCES = 20;
const OPENCODE_FOLDER = `\${XDG_CONFIG_HOME:-$HOME/.config}/opencode`;
const PLUGIN_MANIFESTS = [".claude-plugin/plugin.json", ".codex-plugin/plugin.json"];
const PLUGIN_VARIABLES = ["CLAUDE_PLUGIN_ROOT", "PLUGIN_ROOT", "extensionPath"];

/** A program that an agent runs at an event. */
export interface Hook {
  /** Its event, origin and script, for messages. */
  readonly name: string;
  readonly isGuard: boolean;
  /** Set for an MCP server, whose name is in `name`: the variables that its settings use. */
  readonly usedVariables?: readonly string[];
  /** Whether it needs even the programs that the gateway's `PATH` lacks, which that of the user's shell may have. */
  readonly guardsTools?: boolean;
  /** Whether its command expects that programs may be missing. */
  readonly isConditional: boolean;
  /** Whether no session can change it. Only such a hook makes files of the machine readable. */
  readonly isTrusted: boolean;
  readonly references: readonly Reference[];
  /** Variables that the agent sets for it. */
  readonly variables: Readonly<Environment>;
}

/** The places in which an agent finds hooks. */
export interface HookPlaces {
  readonly facts: SetupFacts;
  readonly workspace: string;
  /** Whether sessions may read managed settings, which can contain keys. */
  readonly showsManaged: boolean;
  /** Set for a session of the gateway's user, whose MCP servers are examined too. `folder` is the user's folder of the project. */
  readonly personal: { readonly folder: string | undefined } | undefined;
  /** Returns the original of a path of the home. */
  readonly originalOf: (path: string) => HomeFile["source"];
  /** Resolves a path of the machine. Returns null if it is missing, or if sessions can change it. */
  readonly trusted: (path: string) => ResolvedPath | null;
}

interface SettingsFile extends Pick<Hook, "isTrusted"> {
  readonly path: string;
  readonly fields: Fields;
}

type HookSource = Pick<Hook, "name" | "isTrusted" | "variables">;

/** Reads the hooks of an agent from its settings, its plugins and the workspace. */
export class HookFinder {
  readonly hooks: Hook[] = [];
  /** MCP servers, by name. */
  readonly servers = new Map<string, Hook>();
  /** Plugins and their lists, which the agent reads at their paths on the machine. */
  readonly sources: string[] = [];
  readonly #places: HookPlaces;

  private constructor(places: HookPlaces) {
    this.#places = places;
  }

  /** @throws what `parseSettings` throws */
  static async find(places: HookPlaces): Promise<HookFinder> {
    const finder = new HookFinder(places);
    await finder.#findAll();
    return finder;
  }

  async #findAll(): Promise<void> {
    const { facts, workspace, showsManaged } = this.#places;
    const files: SettingsFile[] = [];
    for (const path of facts.hookFiles.flatMap((pattern) => this.matches(pattern))) files.push(await this.#readSettings(path));
    const settings = files.map(({ fields }) => fields).reduce(merge, {});
    const set = files.flatMap(({ fields, isTrusted }) => (isTrusted ? Object.entries(fieldsOf(fields["env"])) : []));
    const variables = Object.fromEntries(set.map(([name, value]) => [name, String(value)]));
    const ofProject: Omit<SettingsFile, "isTrusted">[] = [];
    for (const path of facts.projectHookFiles) ofProject.push({ path, fields: await readUntrusted({ folder: workspace, path }) });
    await this.#findPlugins([...ofProject.map(({ fields }) => fields), settings], variables);
    for (const { path, fields, isTrusted } of files) {
      const origin = { name: isAbsolute(path) ? `in ${path}` : `in ~/${path}`, isTrusted, variables };
      if (this.#addSettings(fields, path, origin) && isAbsolute(path)) this.#addModule(path, { ...origin, isTrusted: showsManaged });
    }
    for (const { path, fields } of ofProject) this.#addEvents(fields["hooks"], { name: `in ${path}`, isTrusted: false, variables });
    if (this.#places.personal !== undefined) await this.#findServers(files, variables);
    const { hooksOff } = facts;
    if (hooksOff !== undefined && valueAt(settings, hooksOff.field) === hooksOff.value) this.hooks.length = 0;
  }

  /** Later declarations of a name replace earlier ones. */
  async #findServers(files: readonly SettingsFile[], variables: Environment): Promise<void> {
    const { facts, workspace, personal } = this.#places;
    if (facts.project !== "claude") {
      for (const { fields, isTrusted } of files) this.#addServers(fields[facts.serverField], { isTrusted, variables });
      return;
    }
    const { fields, isTrusted } = await this.#readSettings(".claude.json").catch(() => ({ fields: fieldsOf({}), isTrusted: false }));
    const decided = fieldsOf(personal?.folder && valueAt(fields, ["projects", mainFolderOf(personal.folder)]));
    const ofWorkspace = await readUntrusted({ folder: workspace, path: ".mcp.json" });
    this.#addServers(fields[facts.serverField], { isTrusted, variables });
    this.#addServers(ofWorkspace[facts.serverField], { isTrusted: false, variables });
    this.#addServers(decided[facts.serverField], { isTrusted, variables });
    for (const name of [decided["disabledMcpServers"], decided["disabledMcpjsonServers"]].flatMap(asList))
      this.servers.delete(String(name));
  }

  #addServers(servers: unknown, origin: Omit<HookSource, "name">): void {
    for (const [name, given] of Object.entries(fieldsOf(servers)).slice(0, MAX_HOOKS)) {
      const { command, args, cwd, url, httpUrl = url, enabled, env_vars, bearer_token_env_var } = fieldsOf(given);
      if (enabled === false) continue;
      const words = [...asList(command), ...asList(args)];
      const folder = cwd ?? words.find((_, index) => words[index - 1] === "--directory");
      const text = `${typeof folder === "string" ? `cd ${quoted([folder])}; ` : ""}${quoted(words)}`.slice(0, MAX_COMMAND_LENGTH);
      const references: Reference[] = typeof httpUrl === "string" ? [{ role: "url", word: httpUrl }] : shellReferences(text);
      const used = [...JSON.stringify(given).matchAll(/\$\{?([A-Z]\w*)|\{env:(\w+)/g)].map(([, plain, other]) => plain ?? other);
      const usedVariables = [...used, ...asList(env_vars), ...asList(bearer_token_env_var)].map(String);
      const needed = { references: references.slice(0, MAX_REFERENCES), usedVariables };
      this.servers.set(name, { ...origin, ...needed, name: name.slice(0, 64), isGuard: true, guardsTools: true, isConditional: false });
    }
  }

  /** Returns whether a file of settings has hooks. */
  #addSettings(fields: Fields, path: string, origin: HookSource): boolean {
    const before = this.hooks.length;
    this.#addEvents(fields["hooks"], origin);
    const [command, ...args] = asList(fields["notify"]);
    this.#addHandler("notify", { command, args }, origin);
    const modules = this.#places.facts.plugins === "modules" ? [...asList(fields["plugin"]), ...asList(fields["plugins"])] : [];
    for (const module of modules.slice(0, MAX_HOOKS)) {
      const word = String(fieldsOf(module)["package"] ?? asList(module)[0]).replace(/^file:\/\//, "");
      const folder = isAbsolute(path) ? dirname(path) : OPENCODE_FOLDER;
      if (/^[./~]/.test(word))
        this.#addModule(
          word.replace(/^~/, "$HOME").replace(/^\./, () => `${folder}/.`),
          origin,
        );
    }
    return this.hooks.length > before;
  }

  #addEvents(events: unknown, origin: HookSource): void {
    const handlers = Object.entries(fieldsOf(events)).flatMap(([event, groups]) =>
      // Copilot CLI has no groups.
      asList(groups).flatMap((group) => asList(fieldsOf(group)["hooks"] ?? group).map((handler) => ({ event, handler }))),
    );
    for (const { event, handler } of handlers.slice(0, origin.isTrusted ? undefined : MAX_HOOKS)) {
      this.#addHandler(event.slice(0, 40), fieldsOf(handler), origin);
    }
  }

  #addHandler(event: string, { bash, command = bash, args, url, async: isAsync }: Fields, origin: HookSource): void {
    const hook = { ...origin, name: `${event} ${origin.name}`, isGuard: GUARD_EVENT.test(event), guardsTools: TOOL_EVENT.test(event) };
    if (typeof url === "string") this.hooks.push({ ...hook, isConditional: false, references: [{ role: "url", word: url }] });
    if (typeof command !== "string") return;
    const whole = Array.isArray(args) ? quoted([command, ...args]) : command;
    const text = (origin.isTrusted ? whole : whole.slice(0, MAX_COMMAND_LENGTH)).replace(/\$\{\/\}/g, "/");
    const references = shellReferences(text)
      .map((reference) => (isAsync === true ? { ...reference, isBackground: true } : reference))
      .filter(({ role, isBackground }) => role !== "url" || (hook.isGuard && !isBackground));
    this.hooks.push({
      ...hook,
      name: hook.name + hookLabel(references),
      isConditional: isConditional(text),
      references: origin.isTrusted ? references : references.slice(0, MAX_REFERENCES),
    });
  }

  /** Adds a file or a folder that the agent has to load. Any plugin may be a guard. */
  #addModule(word: string, origin: HookSource): void {
    this.hooks.push({ ...origin, isGuard: true, isConditional: false, references: [{ role: "module", word }] });
  }

  async #findPlugins(settings: readonly Fields[], variables: Environment): Promise<void> {
    const { facts, trusted } = this.#places;
    const isEnabled = (id: string) => settings.some((fields) => valueAt(fields, ["enabledPlugins", id]) === true);
    if (facts.plugins === "marketplaces") await this.#findInstalled(isEnabled, variables);
    for (const folder of facts.pluginPaths.map((pattern) => this.#absolute(pattern.replace(/\/\*.*/, "")))) {
      const isUnknown = trusted(folder) === null && namesIn(folder).length > 0;
      if (isUnknown) this.#addModule(folder, { name: "of a plugin", isTrusted: false, variables });
    }
    for (const path of facts.pluginPaths.flatMap((pattern) => this.matches(pattern))) {
      const [folder, name] = [this.#absolute(path), basename(facts.plugins === "versions" ? dirname(path) : path)];
      const id = `${name}@${basename(dirname(dirname(path)))}`;
      if (valueAt(settings.at(-1) ?? {}, ["plugins", id, "enabled"]) === false) continue;
      const origin = { name: `of the plugin ${name}`, isTrusted: true, variables };
      if (facts.plugins === "modules" && SCRIPT.test(path)) this.#addModule(folder, origin);
      const { type, source } = await this.#read(join(folder, ".gemini-extension-install.json"));
      await this.#addPlugin(type === "link" ? String(source) : folder, {}, origin);
    }
  }

  /** Finds the plugins that Claude Code has installed. It loads those of a local marketplace from there. */
  async #findInstalled(isEnabled: (id: string) => boolean, variables: Environment): Promise<void> {
    const { fields, isTrusted } = await this.#readSettings(".claude/plugins/installed_plugins.json");
    const marketplaces = await this.#read(this.#absolute(".claude/plugins/known_marketplaces.json"));
    for (const [id, installations] of Object.entries(fieldsOf(fields["plugins"])).filter(([one]) => isEnabled(one))) {
      const [name, marketplace = ""] = id.split("@");
      const origin = { name: `of the plugin ${name}`, isTrusted, variables };
      const folders = asList(installations).map((one) => String(fieldsOf(one)["installPath"]));
      if (!isTrusted) {
        for (const folder of folders) this.#addModule(folder, origin);
        continue;
      }
      const location = String(valueAt(marketplaces, [marketplace, "installLocation"]));
      const index = join(location, ".claude-plugin/marketplace.json");
      const listed = asList((await this.#read(index))["plugins"]).map(fieldsOf);
      const entry = listed.find((one) => one["name"] === name) ?? {};
      const isLocal = valueAt(marketplaces, [marketplace, "source", "source"]) === "directory";
      this.sources.push(index);
      if (isLocal && typeof entry["source"] === "string") folders.push(resolve(location, entry["source"]));
      for (const folder of folders) await this.#addPlugin(folder, entry, origin);
    }
  }

  /** @param entry its entry in a marketplace, which may replace its manifest */
  async #addPlugin(folder: string, entry: Fields, given: HookSource): Promise<void> {
    if (!this.#places.trusted(folder)?.stats.isDirectory()) return;
    const origin = { ...given, variables: { ...given.variables, ...Object.fromEntries(PLUGIN_VARIABLES.map((name) => [name, folder])) } };
    const manifests = [entry, ...(await Promise.all(PLUGIN_MANIFESTS.map((path) => this.#read(join(folder, path)))))];
    const before = this.hooks.length;
    for (const declared of ["hooks/hooks.json", ...manifests.flatMap(({ hooks }) => asList(hooks))]) {
      const fields = isRecord(declared) ? declared : await this.#read(resolve(folder, String(declared)));
      this.#addEvents(fields["hooks"] ?? fields, origin);
    }
    this.sources.push(folder);
    const withServers = this.#places.personal === undefined ? [] : [await this.#read(join(folder, ".mcp.json")), ...manifests];
    for (const { mcpServers } of withServers) this.#addServers(mcpServers, origin);
    if (this.hooks.length > before) this.#addModule(folder, origin);
  }

  /** Returns the paths for a pattern in which a name may be `*`. Lists no folder that sessions can change. */
  matches(pattern: string): string[] {
    const [, folder, rest] = /^(.*?)\/\*(.*)$/.exec(pattern) ?? [];
    if (folder === undefined) return [pattern];
    const names = namesIn(this.#places.trusted(this.#absolute(folder))?.real ?? "").filter((name) => !/^\.|\*/.test(name));
    return names.flatMap((name) => this.matches(`${folder}/${name}${rest}`));
  }

  #absolute(path: string): string {
    if (isAbsolute(path)) return path;
    const source = this.#places.originalOf(path);
    return join(source.folder, source.path);
  }

  async #readSettings(path: string): Promise<SettingsFile> {
    const absolute = this.#absolute(path);
    if (isAbsolute(path) || this.#places.trusted(absolute) !== null) return { path, fields: await this.#read(absolute), isTrusted: true };
    return { path, fields: path.endsWith(".md") ? {} : await readUntrusted(this.#places.originalOf(path)), isTrusted: false };
  }

  /** Reads a file that no session can change. One that the gateway may not read counts as empty, as it does for the agent. */
  async #read(path: string): Promise<Fields> {
    const real = this.#places.trusted(path)?.real;
    return real === undefined ? {} : parseHookFile(await readHomeFile(dirname(real), basename(real)).catch(() => null), path);
  }
}

/** Names the script of a command, or else its first program. Folders and arguments may be secret. */
function hookLabel(references: readonly Reference[]): string {
  const programs = references.filter(({ role }) => role === "program");
  const main = references.find(({ role }) => role === "script") ?? programs.find(({ word }) => word.includes("/")) ?? programs[0];
  const name = basename(main?.word ?? "");
  return /^[\w.+-]{1,60}$/.test(name) ? ` (${name})` : "";
}

/** Returns the names in a folder; none if it cannot be listed. */
export function namesIn(folder: string): string[] {
  return orElse(() => readdirSync(folder), []);
}

/** Reads settings that sessions can write. Whatever they contain must not keep a terminal from opening. */
function readUntrusted({ folder, path }: HomeFile["source"]): Promise<Fields> {
  return readHomeFile(folder, path)
    .then((text) => parseHookFile(text, path))
    .catch(() => ({}));
}

/** Parses settings, or the hooks in the front matter of a skill or a sub-agent. Invalid text has no fields. */
async function parseHookFile(text: string | null, path: string): Promise<Fields> {
  if (!path.endsWith(".md")) return (text === null ? null : await parseConfig(text, path)) ?? {};
  const [, frontMatter = ""] = /^---\r?\n(.*?\n)---/s.exec(text ?? "") ?? [];
  const [hooks] = /^hooks:.*(?:\r?\n(?:[ \t].*)?)*/m.exec(frontMatter) ?? [];
  if (hooks === undefined) return {};
  // Few sessions need this parser. It would read a matcher `*` as an alias.
  return fieldsOf((await import("yaml")).parseDocument(hooks.replace(/(?<=[:,[-] ?)\*/g, "all")).toJS());
}

function quoted(words: readonly unknown[]): string {
  return words.map((word) => `"${String(word).replace(/["\\]/g, "\\$&")}"`).join(" ");
}

function asList(value: unknown): unknown[] {
  return value === undefined || value === null ? [] : [value].flat();
}
