import { basename, isAbsolute, join, relative, resolve } from "node:path";
import type { AgentConfig } from "../../../generated/gateway/types.ts";
import { isWithin } from "../../files/workspace/workspace-path.ts";
import { type HomeFacts, homeFactsOf, isModelKey, KNOWN_HOMES, knownAgentOf } from "../known-agents.ts";
import type { HomeFile } from "../process/isolation.ts";
import type { Environment } from "../process/process-environment.ts";

/** Variables that name folders in which programs store their data, with the folder's usual path in the home. */
const FOLDERS: Readonly<Environment> = {
  HOME: "",
  XDG_CONFIG_HOME: ".config",
  XDG_STATE_HOME: ".local/state",
  XDG_CACHE_HOME: ".cache",
  ...Object.fromEntries(KNOWN_HOMES.map(({ variable, variableFolder }) => [variable, variableFolder])),
};
export const HOME_FOLDER_VARIABLES: readonly string[] = Object.keys(FOLDERS);

export interface HomeSituation {
  readonly entry: AgentConfig;
  /** Path of the private home. */
  readonly home: string;
  /** See `namedFolders`. */
  readonly named: Readonly<Environment>;
  /** See `ownFolders`. None by default. */
  readonly own?: Readonly<Environment>;
  /** Named folders that the session may write to. For the others it has a folder in its home. */
  readonly shared: Readonly<Environment>;
  readonly gatewayHome: string;
  /** Whether sessions receive the settings and sign-ins in the gateway's home. */
  readonly inherits: boolean;
  readonly isSandboxed: boolean;
  /** Whether the session may use a sign-in or a key in the operator's folders. */
  readonly sharesSignIn: boolean;
  /** Whether the session works for the gateway's user. Others receive only keys from those folders, and no subscription. */
  readonly isDeveloper?: boolean;
  /** See `AgentLaunchSettings.signInFolder`. */
  readonly signInFolder: string | undefined;
}

/** Fields of a JSON file of the home that belong to a sign-in. */
export interface SignInFields {
  readonly path: string;
  /** Names separated by dots. */
  readonly fields: readonly string[];
  /** Absent if the session has no sign-in. */
  readonly source: HomeFile["source"] | undefined;
}

/** Content of a private home that comes from elsewhere. */
export interface HomePlan {
  readonly environment: Environment;
  /** Folders of the entry that all of its sessions write to. */
  readonly sharedFolders: string[];
  readonly settings: HomeFile[];
  readonly signIns: HomeFile[];
  readonly signInFields: SignInFields[];
}

/** Returns the folders that an entry names in place of those of the home, by variable. Pure. */
export function namedFolders(entry: AgentConfig, gateway: Readonly<NodeJS.ProcessEnv>): Environment {
  if (entry.runtime !== "acp") return {};
  const passed = (name: string) => (name !== "HOME" && entry.passEnv?.includes(name) ? gateway[name] : undefined);
  const values = Object.keys(FOLDERS).map((name) => [name, entry.env?.[name] ?? passed(name) ?? ""] as const);
  // A relative path leads into the workspace.
  return Object.fromEntries(values.filter(([, value]) => isAbsolute(value)).map(([name, value]) => [name, resolve(value)]));
}

/** Returns the folders to which the gateway's user has moved the settings of agents, unless the entry names its own. Pure. */
export function ownFolders(entry: AgentConfig, gateway: Readonly<NodeJS.ProcessEnv>): Environment {
  const named = namedFolders(entry, gateway);
  if (entry.runtime !== "acp" || "HOME" in named) return {};
  const passEnv = Object.keys(FOLDERS).filter((name) => !(name in named));
  return namedFolders({ ...entry, env: {}, passEnv }, gateway);
}

/** Returns the named folders that sessions can share: no cache, and none that contains one of the closed paths. Pure. */
export function shareableFolders(named: Readonly<Environment>, closed: readonly string[]): Environment {
  const isShareable = (name: string, folder: string) => name !== "XDG_CACHE_HOME" && !closed.some((path) => isWithin(folder, path));
  return Object.fromEntries(Object.entries(named).filter(([name, folder]) => isShareable(name, folder)));
}

/**
 * Omits the folders with sign-ins, and with settings that decide where a key is sent, so that no session can change those. An unknown
 * program keeps the folders that other programs use too. Pure.
 */
export function withoutSettingsFolders(entry: AgentConfig, folders: Readonly<Environment>): Environment {
  const isGeneral = (name: string) => name === "HOME" || name.startsWith("XDG_");
  return knownAgentOf(entry) === undefined ? Object.fromEntries(Object.entries(folders).filter(([name]) => isGeneral(name))) : {};
}

/** Whether sandboxes of an entry without a personal key or sign-in write to a folder that it names. Pure. */
export function sharesNamedFolder(entry: AgentConfig): boolean {
  // Other gateways of a cluster may have a variable that this one lacks.
  const named = namedFolders(entry, Object.fromEntries(Object.keys(FOLDERS).map((name) => [name, "/"])));
  const replaced = (entry.credentials ?? []).some(isModelKey) ? homeFactsOf(entry).map(({ variable }) => variable) : [];
  const usable = withoutSettingsFolders(entry, named);
  return Object.keys(shareableFolders(usable, [])).some((name) => !replaced.includes(name));
}

/** Whether variables contain a key that a known agent would use in place of its sign-in. Pure. */
export function hasModelKey(environment: Readonly<Environment>): boolean {
  return Object.keys(environment).some(isModelKey);
}

/**
 * Decides where the settings and the sign-in of an agent come from. An agent uses a shared folder of its entry, unless the session has a
 * key or a sign-in that other sessions must not find there. It then receives only the settings. Pure.
 */
export function planHome(situation: HomeSituation): HomePlan {
  const { entry, home, named, own, shared, gatewayHome, inherits, isSandboxed, sharesSignIn, signInFolder } = situation;
  const environment: Environment = { HOME: home };
  for (const name of Object.keys(named)) environment[name] = shared[name] ?? join(home, FOLDERS[name] ?? "");
  const plan = { settings: [] as HomeFile[], signIns: [] as HomeFile[], signInFields: [] as SignInFields[] };
  if (inherits || !isSandboxed) plan.settings.push({ path: ".npmrc", source: { folder: gatewayHome, path: ".npmrc" } });
  for (const facts of homeFactsOf(entry)) {
    const isShared = (facts.variable in named ? facts.variable : "HOME") in shared;
    if (isShared && sharesSignIn && signInFolder === undefined) continue;
    if (isShared) environment[facts.variable] = join(home, facts.variableFolder);
    const ofOperator = (path: string) => operatorFile(facts, path, { ...own, ...named }, inherits ? gatewayHome : undefined);
    const ofSignIn = (path: string) =>
      signInFolder === undefined ? (sharesSignIn ? ofOperator(path) : undefined) : { folder: signInFolder, path };
    plan.settings.push(...withSources(facts.settings, ofOperator), ...withSources(facts.keyFiles ?? [], ofSignIn));
    plan.signIns.push(...withSources(facts.signIn, ofSignIn));
    plan.signInFields.push(...Object.entries(facts.signInFields ?? {}).map(([path, fields]) => ({ path, fields, source: ofSignIn(path) })));
  }
  return { ...plan, environment, sharedFolders: Object.values(environment).filter((folder) => !isWithin(home, folder)) };
}

/** Returns the place of a file of the home, given the folders that variables name and the home to fall back to. Pure. */
export function operatorFile(
  { variable }: HomeFacts,
  path: string,
  named: Readonly<Environment>,
  inherited: string | undefined,
): HomeFile["source"] | undefined {
  for (const name of [variable, "XDG_CONFIG_HOME"]) {
    const below = relative(FOLDERS[name] ?? "", path);
    if (named[name] !== undefined && !below.startsWith("..")) return { folder: named[name], path: below };
  }
  const own = named[variable];
  if (own !== undefined && path === basename(path)) return { folder: own, path };
  const folder = named["HOME"] ?? inherited;
  return folder === undefined ? undefined : { folder, path };
}

function withSources(paths: readonly string[], sourceOf: (path: string) => HomeFile["source"] | undefined): HomeFile[] {
  return paths.flatMap((path) => {
    const source = sourceOf(path);
    return source === undefined ? [] : [{ path, source }];
  });
}

/**
 * Returns the folders to mount for shared ones. Nested ones give way to the outer one: a session could replace them by a symlink, which
 * the next mount would follow. Pure.
 *
 * @param others folders that the sessions of other entries write to
 */
export function outermostFolders(folders: readonly string[], others: readonly string[]): string[] {
  const all = [...folders, ...others].toSorted((left, right) => left.length - right.length);
  return [...new Set(folders.map((folder) => all.find((outer) => isWithin(outer, folder)) ?? folder))];
}
