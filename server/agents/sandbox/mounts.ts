import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import type { AgentConfig } from "../../../generated/gateway/types.ts";
import { isWithin } from "../../files/workspace/workspace-path.ts";
import { KNOWN_HOMES } from "../known-agents.ts";
import type { Isolation, PrivateHome } from "../process/isolation.ts";
import { entryPaths } from "./mounts/entry-paths.ts";
import { Installations } from "./mounts/installations.ts";
import type { MountStep } from "./mounts/mount-plan.ts";
import { planWithoutHiddenFiles } from "./mounts/omit-files.ts";
import { projectMounts } from "./mounts/project-mounts.ts";
import { type ResolvedPath, resolvePath } from "./mounts/resolve-path.ts";
import { ownSettings, SYSTEM_FOLDERS, systemSettings } from "./mounts/system-files.ts";

export type { MountStep };

/** Folders that many programs or users share. */
const SHARED_FOLDER = /^\/(tmp|var(\/(tmp|lib|log|cache))?|etc|run|home(\/[^/]+)?|root|srv|mnt|media)$/;
/** Folders of a home in which programs store sign-ins and conversations. */
const STATE_FOLDERS = [".config", ".local/share", ...KNOWN_HOMES.flatMap(({ signIn }) => signIn.map((file) => dirname(file)))];
/** The root, and the paths of the kernel. A sandbox has its own. */
export const KERNEL_PATH = /^\/((proc|sys|dev(?!\/shm\/))(\/|$)|$)/;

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
export async function mountsOf({ isolation, entry, workspace, home, env, programs }: MountOptions): Promise<MountStep[]> {
  const hidden = resolveAll(isolation.hidden);
  const own = resolveAll([env["HOME"] ?? "/", process.cwd()]).filter(({ real }) => real !== "/" && !SYSTEM_FOLDERS.includes(real));
  const state = resolveAll(STATE_FOLDERS.map((folder) => join(env["HOME"] ?? "/", folder)));
  const withSecrets = [...own, ...state].map(({ real }) => real);
  const wide = [...withSecrets, ...resolveAll([tmpdir()]).map(({ real }) => real)];
  const isTooWide = (folder: string) => SHARED_FOLDER.test(folder) || KERNEL_PATH.test(folder) || wide.some((one) => isWithin(folder, one));
  const isAllowed = ({ real }: ResolvedPath) => !KERNEL_PATH.test(real) && !hidden.some((folder) => isWithin(folder.real, real));
  const installations = new Installations(withSecrets, isTooWide);
  const { searched, named, files, ...paths } = entryPaths(entry, env);
  const ofEntry = [
    ...resolveAll([
      ...searched.flatMap((folder) => installations.ofSearchFolder(folder)),
      ...paths.programs.flatMap((program) => installations.ofProgram(program)),
      ...named.flatMap((path) => installations.ofArgument(path)),
    ]),
    ...resolveAll(files).filter(({ stats }) => stats.isFile()),
  ];
  // A gateway that runs as root could otherwise pass on what the machine's other users cannot read.
  const settings = resolveAll(systemSettings(isolation.sharesNetwork)).filter(({ stats }) => (stats.mode & 0o004) !== 0);
  const readable = [...resolveAll([...SYSTEM_FOLDERS, ...isolation.read]), ...settings, ...ofEntry.filter(({ real }) => !isTooWide(real))];
  const steps = planWithoutHiddenFiles([
    ...resolveAll([workspace, ...(home === undefined ? [] : [home.path])]).flatMap((path) => bind(path, true)),
    ...resolveAll([process.execPath, ...programs]).flatMap((path) => bind(path, false)),
    ...ownSettings(home?.path ?? "/tmp", isolation.sharesNetwork),
    ...readable.filter(isAllowed).flatMap((path) => bind(path, false)),
    ...[...hidden, ...own].map(({ real, stats }): MountStep => ({ kind: "hide", target: real, isFolder: stats.isDirectory() })),
  ]);
  const last = [...projectMounts(isolation, workspace), ...(home?.mounts ?? [])];
  return [...steps, ...last.map((mount): MountStep => ({ kind: "bind", ...mount }))];
}

function resolveAll(paths: readonly string[]): ResolvedPath[] {
  return [...new Set(paths)].flatMap((path) => resolvePath(path) ?? []);
}

function bind({ real, links }: ResolvedPath, isWritable: boolean): MountStep[] {
  return [...links, { kind: "bind", source: real, target: real, isWritable }];
}
