import type { Session } from "#sdk";
import { detectSetup, isManifest, isProjectFile } from "../../../../packages/project-setup/detect-setup.ts";
import { may } from "../gateway/client.ts";
import { remembered } from "../gateway/remembered.ts";
import { rest } from "../gateway/rest.ts";
import { readWorkspaceFile } from "../gateway/workspace-files.ts";

/** Number of entries of the workspace's folder that are searched for a package. */
const MAX_SEARCHED_ENTRIES = 200;
/** Folders that show that the dependencies of a package are installed. */
const INSTALLED = ["node_modules", ".venv", "vendor"];

/** The commands that the person has started, and that are not saved in a repository's set-up. See `keyOf`. */
const ownCommands = remembered("run-command", (value) => typeof value === "string");

/** The command that a session's preview offers. */
export interface RunCommand {
  /** Empty if there is none. */
  readonly command: string;
  /** The repository in whose set-up the person may save a command; null if there is none. */
  readonly repository: { readonly id: string; readonly name: string; readonly runCommand?: string } | null;
}

/** Returns the person's own command, else that of the repository, else the one that the files at the top of the workspace suggest. */
export async function findRunCommand(session: Session): Promise<RunCommand> {
  const repositoryId = session.source?.repositoryId;
  // The repository may have been removed.
  const read = repositoryId === undefined ? null : await rest.repositories.read({ repositoryId }).catch(() => null);
  const command = ownCommands.all.peek().get(keyOf(session)) ?? read?.body.runCommand ?? (await suggest(session.id).catch(() => ""));
  return { command, repository: read !== null && may("integration:manage") ? read.body : null };
}

/** Remembers a command. @param repositoryId the repository whose set-up gets it; undefined for this browser */
export async function rememberRunCommand(session: Session, runCommand: string, repositoryId: string | undefined): Promise<void> {
  if (repositoryId !== undefined) await rest.repositories.update({ repositoryId, body: { runCommand } });
  ownCommands.set(keyOf(session), repositoryId === undefined ? runCommand : undefined);
}

/** A person who could have saved a command for the repository, and has not, means only this session. */
function keyOf({ id, source, cwd }: Session): string {
  return source === undefined ? (cwd ?? id) : may("integration:manage") ? id : source.repositoryId;
}

async function suggest(sessionId: string): Promise<string> {
  const names = (await rest.sessionFiles.list({ sessionId, limit: MAX_SEARCHED_ENTRIES })).body.items.map(({ path }) => path);
  const read = async (name: string) => [name, isManifest(name) ? await (await readWorkspaceFile(sessionId, name)).text() : ""] as const;
  const { setupCommand, runCommand } = detectSetup(new Map(await Promise.all(names.filter(isProjectFile).map(read)))).commands;
  if (runCommand === undefined) return "";
  return setupCommand === undefined || INSTALLED.some((name) => names.includes(name)) ? runCommand : `${setupCommand} && ${runCommand}`;
}
