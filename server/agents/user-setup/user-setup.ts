import { realpathSync } from "node:fs";
import { symlink, unlink } from "node:fs/promises";
import { delimiter, dirname, isAbsolute, join, relative, resolve } from "node:path";
import type { AcpAgent } from "../../../generated/gateway/types.ts";
import { endpointOf } from "../../../packages/network/endpoint.ts";
import { isLoopbackHost } from "../../../packages/network/public-address.ts";
import { schemeOf } from "../../../packages/network/route.ts";
import { isWithin, withEntry, withFolder } from "../../files/workspace/workspace-path.ts";
import { operatorFile } from "../home/home-plan.ts";
import { type HomeFacts, homeFactsOf, knownAgentOf } from "../known-agents.ts";
import type { HomeFile, HookNeed, Isolation } from "../process/isolation.ts";
import { type Environment, minimalEnvironment } from "../process/process-environment.ts";
import { STATE_FOLDERS } from "../sandbox/mounts/bubblewrap-mounts.ts";
import { resolveAll } from "../sandbox/mounts/resolve-path.ts";
import { namedEndpoints } from "../sandbox/network/named-endpoints.ts";
import { NetworkPolicy } from "../sandbox/network/network-policy.ts";
import { HostRejectedError } from "../sandbox/network/rejected-host.ts";
import { type Hook, HookFinder, type HookPlaces, namesIn } from "./find-hooks.ts";
import { SetupBuilder } from "./setup-builder.ts";

/** Entries that hooks write beside their scripts, and the skills that Codex installs by itself. A symlink would make them read-only. */
const WRITTEN_PATH = /\.(log|jsonl)$|\/hooks\/logs?$|\/skills\/\.system$/;

export interface SetupSituation extends Pick<HookPlaces, "personal"> {
  readonly entry: AcpAgent;
  readonly workspace: string;
  /** Path of the private home. */
  readonly home: string;
  /** See `HomePlan.environment`. */
  readonly environment: Readonly<Environment>;
  /** See `namedFolders` and `ownFolders`. */
  readonly named: Readonly<Environment>;
  readonly gatewayHome: string;
  /** Whether sessions receive the settings in the gateway's home. */
  readonly inherits: boolean;
  /** Folders of entries that sessions write to. */
  readonly shared: readonly string[];
  readonly isolation: Isolation | undefined;
  /** The gateway's environment. */
  readonly env: Readonly<NodeJS.ProcessEnv>;
}

/** The hooks, plugins, skills and commands that accompany a user's settings into a private home. */
export interface UserSetup {
  /** See `PrivateHome.readable`. */
  readonly readable: readonly string[];
  /** Originals of folders, by their path in the home. It has a symlink to each of their entries. */
  readonly folders: ReadonlyMap<string, string>;
  /** Folders of the home to which hooks write. */
  readonly outputs: readonly string[];
  /** Targets of further symlinks, by their path in the home. */
  readonly links: ReadonlyMap<string, string>;
  /** Texts to replace in the copy of a settings file, by its path. */
  readonly replacements: ReadonlyMap<string, readonly (readonly [from: string, to: string])[]>;
  /** Variables without which the agent would skip hooks. */
  readonly environment: Readonly<Environment>;
  readonly needs: readonly HookNeed[];
}

export const NO_SETUP: UserSetup = {
  readable: [],
  folders: new Map(),
  outputs: [],
  links: new Map(),
  replacements: new Map(),
  environment: {},
  needs: [],
};

/**
 * Finds the set-up of each agent whose settings a session receives, and what its hooks need.
 *
 * @throws what `parseSettings` throws
 */
export async function findUserSetup(situation: SetupSituation): Promise<UserSetup> {
  const { entry, workspace, home, named, gatewayHome, inherits, isolation, personal } = situation;
  const builder = builderFor(situation);
  const replacements = new Map<string, [string, string][]>();
  const environment: Environment = {};
  for (const facts of homeFactsOf(entry)) {
    const { setup } = facts;
    const sourceOf = (path: string) => operatorFile(facts, path, named, inherits ? gatewayHome : undefined);
    if (facts.settings.every((path) => sourceOf(path) === undefined)) continue;
    const originalOf = (path: string) => sourceOf(path) ?? { folder: home, path };
    for (const path of setup.folders) {
      const original = sourcePath(originalOf(path));
      if (original !== pathInSession(situation, facts, path)) builder.addFolder(path, original);
    }
    const finder = await HookFinder.find({
      facts: setup,
      workspace,
      showsManaged: inherits,
      personal,
      originalOf,
      trusted: builder.trusted,
    });
    const [{ hooks, sources }, servers] = [finder, [...finder.servers.values()]];
    if (personal !== undefined && setup.managed !== undefined) builder.show(setup.managed);
    for (const path of sources) builder.show(path);
    for (const hook of hooks) await builder.addHook(hook);
    for (const server of servers) await builder.addServer(server);
    for (const path of personal === undefined ? [] : setup.importingFiles.flatMap((pattern) => finder.matches(pattern)))
      await builder.addImports({ original: sourcePath(originalOf(path)), seen: pathInSession(situation, facts, path) });
    if (setup.trustFile !== undefined) {
      const folder = dirname(setup.trustFile);
      replacements.set(
        setup.trustFile,
        movedPaths(situation, facts, sourcePath(originalOf(folder)), pathInSession(situation, facts, folder)),
      );
    }
    if (isolation === undefined) continue;
    builder.needs.push(...skippedGuards(hooks, entry), ...(await unreachableHosts([...hooks, ...servers], isolation, situation)));
    // A workspace must not make itself trusted, and the entry's own value has priority.
    const variables = hooks.some(({ isTrusted }) => isTrusted) ? Object.entries(setup.hookEnvironment ?? {}) : [];
    for (const [name, value] of variables) environment[name] = entry.env?.[name] ?? value;
  }
  const { readable, folders, outputs, links } = builder;
  const keyOf = ({ test, value, isServer, hook }: HookNeed) => `${test} ${value} ${isServer ? hook : ""}`;
  const needs = [...new Map(builder.needs.toReversed().map((need) => [keyOf(need), need])).values()].toReversed();
  const userHome = named["HOME"] ?? gatewayHome;
  const shortened = (name: string) =>
    isAbsolute(name) && isWithin(userHome, name) ? `~/${relative(userHome, name)}` : name.replace(/^\$HOME\b/, "~");
  const ofSandbox = { readable: [...readable], needs: needs.map((need) => ({ ...need, name: shortened(need.name) })) };
  return { ...NO_SETUP, folders, outputs: [...outputs], links, replacements, environment, ...(isolation !== undefined && ofSandbox) };
}

function builderFor({ entry, workspace, home, environment, named, gatewayHome, shared, isolation, env }: SetupSituation): SetupBuilder {
  const homes = [gatewayHome, named["HOME"] ?? gatewayHome];
  const closed = [...homes, ...homes.flatMap((one) => STATE_FOLDERS.map((folder) => join(one, folder))), ...Object.values(named)];
  const withReal = (paths: readonly string[]) => [...paths, ...resolveAll(paths).map(({ real }) => real)];
  const visible = [...(isolation?.read ?? []), ...(env["PATH"] ?? "").split(delimiter).filter((folder) => isAbsolute(folder))];
  return new SetupBuilder({
    workspace,
    home,
    machine: { ...env, HOME: gatewayHome, ...entry.env, ...named },
    session: { ...minimalEnvironment(env, entry.passEnv), ...entry.env, ...environment },
    folders: environment,
    closed: withReal(closed),
    data: homeFactsOf(entry).flatMap(({ data }) => data.map((folder) => join(home, folder))),
    isReadable: (path) => isolation === undefined || visible.some((folder) => isWithin(folder, resolve(path))),
    writable: withReal(isolation === undefined ? [home] : [home, ...shared]),
  });
}

function sourcePath({ folder, path }: HomeFile["source"]): string {
  return join(folder, path);
}

function pathInSession({ environment, home }: SetupSituation, facts: HomeFacts, path: string): string {
  return sourcePath(operatorFile(facts, path, environment, home) ?? { folder: home, path });
}

/** Returns replacements for the keys of trusted hooks, which start with the path of their file. A named folder has its real path. */
function movedPaths({ environment, home }: SetupSituation, { variable }: HomeFacts, original: string, copy: string): [string, string][] {
  const moved = variable in environment && isWithin(home, copy) ? join(realpathSync(home), relative(home, copy)) : copy;
  const originals = [original, ...resolveAll([original]).map(({ real }) => real)];
  return ["hooks.json", "config.toml"].flatMap((name) =>
    originals.map((folder): [string, string] => [`${join(folder, name)}:`, `${join(moved, name)}:`]),
  );
}

/** Returns a need for each guard of the user that the agent would never start. Pure. */
function skippedGuards(hooks: readonly Hook[], entry: AcpAgent): HookNeed[] {
  const event = knownAgentOf(entry)?.home.setup.skippedEvent;
  if (event === undefined) return [];
  const skipped = hooks.filter(({ name, isTrusted }) => isTrusted && name.startsWith(`${event} `));
  return skipped.map(({ name }) => ({ hook: name, name: event, test: "event", value: event }));
}

/** Returns a need for each URL of a hook that the sandbox rejects. */
async function unreachableHosts(hooks: readonly Hook[], isolation: Isolation, { entry, env }: SetupSituation): Promise<HookNeed[]> {
  const needs: HookNeed[] = [];
  const policy = new NetworkPolicy({ ...isolation, named: namedEndpoints(entry, env), servers: [], proxySources: [env] });
  for (const { name, references, isTrusted, isGuard, usedVariables } of isolation.sharesNetwork ? [] : hooks) {
    for (const { word } of references.filter(({ role }) => role === "url" && (isTrusted || isGuard))) {
      const url = URL.parse(word.startsWith("http") ? word : `http://${word}`);
      if (url === null || url.host.includes("$")) continue;
      const endpoint = endpointOf(url);
      // The session shows other hosts when its proxy rejects them, so that those of a workspace or a server need no look-up here.
      if (!endpoint || !((isTrusted && usedVariables === undefined) || isLoopbackHost(endpoint.host))) continue;
      const error = await policy.route(endpoint, schemeOf(url)).catch((thrown: unknown) => thrown);
      if (error instanceof HostRejectedError)
        needs.push({
          hook: name,
          name: url.host,
          test: "host",
          value: error.notice.description ?? "",
          isServer: usedVariables !== undefined,
        });
    }
  }
  return needs;
}

/**
 * Creates a set-up's folders and symlinks in a home, and returns the symlinks' paths. What the session has created stays, except for
 * a file in place of an entry of the set-up's folders.
 *
 * @param copies paths of the home that have their own copy
 */
export async function linkSetup(
  home: string,
  { folders, outputs, links }: UserSetup,
  copies: readonly string[],
  warn: (error: unknown) => void,
): Promise<string[]> {
  const created: string[] = [];
  /** Returns whether the path has a folder instead. */
  const link = (path: string, target: string, replaces: boolean) =>
    withEntry(home, path, { follows: "none", createsFolders: true }, async ({ location, facts }) => {
      if (facts !== null && (facts.isDirectory() || !replaces)) return facts.isDirectory();
      if (facts !== null) await unlink(location);
      await symlink(target, location);
      created.push(path);
      return false;
    }).catch(warn);
  const linkEntries = async (folder: string, original: string): Promise<void> => {
    for (const name of namesIn(original).filter((one) => !WRITTEN_PATH.test(join(folder, one)))) {
      const [path, target] = [join(folder, name), join(original, name)];
      if (await link(path, target, true)) await linkEntries(path, target);
    }
  };
  for (const path of outputs) await withFolder(home, path, { createsFolders: true }, async () => undefined).catch(warn);
  for (const [path, original] of folders) await linkEntries(path, original);
  const outerFirst = [...links].sort(([left], [right]) => left.length - right.length);
  for (const [path, target] of outerFirst) if (!copies.includes(path)) await link(path, target, false);
  return created;
}
