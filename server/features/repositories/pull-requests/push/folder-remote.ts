import { join } from "node:path";
import { GatewayError } from "../../../../core/request/gateway-error.ts";
import type { BaseRemotes } from "../../../../sessions/changes/branch-bases.ts";
import type { Git } from "../../../../sessions/git/git.ts";
import type { SessionRecord } from "../../../../sessions/session-record.ts";
import { type Folder, hasConsent } from "../../folders/consent.ts";
import { expectAccepted } from "../../folders/folder-programs.ts";
import { folderServers, gitForServers, reachesServers, transportVariables } from "../../folders/folder-servers.ts";
import { folderSettings } from "../../folders/user-git.ts";
import { gitWithUserLogins } from "../../folders/user-logins.ts";
import { addressOf } from "../../remotes/git-address.ts";
import type { Remote } from "../../remotes/remote.ts";
import { webAddress } from "../hosts/own-login.ts";
import type { PushRemote } from "./remote-branches.ts";

/**
 * Returns the URL to which `git push` in a folder sends a branch, as it is configured.
 *
 * @throws GatewayError INVALID_STATE if the folder has no such remote
 */
export async function folderRemoteUrl(folder: string, branch: string): Promise<string> {
  const remote = await pushRemoteOf(folder, branch);
  if (remote !== null) return remote.url;
  throw new GatewayError("INVALID_STATE", "The folder has no remote `origin`. Add one, or bring the commit into the folder as a branch.");
}

/**
 * Returns the remote `upstream` of a folder if it is to get a session's pull requests, provided that the session pushes to a fork; else null.
 *
 * @param pushUrl see `folderRemoteUrl`
 * @throws GitError
 */
export async function upstreamOf(remote: Remote, pushUrl: string, { source, pullRequest }: Pick<SessionRecord, "source" | "pullRequest">) {
  const server = (await folderServers(remote)).find(({ name }) => name === "upstream");
  const [own, other] = [pushUrl, server?.url ?? ""].map((url) => addressOf(url.toLowerCase()));
  if (server === undefined || !own || !other || own.path === other.path) return null;
  const [ownHost, otherHost] = await Promise.all(
    [pushUrl, server.fetchUrl].map(async (url) => URL.parse((await webAddress(remote, url)) ?? "")?.hostname),
  );
  if (ownHost !== otherHost) return null;
  const found = { server, path: addressOf(server.url)?.path ?? other.path };
  // A pull request stays where it is.
  if (pullRequest !== null) return pullRequest.url.toLowerCase().includes(`/${own.path}/`) ? null : found;
  if (source?.pullRequest !== undefined) return source.remote === server.name ? found : null;
  // `gh repo set-default` stores this.
  const chosen = (await folderSettings(remote.location)).find(({ key, value }) => key.endsWith(".gh-resolved") && value === "base");
  return chosen === undefined || chosen.key === "remote.upstream.gh-resolved" ? found : null;
}

/** Implements `BaseRemotes.unpushed` by the remote-tracking branches of a folder. @throws GitError */
export async function unpushedCommits(folder: string, branch: string, store: string, commit: string): ReturnType<BaseRemotes["unpushed"]> {
  const remote = await pushRemoteOf(folder, branch);
  if (remote === null) return null;
  const git = gitWithStore(folder, store);
  const lines = (await git.text(["rev-list", "--boundary", commit, "--not", `--remotes=${remote.name}/*`, "--"])).split("\n");
  const pushed = lines.filter((line) => line.startsWith("-")).map((line) => line.slice(1));
  return lines[0] === "" ? null : { count: lines.length - pushed.length, pushed };
}

async function pushRemoteOf(folder: string, branch: string): Promise<{ name: string; url: string } | null> {
  const entries = (await gitWithUserLogins(folder).text(["config", "--list", "-z"])).split("\0");
  const settings = new Map(entries.map((entry) => [entry.split("\n", 1)[0] ?? "", entry.slice(entry.indexOf("\n") + 1)]));
  const names = [...settings.keys()].flatMap((key) => /^remote\.(.+)\.url$/.exec(key)?.[1] ?? []);
  const preferred = [`branch.${branch}.pushremote`, "remote.pushdefault", `branch.${branch}.remote`].map((key) => settings.get(key));
  const name = [...preferred, "origin", names.length === 1 ? names[0] : undefined].find((each) => names.includes(each ?? ""));
  const url = name && (settings.get(`remote.${name}.pushurl`) ?? settings.get(`remote.${name}.url`));
  return name && url ? { name, url } : null;
}

/**
 * Returns the way to a folder's remote. Git runs in the folder for its configuration. A push to a URL writes no ref there.
 *
 * @throws GatewayError INVALID_STATE if settings for servers wait for consent: without them, the push could use another server or account
 */
export async function folderRemote(folder: Folder, url: string, store: string): Promise<PushRemote> {
  await expectAccepted(folder, reachesServers);
  const git = (await hasConsent(folder)) ? gitWithStore(folder.location, store) : await gitForServers(folder, store);
  const variables = await transportVariables(folder);
  return { url, git, gitIn: (other) => gitWithUserLogins(other, variables) };
}

function gitWithStore(folder: string, store: string): Git {
  // Quoted, because a colon would separate two paths.
  return gitWithUserLogins(folder, { GIT_ALTERNATE_OBJECT_DIRECTORIES: JSON.stringify(join(store, "objects")) });
}
