import { hash } from "node:crypto";
import { join } from "node:path";
import type { BaseRemotes } from "../../../sessions/changes/branch-bases.ts";
import { Git } from "../../../sessions/git/git.ts";
import { resolveRevisions } from "../../../sessions/git/store-queries.ts";
import type { Folder } from "../../folders/consent.ts";
import { expectAccepted } from "../../folders/folder-programs.ts";
import { gitForServers, publishingServers, reachesServers, type ServerUser, transportVariables } from "../../folders/folder-servers.ts";
import { gitWithUserLogins } from "../../folders/user-logins.ts";
import type { PushRemote } from "./remote-branches.ts";

/** Returns the ref in a session's store that has its last push to a URL of a folder's remote. Pure. */
export function pushedRef(url: string): string {
  return `refs/pushed/${hash("sha256", url)}`;
}

/** Implements `BaseRemotes.unpushed` by the remote-tracking branches of a folder, and the pushes of the session. @throws GitError */
export async function unpushedCommits(
  folder: string,
  session: ServerUser,
  store: string,
  commit: string,
): ReturnType<BaseRemotes["unpushed"]> {
  // A fork often lags behind its project, whose commits are not the user's unpushed work.
  const servers = await publishingServers(folder, session);
  if (servers.length === 0) return null;
  const ofSession = await resolveRevisions(
    Git.outside(store),
    servers.map(({ pushUrl }) => pushedRef(pushUrl)),
  );
  const published = [...servers.map(({ name }) => `--remotes=${name}/*`), ...ofSession.filter((pushed) => pushed !== null)];
  const git = gitWithUserLogins(folder, borrowing(store));
  const lines = (await git.text(["rev-list", "--boundary", commit, "--not", ...published, "--"])).split("\n");
  const pushed = lines.filter((line) => line.startsWith("-")).map((line) => line.slice(1));
  return lines[0] === "" ? null : { count: lines.length - pushed.length, pushed };
}

/**
 * Returns the way to a folder's remote. Git runs in the folder for its configuration. A push to a URL writes no ref there.
 *
 * @throws GatewayError INVALID_STATE if settings for servers wait for consent: without them, the push could use another server or account
 */
export async function folderRemote(folder: Folder, url: string, store: string): Promise<PushRemote> {
  await expectAccepted(folder, reachesServers);
  const git = await gitForServers(folder, store, borrowing(store));
  const variables = await transportVariables(folder);
  return { url, git, gitIn: (other) => gitWithUserLogins(other, variables) };
}

function borrowing(store: string): Record<string, string> {
  // Quoted, because a colon would separate two paths.
  return { GIT_ALTERNATE_OBJECT_DIRECTORIES: JSON.stringify(join(store, "objects")) };
}
