import { readdirSync } from "node:fs";
import { basename, dirname, isAbsolute, join, resolve } from "node:path";
import { isRecord } from "../../core/util/objects.ts";
import { readHomeFile } from "../home/home-files.ts";
import type { HomeFile } from "../process/isolation.ts";
import type { Environment } from "../process/process-environment.ts";
import { merge, parseConfig, valueAt } from "../sandbox/keys/config-fields.ts";
import { type Fields, fieldsOf } from "../sandbox/keys/model-apis.ts";
import { SCRIPT } from "../sandbox/mounts/installations.ts";
import type { ResolvedPath } from "../sandbox/mounts/resolve-path.ts";
import type { SetupFacts } from "../setup-facts.ts";
import { isConditional, type Reference, shellReferences } from "./shell-references.ts";

/** Events whose hooks can stop an action of the agent. */
const GUARD_EVENT = /^(PreToolUse|PermissionRequest|UserPromptSubmit|Before(Tool|Agent|Model|ToolSelection))$/;
/** Events whose hooks may be all that stops a tool call. */
const TOOL_EVENT = /^(PreToolUse|BeforeTool(Selection)?)$/;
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
    for (const path of facts.hookFiles.flatMap((pattern) => this.#matches(pattern))) files.push(await this.#readSettings(path));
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
    const { hooksOff } = facts;
    if (hooksOff !== undefined && valueAt(settings, hooksOff.field) === hooksOff.value) this.hooks.length = 0;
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
      asList(groups).flatMap((group) => asList(fieldsOf(group)["hooks"]).map((handler) => ({ event, handler }))),
    );
    for (const { event, handler } of handlers.slice(0, origin.isTrusted ? undefined : MAX_HOOKS)) {
      this.#addHandler(event.slice(0, 40), fieldsOf(handler), origin);
    }
  }

  #addHandler(event: string, { command, args, url, async: isAsync }: Fields, origin: HookSource): void {
    const hook = { ...origin, name: `${event} ${origin.name}`, isGuard: GUARD_EVENT.test(event), guardsTools: TOOL_EVENT.test(event) };
    if (typeof url === "string") this.hooks.push({ ...hook, isConditional: false, references: [{ role: "url", word: url }] });
    if (typeof command !== "string") return;
    const whole = Array.isArray(args) ? [command, ...args].map((word) => `"${String(word).replace(/["\\]/g, "\\$&")}"`).join(" ") : command;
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
    for (const path of facts.pluginPaths.flatMap((pattern) => this.#matches(pattern))) {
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
    if (this.hooks.length > before) this.#addModule(folder, origin);
  }

  /** Returns the paths for a pattern in which a name may be `*`. Lists no folder that sessions can change. */
  #matches(pattern: string): string[] {
    const [, folder, rest] = /^(.*?)\/\*(.*)$/.exec(pattern) ?? [];
    if (folder === undefined) return [pattern];
    const names = namesIn(this.#places.trusted(this.#absolute(folder))?.real ?? "").filter((name) => !/^\.|\*/.test(name));
    return names.flatMap((name) => this.#matches(`${folder}/${name}${rest}`));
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
  try {
    return readdirSync(folder);
  } catch {
    return [];
  }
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

function asList(value: unknown): unknown[] {
  return value === undefined || value === null ? [] : [value].flat();
}
