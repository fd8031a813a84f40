import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import type { AgentConfig } from "../../../generated/gateway/types.ts";
import { isWithin } from "../../files/workspace/workspace-path.ts";
import { KNOWN_HOMES } from "../known-agents.ts";
import type { Isolation, PrivateHome } from "../process/isolation.ts";
import { entryPaths } from "./mounts/entry-paths.ts";
import { Installations } from "./mounts/installations.ts";
import { bindSteps, gatewayFolders, KERNEL_PATH, planWithMasks } from "./mounts/masks.ts";
import type { MountStep } from "./mounts/mount-plan.ts";
import { projectMounts } from "./mounts/project-mounts.ts";
import { resolveAll } from "./mounts/resolve-path.ts";
import { ownSettings, SYSTEM_FOLDERS, systemSettings } from "./mounts/system-files.ts";

export type { MountStep };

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
    ...ownSettings(home?.path ?? "/tmp", isolation.sharesNetwork),
  ];
  const steps = await planWithMasks({ required, readable, hidden: isolation.hidden, env });
  const last = [...(await projectMounts(isolation, workspace)), ...(home?.mounts ?? [])];
  return [...steps, ...last.map((mount): MountStep => ({ kind: "bind", ...mount }))];
}
