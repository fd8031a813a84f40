import { existsSync, realpathSync } from "node:fs";
import { open } from "node:fs/promises";
import { basename, delimiter, dirname, isAbsolute, join, relative, resolve } from "node:path";
import { isWithin } from "../../files/workspace/workspace-path.ts";
import type { HookNeed } from "../process/isolation.ts";
import { ancestry, installationOf, SCRIPT } from "../sandbox/mounts/installations.ts";
import { type ResolvedPath, resolvePath } from "../sandbox/mounts/resolve-path.ts";
import { SYSTEM_FOLDERS } from "../sandbox/mounts/system-files.ts";
import { type Hook, namesIn } from "./find-hooks.ts";
import { importsIn, readInstructions, withHome } from "./instruction-imports.ts";
import { codeReferences, expandWord, type Reference, shellReferences, variablesIn } from "./shell-references.ts";

/** Length of the part of a script in which further files are looked for. */
const SCRIPT_BYTES = 64 * 1024;
/** Maximum number of scripts that are examined. */
const MAX_SCRIPTS = 400;
/** Maximum number of imported files that are shown. Each mount delays the start. */
const MAX_IMPORTS = 200;
/** Variables that shells, commands and agents set while they run. */
const RUNTIME_VARIABLE = /^(CLAUDE|CODEX|GEMINI|PLUGIN|BASH)_|^[^A-Z]/;
const PROJECT_VARIABLES = ["PWD", "CLAUDE_PROJECT_DIR", "GEMINI_PROJECT_DIR", "GEMINI_CWD", "workspacePath"];

export interface SetupSurroundings {
  readonly workspace: string;
  /** Path of the private home. */
  readonly home: string;
  /** The agent's variables without a private home, and with it. */
  readonly machine: Readonly<NodeJS.ProcessEnv>;
  readonly session: Readonly<NodeJS.ProcessEnv>;
  /** See `HomePlan.environment`. */
  readonly folders: Readonly<NodeJS.ProcessEnv>;
  /** The user's home, and its folders with sign-ins and conversations. None becomes readable as a whole. */
  readonly closed: readonly string[];
  /** Folders of the private home with conversations. */
  readonly data: readonly string[];
  /** Whether the session can read a path of the machine anyway. */
  readonly isReadable: (path: string) => boolean;
  /** Folders that sessions can write to. */
  readonly writable: readonly string[];
}

/** A path on the machine, and the path by which a program of the session looks for it. */
interface MappedPath {
  readonly original: string;
  readonly seen: string;
}

/** Collects the files of a user's set-up, and those that its hooks need. Scripts and programs are shown; other files may be secrets. */
export class SetupBuilder {
  /** Paths of the machine that the sandbox shows. */
  readonly readable = new Set<string>();
  /** Targets of symlinks, by their path in the home. */
  readonly links = new Map<string, string>();
  /** Originals of the folders of the set-up, by their path in the home. */
  readonly folders = new Map<string, string>();
  /** Folders of the home to which hooks write. */
  readonly outputs = new Set<string>();
  readonly needs: HookNeed[] = [];
  readonly #around: SetupSurroundings;
  readonly #examined = new Set<string>();
  /** Real paths of the folders that are readable as a whole. */
  readonly #whole: string[] = [];
  /** Symlinks of the machine that lead to readable paths. */
  readonly #passed = new Set<string>();
  readonly #imported = new Set<string>();

  constructor(surroundings: SetupSurroundings) {
    this.#around = surroundings;
  }

  /** Resolves a path of the machine. Returns null if it is missing, or if sessions can change where it leads. */
  readonly trusted = (path: string): ResolvedPath | null => {
    const found = isAbsolute(path) ? resolvePath(path) : null;
    const steps = found === null ? [] : [found.real, ...found.links.map(({ target }) => target)];
    return steps.some((step) => this.#around.writable.some((folder) => isWithin(folder, step))) ? null : found;
  };

  /** Gives the home the entries of a folder of the set-up. */
  addFolder(path: string, original: string): void {
    if (this.trusted(original) === null) return;
    this.folders.set(path, original);
    this.show(original);
    this.#showLinks(original);
  }

  /** Makes a file or a folder readable at its path on the machine. */
  show(path: string): void {
    const found = this.trusted(path);
    if (found === null || this.#isWide(found.real)) return;
    const isCovered = this.#isInWhole(found.real);
    if (!isCovered || found.links.some(({ target }) => !this.#isInWhole(target) && !this.#passed.has(target)))
      this.readable.add(resolve(path));
    for (const { target } of found.links) this.#passed.add(target);
    if (!isCovered && found.stats.isDirectory()) this.#whole.push(found.real);
  }

  /** Adds all that a hook names, except for URLs. */
  async addHook(hook: Hook): Promise<void> {
    const isRequired = hook.isGuard && !hook.isConditional;
    for (const reference of hook.references) if (reference.role !== "url") await this.#add(hook, reference, isRequired);
  }

  /** Adds all that an MCP server names, except for its URL. */
  async addServer(server: Hook): Promise<void> {
    const { machine, session, workspace } = this.#around;
    const before = this.needs.length;
    for (const name of server.usedVariables ?? []) {
      const isOutside = machine[name] !== undefined && session[name] === undefined && server.variables[name] === undefined;
      if (isOutside && !PROJECT_VARIABLES.includes(name)) this.needs.push({ hook: server.name, name, test: "variable", value: name });
    }
    for (const { role, word } of server.references) {
      const name = basename(word);
      if (role === "program" && /^(docker|podman)$/.test(name)) this.needs.push({ hook: server.name, name, test: "engine", value: name });
      // A server has many modules. The root of its package may have keys.
      const path = (role === "script" && server.isTrusted && this.#placeOf(server, word)?.original) || workspace;
      const script = isWithin(workspace, resolve(path)) ? undefined : this.trusted(path)?.real;
      if (script !== undefined && existsSync(join(script, "../../package.json"))) this.show(dirname(script));
    }
    await this.addHook(server);
    this.needs.push(...this.needs.splice(before).map((need) => ({ ...need, isServer: true })));
  }

  /** Adds the texts that instructions import. Other files may be secrets. */
  async addImports({ original, seen }: MappedPath): Promise<void> {
    const { machine, home } = this.#around;
    const real = this.trusted(original)?.real;
    if (real === undefined || !/\.(mdx?|txt)$/.test(real)) return;
    for (const word of importsIn((await readInstructions(real)) ?? "")) {
      const from = (folder: string, top = "") => resolve(folder, withHome(word, top));
      const place = { original: from(dirname(real), machine["HOME"]), seen: from(dirname(seen), home) };
      const isText = /\.(mdx?|txt)$/.test(this.trusted(place.original)?.real ?? "");
      if (!isText || this.#imported.has(place.seen) || this.#imported.size >= MAX_IMPORTS) continue;
      this.#imported.add(place.seen);
      this.show(place.original);
      this.#link(place);
      await this.addImports(place);
    }
  }

  /** @param isRequired whether a program or a script is needed even if the machine lacks it too */
  async #add(hook: Hook, { role, word, isBackground }: Reference, isRequired: boolean): Promise<void> {
    if (isBackground) return this.#addUnchecked(hook, { role, word });
    const place = this.#placeOf(hook, word);
    if (place === null) return;
    if (role === "program" && !`${place.seen}${place.original}`.includes("/")) return this.#addCommand(hook, word, place.seen, isRequired);
    const { original, seen } = { original: place.original, seen: resolve(this.#around.workspace, place.seen) };
    if (role === "output") return this.#addOutput(hook, word, seen);
    const found = hook.isTrusted && !isWithin(this.#around.workspace, original) ? this.trusted(original) : null;
    const need: HookNeed = { hook: hook.name, name: word, test: role === "program" ? "program" : "file", value: seen };
    const isInput = role === "input" || role === "data";
    if (role === "data" && (!found?.stats.isFile() || /^\/(dev\/(std|fd)|proc\/)/.test(original))) return;
    if (found === null) {
      if (isInput) return;
      if (!hook.isTrusted && this.#around.isReadable(original)) this.#link({ original, seen });
      if (isRequired) this.needs.push(need);
    } else if (isSoftware(found) || role === "module") {
      this.needs.push(need);
      await this.#addSoftware(hook, { original, seen }, found, role);
    } else if (!this.#isWide(found.real) && (role !== "program" || isRequired)) {
      this.#linkIfReadable({ original, seen }, found);
      if (hook.isGuard || !isInput) this.needs.push(need);
    }
  }

  /** Provides something whose absence does not fail the turn. */
  async #addUnchecked(hook: Hook, reference: Reference): Promise<void> {
    const before = this.needs.length;
    await this.#add({ ...hook, isGuard: false }, reference, false);
    this.needs.length = before;
  }

  /** Returns null if the word depends on what happens while the hook runs. */
  #placeOf({ variables, isTrusted }: Hook, word: string): MappedPath | null {
    const { machine, session, folders, workspace } = this.#around;
    const project = Object.fromEntries(PROJECT_VARIABLES.map((name) => [name, workspace]));
    // A session must not learn other variables, such as a key, from a path that it has made up.
    const outside: NodeJS.ProcessEnv = isTrusted
      ? { ...machine, ...project, ...variables }
      : { ...folders, ...project, HOME: machine["HOME"] };
    const inside = isTrusted ? { ...session, ...project, ...variables } : { ...folders, ...project };
    const isUnknown = (name: string) => outside[name] === undefined && (!isTrusted || RUNTIME_VARIABLE.test(name) || !word.includes("/"));
    if (variablesIn(word.replace(/\$\{\w+:?-/g, "")).some(isUnknown)) return null;
    const place = { original: expandWord(word, outside), seen: expandWord(word, inside) };
    return /[$\0]/.test(place.seen) || (place.seen === "" && place.original === "") ? null : place;
  }

  /** Adds a program on `PATH`, whose folders a sandbox has. */
  async #addCommand(hook: Hook, word: string, name: string, isRequired: boolean): Promise<void> {
    const searched = hook.isTrusted || isRequired ? (this.#around.machine["PATH"] ?? "").split(delimiter) : [];
    const found = searched.map((folder) => this.trusted(join(folder, name))).find((one) => one?.stats.isFile());
    if (found || (isRequired && hook.guardsTools))
      this.needs.push({ hook: hook.name, name: word, test: found ? "program" : "command", value: name });
    if (!found || !hook.isTrusted || this.#isOfSystem(found.real)) return;
    await this.#addInterpreter(hook, await this.#examine(found.real, `${hook.isGuard} ${found.real}`), "program");
  }

  /** A shell does not start a command whose output it cannot open. */
  #addOutput(hook: Hook, word: string, seen: string): void {
    const { home, workspace } = this.#around;
    const folder = dirname(seen);
    if (isWithin(home, folder)) this.outputs.add(relative(home, folder));
    else if (hook.isGuard && !/^\/(dev|proc)\//.test(seen) && !isWithin(workspace, seen)) {
      this.needs.push({ hook: hook.name, name: word, test: "output", value: folder });
    }
  }

  async #addSoftware(hook: Hook, place: MappedPath, found: ResolvedPath, role: Reference["role"]): Promise<void> {
    const [{ original, seen }, { real }] = [place, found];
    const installation = [...installationOf(dirname(original)), ...installationOf(dirname(real))];
    const packages = /\.[cm]?[jt]s$/.test(real) ? ancestry(dirname(real)).map((folder) => join(folder, "node_modules")) : [];
    const manifests = packages.map((folder) => join(dirname(folder), "package.json"));
    const isBesideKnown = this.#isInWhole(dirname(real));
    // A container has the system of its image.
    for (const path of [...installation, ...packages, ...manifests, original]) if (!this.#isOfSystem(path)) this.show(path);
    // Python finds its environment beside the path by which it was started.
    const prefix = dirname(dirname(original));
    this.#link(installation.includes(prefix) ? { original: prefix, seen: dirname(dirname(seen)) } : place);
    if (!isSoftware(found) || this.#isOfSystem(real)) return;
    const text = await this.#examine(real, `${hook.isGuard} ${role} ${seen}`);
    await this.#addInterpreter(hook, text, role);
    if (/\.(ba|z)?sh$/.test(real) || /^#!.*\b(ba|da|z)?sh\b/.test(text)) await this.#addOfShellScript(hook, text);
    else if (hook.isGuard) for (const reference of codeReferences(text)) await this.#add(hook, reference, false);
    if (!isBesideKnown || !this.#isInWhole(realpathSync(dirname(original)))) await this.#addNeighbours(hook, place, text);
    if (!isBesideKnown && real !== original) await this.#addNeighbours(hook, { original: real, seen: real }, text);
  }

  /** @param use the role of the script. One that is passed to another program rarely runs by its first line. */
  async #addInterpreter(hook: Hook, text: string, use: Reference["role"]): Promise<void> {
    const [, line = ""] = /^#!(.*)/.exec(text) ?? [];
    const program = shellReferences(line.trim()).find(({ role }) => role === "program");
    if (program === undefined) return;
    if (use === "script") await this.#addUnchecked(hook, program);
    else await this.#add(hook, program, use === "program" && hook.isGuard && !hook.isConditional);
  }

  /** Adds what a script runs and writes, and what a guard reads, except for its own state. Other paths are often those that it protects. */
  async #addOfShellScript(hook: Hook, text: string): Promise<void> {
    const withoutLists = text.replace(/=\([^()]*\)/g, "=").replace(/^[^()\n]*\)/gm, "");
    const references = shellReferences(withoutLists);
    const written = new Set(references.flatMap(({ role, word }) => (role === "output" ? word : [])));
    for (const reference of references) {
      const { role, word } = reference;
      const isRead = role === "data" && hook.isGuard && !written.has(word);
      if (role === "program" || role === "script" || isRead || (role === "output" && word.startsWith("$HOME/")))
        await this.#add(hook, reference, false);
    }
  }

  /** Adds the entries beside a script that it imports, or names in quotes or after a slash. */
  async #addNeighbours(hook: Hook, { original, seen }: MappedPath, text: string): Promise<void> {
    const own = text.replace(/(?<![\w})])\/(usr|bin|dev|etc|tmp)\b[\w./-]*/g, "");
    const named = new Set(own.match(/(?<=[/"']|import |from \.?)\w[\w.-]*/g)?.flatMap((name) => [name, name.split(".")[0]]));
    const folder = dirname(original);
    for (const name of namesIn(folder).filter((one) => one !== basename(original) && !/\.(log|jsonl)$/.test(one))) {
      const found = named.has(name) || named.has(name.replace(SCRIPT, "")) ? this.trusted(join(folder, name)) : null;
      if (found === null || (this.#isWide(folder) && found.stats.isDirectory())) continue;
      const place = { original: join(folder, name), seen: join(dirname(seen), name) };
      if (hook.isGuard || isSoftware(found)) this.needs.push({ hook: hook.name, name: place.original, test: "file", value: place.seen });
      if (isSoftware(found)) await this.#addSoftware(hook, place, found, "input");
      else this.#linkIfReadable(place, found);
    }
  }

  /** Returns the start of a script; nothing for a binary file, or if it was examined for that use. */
  async #examine(real: string, use: string): Promise<string> {
    if (this.#examined.has(use) || this.#examined.size >= MAX_SCRIPTS) return "";
    this.#examined.add(use);
    const file = await open(real).catch(() => null);
    if (file === null) return "";
    const { buffer, bytesRead } = await file.read(Buffer.alloc(SCRIPT_BYTES)).finally(() => file.close());
    const text = buffer.toString("utf8", 0, bytesRead);
    return text.includes("\0") ? "" : text;
  }

  #link({ original, seen }: MappedPath): void {
    const { home } = this.#around;
    if (seen !== home && seen !== original && isWithin(home, seen) && isAbsolute(original)) this.links.set(relative(home, seen), original);
  }

  /** Conversations are not shared, so their folders get no symlink. */
  #linkIfReadable(place: MappedPath, { real, stats }: ResolvedPath): void {
    const isState = stats.isDirectory() && this.#around.data.some((folder) => isWithin(folder, place.seen));
    if (!isState && (this.#around.isReadable(place.original) || this.#isInWhole(real))) this.#link(place);
  }

  /** Entries often lead to a repository of settings. A skill may be a stranger's, so its own symlinks show only texts and scripts. */
  #showLinks(folder: string): void {
    for (const entry of namesIn(folder).map((name) => join(folder, name))) {
      this.show(entry);
      if (!this.#isInWhole(this.trusted(entry)?.real ?? "/")) continue;
      for (const path of namesIn(entry).map((name) => join(entry, name))) {
        const found = this.trusted(path);
        if (found !== null && (isSoftware(found) || found.real.endsWith(".md"))) this.show(path);
      }
    }
  }

  #isWide(path: string): boolean {
    return this.#around.closed.some((folder) => isWithin(path, folder));
  }

  #isInWhole(path: string): boolean {
    return this.#whole.some((folder) => isWithin(folder, path));
  }

  #isOfSystem(path: string): boolean {
    const isOwn = this.#around.closed.some((folder) => folder !== "/" && isWithin(folder, path));
    return !isOwn && [...SYSTEM_FOLDERS, "/libexec", "/include", "/share"].some((folder) => isWithin(folder, path));
  }
}

/** Whether a file is a program or a script. Hidden scripts, such as `.secrets.sh`, are settings. */
function isSoftware({ real, stats }: ResolvedPath): boolean {
  return stats.isFile() && ((stats.mode & 0o111) !== 0 || (SCRIPT.test(real) && !basename(real).startsWith(".")));
}
