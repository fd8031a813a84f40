import { basename, isAbsolute, join, relative, resolve } from "node:path";
import type { AgentConfig } from "../../../generated/gateway/types.ts";
import { isWithin } from "../../files/workspace/workspace-path.ts";
import { type HomeFacts, homeFactsOf, KNOWN_HOMES } from "../known-agents.ts";
import type { HomeFile } from "../process/isolation.ts";
import type { Environment } from "../process/process-environment.ts";

/** Variables that name folders in which programs store their data. */
const FOLDER_VARIABLES = ["HOME", "XDG_CONFIG_HOME", "XDG_STATE_HOME", "XDG_CACHE_HOME", ...KNOWN_HOMES.map(({ variable }) => variable)];

export interface HomeSituation {
  readonly entry: AgentConfig;
  /** Path of the private home. */
  readonly home: string;
  /** See `namedFolders`. */
  readonly named: Readonly<Environment>;
  readonly gatewayHome: string;
  /** Whether sessions receive the settings and sign-ins in the gateway's home. */
  readonly inherits: boolean;
  readonly isSandboxed: boolean;
  /** Whether the tenant or the person has a key for a model. */
  readonly hasOwnKey: boolean;
  /** See `AgentProvisions.signInFolder`. */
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
  const values = FOLDER_VARIABLES.map((name) => [name, entry.env?.[name] ?? passed(name) ?? ""] as const);
  // A relative path leads into the workspace.
  return Object.fromEntries(values.filter(([, value]) => isAbsolute(value)).map(([name, value]) => [name, resolve(value)]));
}

/** Whether sessions of an entry without a personal key or sign-in write to a folder that it names. Pure. */
export function sharesNamedFolder(entry: AgentConfig): boolean {
  if (entry.runtime !== "acp") return false;
  const passed = FOLDER_VARIABLES.filter((name) => name !== "HOME" && entry.passEnv?.includes(name));
  const replaced = (entry.credentials ?? []).some(isModelKey) ? homeFactsOf(entry).map(({ variable }) => variable) : [];
  return [...Object.keys(namedFolders(entry, {})), ...passed].some((name) => !replaced.includes(name));
}

/** Whether variables contain a key that a known agent would use in place of its sign-in. Pure. */
export function hasModelKey(environment: Readonly<Environment>): boolean {
  return Object.keys(environment).some(isModelKey);
}

function isModelKey(variable: string): boolean {
  return KNOWN_HOMES.some(({ keyVariables }) => keyVariables.includes(variable));
}

/**
 * Decides where the settings and the sign-in of an agent come from. An agent uses a folder that its entry names, unless the session has a
 * key or a sign-in that other sessions must not find there. It then receives only the settings. Pure.
 */
export function planHome(situation: HomeSituation): HomePlan {
  const { entry, home, named, gatewayHome, inherits, isSandboxed, hasOwnKey, signInFolder } = situation;
  const environment: Environment = { HOME: home, ...named };
  const plan = { settings: [] as HomeFile[], signIns: [] as HomeFile[], signInFields: [] as SignInFields[] };
  if (inherits || !isSandboxed) plan.settings.push({ path: ".npmrc", source: { folder: gatewayHome, path: ".npmrc" } });
  for (const facts of homeFactsOf(entry)) {
    const isNamed = (named[facts.variable] ?? named["HOME"]) !== undefined;
    if (isNamed && !hasOwnKey && signInFolder === undefined) continue;
    if (isNamed) environment[facts.variable] = join(home, facts.variableFolder);
    const ofOperator = (path: string) => operatorFile(facts, path, named, inherits ? gatewayHome : undefined);
    const ofSignIn = (path: string) =>
      signInFolder === undefined ? (hasOwnKey ? undefined : ofOperator(path)) : { folder: signInFolder, path };
    plan.settings.push(...withSources(facts.settings, ofOperator), ...withSources(facts.keyFiles ?? [], ofSignIn));
    plan.signIns.push(...withSources(facts.signIn, ofSignIn));
    plan.signInFields.push(...Object.entries(facts.signInFields ?? {}).map(([path, fields]) => ({ path, fields, source: ofSignIn(path) })));
  }
  return { ...plan, environment, sharedFolders: outermost(Object.values(environment).filter((folder) => !isWithin(home, folder))) };
}

function operatorFile(
  { variable, variableFolder }: HomeFacts,
  path: string,
  named: Readonly<Environment>,
  inherited: string | undefined,
): HomeFile["source"] | undefined {
  const own = named[variable];
  const below = relative(variableFolder, path);
  if (own !== undefined && !below.startsWith("..")) return { folder: own, path: below };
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

/** Omits folders below others: a session could replace them by a link, which the next mount would follow. */
function outermost(folders: readonly string[]): string[] {
  return [...new Set(folders)].filter((folder) => !folders.some((other) => other !== folder && isWithin(other, folder)));
}
