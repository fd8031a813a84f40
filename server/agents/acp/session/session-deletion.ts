import { readdir, realpath } from "node:fs/promises";
import { homedir } from "node:os";
import { posix, sep } from "node:path";
import { type ClientContext, methods } from "@agentclientprotocol/sdk";
import type { AcpAgent } from "../../../../generated/gateway/types.ts";
import { untilAborted } from "../../../../packages/async/timeout.ts";
import { omitUndefined } from "../../../core/util/objects.ts";
import { nullIfMissing, nullIfOutside, withFolder } from "../../../files/workspace/workspace-path.ts";
import { readHomeFile, removeFromHome } from "../../home/home-files.ts";
import type { DeleteCommand, KnownAgent, ProjectFolders } from "../../known-agents.ts";
import type { Environment } from "../../process/process-environment.ts";
import { type AgentContext, type AgentCopies, AgentError } from "../../runtime/agent-runtime.ts";
import { agentErrorOf, describeExit, isSessionNotFound, programFailureMessage } from "../agent-failure.ts";
import { readStderr, startProgram } from "../program/run-program.ts";
import type { Authentication } from "./authentication.ts";
import { announcesSessionMethod, authMethodIds, CAPABILITIES, initialize } from "./handshake.ts";

/**
 * Initializes an agent, and lets it delete sessions of its former processes. No-op if it does not announce `session/delete`.
 *
 * @throws AgentError the first failure, after all sessions were tried
 */
export async function deleteSessions(
  agent: ClientContext,
  authentication: Authentication,
  sessionIds: readonly string[],
  known: KnownAgent | undefined,
): Promise<void> {
  const failures: unknown[] = [];
  const initialized = await initialize(agent, { ...CAPABILITIES, ...omitUndefined({ _meta: known?.deletionMeta }) }).catch(
    (error: unknown) => {
      throw agentErrorOf(error, "AGENT_UNAVAILABLE");
    },
  );
  if (!announcesSessionMethod(initialized, "delete")) return;
  authentication.offered = authMethodIds(initialized);
  for (const sessionId of sessionIds) {
    await authentication
      .run(() => agent.request(methods.agent.session.delete, { sessionId }))
      .catch((error: unknown) => isSessionNotFound(error, sessionId) || failures.push(error));
  }
  if (failures.length > 0) throw agentErrorOf(failures[0], "AGENT_FAILED");
}

/**
 * Deletes a session by a subcommand of the agent's program. No-op if the entry hides the program's arguments in a wrapper.
 *
 * @throws AgentError
 */
export async function runDeleteCommand(
  entry: AcpAgent,
  { replaces, args, notFoundMessage }: DeleteCommand,
  sessionId: string,
  context: Pick<AgentContext, "sandbox" | "workspace" | "signal" | "launchSettings"> & { environment: Environment },
): Promise<void> {
  const { sandbox, workspace, signal, environment, launchSettings } = context;
  const given = entry.args ?? [];
  const index = given.lastIndexOf(replaces);
  if (index < 0) return;
  const deleting = { ...entry, args: [...given.slice(0, index), ...args, sessionId] };
  const group = await startProgram(deleting, sandbox, workspace, environment, launchSettings.program);
  let isMissing = false;
  const read = readStderr(group.stderr, (line) => {
    isMissing ||= line.includes(notFoundMessage);
  });
  group.stdin.end();
  group.stdout.resume();
  const [status] = await untilAborted(Promise.all([group.ended, read]), signal).finally(() => group.kill());
  if (status.exitCode === 0 || isMissing) return;
  throw new AgentError({
    code: "AGENT_FAILED",
    message: programFailureMessage(entry.command, `${describeExit(status)} when it deleted a session.`),
  });
}

/**
 * Removes the files in which an agent has stored its copies. After a rewind, the folders of the workspace stay, because the agent may
 * already use them for a new session. Those of a user's project always stay: they have other conversations, too. Follows no symlink out of
 * the agent's home.
 *
 * @param environment environment of the agent
 */
export async function removeProjectFiles(folders: ProjectFolders, environment: Environment, { ids, session }: AgentCopies): Promise<void> {
  if (session === undefined) return;
  const named = environment[folders.homeVariable] || environment["HOME"] || homedir();
  const home = (await realpath(named).catch(nullIfMissing)) ?? named;
  const isOfCopy = (path: string) => ids.some((id) => posix.basename(path).includes(id.slice(0, folders.idLength)));
  const found = await findProjectFolders(folders, home, (workspace) =>
    // Each gateway of a cluster has another path for the workspace.
    session.project === undefined ? workspace.split(sep).includes(session.id) : workspace.trim() === session.project,
  );
  for (const folder of found) {
    if (session.isDeleted && session.project === undefined) await removeFromHome(home, folder);
    for (const { path, isFolder } of await homeEntries(home, folder)) {
      if (isOfCopy(path)) await removeFromHome(home, path);
      else if (isFolder) found.push(path);
    }
  }
}

async function findProjectFolders(
  { parents, marker }: ProjectFolders,
  home: string,
  isWanted: (workspace: string) => boolean,
): Promise<string[]> {
  const found: string[] = [];
  for (const parent of parents) {
    for (const { path } of await homeEntries(home, parent)) {
      const workspace = await readHomeFile(home, posix.join(path, marker));
      if (workspace && isWanted(workspace)) found.push(path);
    }
  }
  return found;
}

async function homeEntries(home: string, folder: string): Promise<{ path: string; isFolder: boolean }[]> {
  const entries = await withFolder(home, folder, {}, ({ location }) => readdir(location, { withFileTypes: true })).catch(nullIfOutside);
  return (entries ?? []).map((entry) => ({ path: posix.join(folder, entry.name), isFolder: entry.isDirectory() }));
}
