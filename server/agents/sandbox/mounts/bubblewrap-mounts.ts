import { tmpdir } from "node:os";
import { delimiter, dirname, isAbsolute, join, resolve } from "node:path";
import type { AgentConfig } from "../../../../generated/gateway/types.ts";
import { certificateVariables } from "../../../../packages/network/variables.ts";
import { isWithin } from "../../../files/workspace/workspace-path.ts";
import { HOME_LINK } from "../../home/home-tools.ts";
import { KNOWN_HOMES } from "../../known-agents.ts";
import { entryMcpServers } from "../../mcp/agent-servers.ts";
import type { Isolation, PrivateHome } from "../../process/isolation.ts";
import { minimalEnvironment } from "../../process/process-environment.ts";
import { Installations } from "./installations.ts";
import { bindSteps, gatewayFolders, KERNEL_PATH, planWithMasks } from "./masks.ts";
import type { MountStep } from "./mount-plan.ts";
import { projectMounts } from "./project-mounts.ts";
import { resolveAll } from "./resolve-path.ts";
import { ownSettings, SYSTEM_FOLDERS, scratchLinks, systemSettings } from "./system-files.ts";

/**
 * Variables that name folders of software. Other folders stay hidden, because programs keep their state in them, which would show one
 * session to another.
 */
const SOFTWARE_VARIABLE =
  /^((NODE|MODULE|GEM|LD_LIBRARY|PKG_CONFIG)_PATH|PYTHONPATH|CLASSPATH|(JAVA|MAVEN|GRADLE|ANDROID|RUSTUP|GEM)_HOME|(GO|DOTNET_|PYENV_)ROOT|VIRTUAL_ENV|SSL_CERT_DIR|PLAYWRIGHT_BROWSERS_PATH)$/;

/** Folders that many programs or users share. */
const SHARED_FOLDER = /^\/(tmp|var(\/(tmp|lib|log|cache))?|etc|run|home(\/[^/]+)?|root|srv|mnt|media)$/;
/** Folders of a home in which programs store sign-ins and conversations. */
export const STATE_FOLDERS = [".config", ".local/share", ...KNOWN_HOMES.flatMap(({ signIn }) => signIn.map((file) => dirname(file)))];

export interface MountOptions {
  readonly isolation: Pick<Isolation, "read" | "hidden" | "sharesNetwork" | "inPlace">;
  readonly entry: AgentConfig | undefined;
  readonly workspace: string;
  readonly home: PrivateHome | undefined;
  /** The gateway's environment. */
  readonly env: Readonly<NodeJS.ProcessEnv>;
  /** Further files and folders that must be readable. */
  readonly programs: readonly string[];
}

/** Returns the steps that build the file system of a sandbox on an empty root with `/proc`, `/dev` and `/tmp`. */
export async function bubblewrapMounts({ isolation, entry, workspace, home, env, programs }: MountOptions): Promise<MountStep[]> {
  const state = resolveAll(STATE_FOLDERS.map((folder) => join(env["HOME"] ?? "/", folder)));
  const withSecrets = [...gatewayFolders(env), ...state].map(({ real }) => real);
  const wide = [...withSecrets, ...resolveAll([tmpdir()]).map(({ real }) => real)];
  const isTooWide = (folder: string) => SHARED_FOLDER.test(folder) || KERNEL_PATH.test(folder) || wide.some((one) => isWithin(folder, one));
  const installations = new Installations(withSecrets, isTooWide);
  const { searched, named, files, ...paths } = entryPaths(entry, env);
  const installed = await Promise.all([
    ...searched.map((folder) => installations.ofSearchFolder(folder)),
    ...paths.programs.map((program) => installations.ofProgram(program)),
    ...named.map((path) => installations.ofArgument(path)),
  ]);
  const ofEntry = [...resolveAll(installed.flat()), ...resolveAll(files).filter(({ stats }) => stats.isFile())];
  // A gateway that runs as root could otherwise pass on what the machine's other users cannot read.
  const settings = resolveAll(await systemSettings(isolation.sharesNetwork)).filter(({ stats }) => (stats.mode & 0o004) !== 0);
  const readable = [
    ...resolveAll([...SYSTEM_FOLDERS, ...isolation.read, ...(home?.readable ?? [])]),
    ...settings,
    ...ofEntry.filter(({ real }) => !isTooWide(real)),
  ];
  const required = [
    ...resolveAll([workspace, ...(home === undefined ? [] : [home.path])]).flatMap((path) => bindSteps(path, true)),
    ...resolveAll([process.execPath, ...programs]).flatMap((path) => bindSteps(path, false)),
    ...(home === undefined ? [] : [{ kind: "link", target: HOME_LINK, linksTo: home.path } as const]),
    ...ownSettings(home?.path ?? "/tmp", isolation.sharesNetwork),
  ];
  const steps = await planWithMasks({ required, readable, hidden: isolation.hidden, env });
  const last = [...(await projectMounts(isolation, workspace)), ...(home?.mounts ?? [])];
  const all = [...steps, ...last.map((mount): MountStep => ({ kind: "bind", ...mount }))];
  return [...scratchLinks(all), ...all];
}

/** Absolute paths that the operator has named for an agent and its MCP servers. They need not exist. */
interface EntryPaths {
  /** Folders of `PATH`. */
  readonly searched: string[];
  readonly programs: string[];
  /** Arguments, and folders of software. */
  readonly named: string[];
  /** Values of other variables. They count only if they are files. */
  readonly files: string[];
}

/** @param gateway the gateway's environment */
function entryPaths(entry: AgentConfig | undefined, gateway: Readonly<NodeJS.ProcessEnv>): EntryPaths {
  const agent = entry?.runtime === "acp" ? [entry] : [];
  const commands = [...agent, ...Object.values(entry === undefined ? {} : entryMcpServers(entry))];
  const environments = [
    minimalEnvironment(gateway, agent[0]?.passEnv),
    certificateVariables(gateway),
    ...commands.map(({ env = {} }) => env),
  ];
  const variables = environments.flatMap((environment) => Object.entries(environment));
  const valuesOf = (isWanted: (name: string) => boolean) =>
    variables.flatMap(([name, value]) => (isWanted(name) ? value.split(delimiter) : [])).filter((path) => isAbsolute(path));
  const words = [...commands.flatMap(({ args = [] }) => args), ...environments.flatMap((one) => one["NODE_OPTIONS"]?.split(" ") ?? [])];
  return {
    searched: [...new Set(valuesOf((name) => name === "PATH"))],
    programs: commands.flatMap(({ command = "" }) => (command.includes("/") ? [resolve(command)] : [])),
    named: [
      ...words.map((word) => word.replace(/^(-[\w-]+=)?(file:\/\/)?/, "")).filter((path) => isAbsolute(path)),
      ...valuesOf((name) => SOFTWARE_VARIABLE.test(name)),
    ],
    files: valuesOf((name) => name !== "PATH"),
  };
}
