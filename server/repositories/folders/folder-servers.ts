import { resolve } from "node:path";
import type { SessionPullRequest, SessionSource } from "../../../generated/gateway/types.ts";
import { startTimeout } from "../../../packages/async/timeout.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { safeMessage } from "../../core/security/error-message.ts";
import { configVariables, type Git, GitError, NO_HOOKS } from "../../sessions/git/git.ts";
import { addressOf } from "../git-address.ts";
import { serverReason } from "../server-reason.ts";
import { type Folder, hasConsent } from "./consent.ts";
import { HOW_TO_ACCEPT, settingsOf } from "./folder-programs.ts";
import { folderSettings, type Setting, settingValue } from "./user-git.ts";
import { accountSettings, gitWithUserLogins } from "./user-logins.ts";

/** A remote that is configured in a user's folder. */
export interface FolderServer {
  readonly name: string;
  /** Its URL for clones: without credentials, and absolute if it is a path. */
  readonly url: string;
  /** The URLs as they are configured. They may contain credentials, so give them only to the user's git. */
  readonly fetchUrl: string;
  readonly pushUrl: string;
  /** The branches of the folder that track it. */
  readonly trackedBy: readonly string[];
  /** The branches among them that track a branch of their own name. */
  readonly upstreamOf: readonly string[];
  /** URL of the default repository, if `gh` or `glab` has stored it at this remote. It may contain credentials too. */
  readonly defaultUrl?: string | undefined;
}

/** The fields of a session that decide on its remotes. */
export interface ServerUser {
  readonly source?: Partial<Pick<SessionSource, "ref" | "remote" | "pullRequest">> | null;
  readonly pullRequest?: Pick<SessionPullRequest, "url" | "pushRemote"> | null;
}

/** Settings as pairs of key and value. */
type Entries = readonly (readonly string[])[];

/** Names of remotes that can be part of a ref and of a URL. */
const PLAIN_NAME = /^\w+(?:[.-]\w+)*$/;
/** Names of the project's remote, in the order in which `gh` and `glab` prefer them. */
const PROJECT_NAMES = ["upstream", "github", "gitlab", "origin"];
/** Keys of a remote under which `gh` and `glab` store the default repository. */
const DEFAULT_KEYS = ["gh-resolved", "glab-resolved-base", "glab-resolved"];
/** Keys that decide how git reaches a server. */
const TRANSPORT_KEY = /^(?:(?:credential|http|lfs|protocol|ssh|url)\.|core\.(?:sshcommand|gitproxy)$)/;
/** A git directory that does not exist. Its parent must, or a condition `gitdir:` in the settings makes git fail. */
const NO_REPOSITORY = "/.no-repository";
/** Time for a server to list its refs, in ms. It includes the time for the user to confirm the use of a key. */
const LIST_MS = 20_000;

/** Returns the remotes of a folder, first the one that takes new branches; none unless it is the user's own. @throws GitError */
export async function folderServers(folder: Folder, session: ServerUser = {}): Promise<FolderServer[]> {
  if (!folder.isOwn) return [];
  const { usable: settings } = await settingsOf(folder);
  const servers = serversIn(folder.location, settings, session).filter(({ name }) => PLAIN_NAME.test(name));
  return [...new Set([...pushOrder(servers, settings, session), ...servers])];
}

/**
 * Returns the remote to which a session pushes. It may be one that `folderServers` leaves out, because no other may get the push instead.
 *
 * @throws GatewayError INVALID_STATE if the folder has no such remote; GitError
 */
export async function pushServer(folder: string, session: ServerUser): Promise<FolderServer> {
  const settings = await folderSettings(folder);
  const [server] = pushOrder(serversIn(folder, settings, session), settings, session);
  if (server !== undefined) return server;
  throw new GatewayError("INVALID_STATE", "The folder has no remote `origin`. Add one, or bring the commit into the folder as a branch.");
}

/** Returns the remote to which a session pushes, and that of the project; none if it cannot push. @throws GitError */
export async function publishingServers(folder: string, session: ServerUser): Promise<FolderServer[]> {
  const settings = await folderSettings(folder);
  const servers = serversIn(folder, settings, session);
  const [own] = pushOrder(servers, settings, session);
  return own === undefined ? [] : [own, projectServer([own, ...servers]) ?? own];
}

/** Returns git that fetches from the server of a submodule into another repository, with the logins of the folder's user. */
export async function gitForSubmodules(folder: Folder, repository: string): Promise<Git> {
  const limits = { GIT_ALLOW_PROTOCOL: "file:git:http:https:ssh", GIT_NO_LAZY_FETCH: "1" };
  return gitWithUserLogins(repository, { ...(await transportVariables(folder)), ...limits });
}

/** Returns a sentence about the remotes that `folderServers` leaves out, if there are any. @throws GitError */
export async function omittedServers(folder: string): Promise<string[]> {
  const names = serversIn(folder, await folderSettings(folder)).flatMap(({ name }) => (PLAIN_NAME.test(name) ? [] : name));
  if (names.length === 0) return [];
  return [`The clone lacks these remotes, whose names have other characters than A-Z, digits, _, - and dots: ${names.join(", ")}.`];
}

/** Returns the remote that has the pull requests: that of the original project if the user works on a fork. Pure. */
export function projectServer(servers: readonly FolderServer[]): FolderServer | undefined {
  return servers.find(({ defaultUrl }) => defaultUrl !== undefined) ?? named(servers, PROJECT_NAMES)[0] ?? servers[0];
}

/** Returns the URL of the repository for a session's pull requests. Pure. @param servers the remotes at the host of `pushUrl` */
export function projectUrl(servers: readonly FolderServer[], pushUrl: string, session: ServerUser): string {
  const { source, pullRequest } = session;
  // A pull request stays where it is. Its address matches no remote if the repository was renamed.
  const urls = [pushUrl, ...servers.map(({ fetchUrl }) => fetchUrl)];
  const current = urls.find((url) => pullRequest?.url.toLowerCase().includes(`/${addressOf(url.toLowerCase())?.path}/`));
  if (current !== undefined) return current;
  if (isUnpinned(session)) return named(servers, ["upstream"])[0]?.fetchUrl ?? pushUrl;
  if (source?.pullRequest !== undefined) return named(servers, [source.remote])[0]?.fetchUrl ?? pushUrl;
  const project = projectServer(servers);
  return project?.defaultUrl ?? project?.fetchUrl ?? pushUrl;
}

/** Returns the remotes that may take the branch of a session, the preferred one first. */
function pushOrder(servers: readonly FolderServer[], settings: readonly Setting[], session: ServerUser): FolderServer[] {
  const branch = `branch.${session.source?.ref}`;
  const [tracked] = named(servers, [settingValue(settings, `${branch}.remote`)]);
  // After `gh repo fork --remote`, the base still tracks the project, and `origin` is the fork.
  const tracksProject = tracked !== undefined && (tracked.name === "upstream" || tracked.defaultUrl !== undefined);
  const ofGlab = servers.find(({ name }) => settingValue(settings, `remote.${name}.glab-resolved-head`) === "head");
  return named(servers, [
    session.pullRequest?.pushRemote,
    settingValue(settings, `${branch}.pushremote`),
    settingValue(settings, "remote.pushdefault"),
    ...(isUnpinned(session) ? [] : [ofGlab?.name, tracksProject ? "origin" : undefined]),
    tracked?.name,
    "origin",
    servers.length === 1 ? servers[0]?.name : undefined,
  ]);
}

/**
 * Whether a pull request was stored without its remote. Its branch is then at the last URL to which git pushes the base, and the pull
 * request is there or in `upstream`.
 */
function isUnpinned({ pullRequest }: ServerUser): boolean {
  return pullRequest != null && pullRequest.pushRemote === undefined;
}

function named(servers: readonly FolderServer[], names: readonly (string | undefined)[]): FolderServer[] {
  return names.flatMap((wanted) => servers.filter(({ name }) => name === wanted));
}

function serversIn(folder: string, settings: readonly Setting[], session: ServerUser = {}): FolderServer[] {
  const names = new Set(settings.flatMap(({ key, value }) => (value === "" ? [] : (/^remote\.(.+)\.url$/.exec(key)?.[1] ?? []))));
  return [...names].map((name) => {
    const values = (wanted: string) => settings.flatMap(({ key, value }) => (key === `remote.${name}.${wanted}` ? value : []));
    const [fetchUrl = ""] = values("url");
    const index = isUnpinned(session) ? -1 : 0;
    const pushUrl = values("pushurl").at(index) ?? values("url").at(index) ?? "";
    const trackedBy = settings.flatMap(({ key, value }) => (value === name ? (/^branch\.(.+)\.remote$/.exec(key)?.[1] ?? []) : []));
    const upstreamOf = trackedBy.filter((branch) => settingValue(settings, `branch.${branch}.merge`) === `refs/heads/${branch}`);
    const [defaultUrl] = DEFAULT_KEYS.flatMap(values).flatMap((value) => resolvedUrl(fetchUrl, value) ?? []);
    return { name, url: publicUrl(folder, fetchUrl), fetchUrl, pushUrl, trackedBy, upstreamOf, defaultUrl };
  });
}

/** Returns the URL for a value of `DEFAULT_KEYS`, which is `base` for the remote itself, or the path of another repository at its host. */
function resolvedUrl(url: string, value: string): string | null {
  if (value === "base") return url;
  const [address, path] = [addressOf(url), /^(?:base:)?(\w[\w.-]*(?:\/\.?\w[\w.-]*)+)$/.exec(value)?.[1]];
  if (path === undefined || !address?.path.includes("/")) return null;
  const start = url.lastIndexOf(address.path);
  return start === -1 ? null : url.slice(0, start) + path.replace(`${address.host}/`, "") + url.slice(start + address.path.length);
}

/** Returns a URL of a folder's remote without credentials. Over HTTP, the user name and the query can be a token too. Pure. */
export function publicUrl(folder: string, url: string): string {
  if (!/^(?:~|[^/]+:)/.test(url)) return resolve(folder, url);
  if (/https?:\/\//i.test(url)) return url.replace(/:\/\/.*@/s, "://").replace(/[?#].*/s, "");
  return url.replace(/(:\/\/[^/:@]*):[^/]*@/, "$1@");
}

/**
 * Runs `git ls-remote` in a folder with the user's logins, and returns its output.
 *
 * @throws GitError with the reason that git or SSH has given
 */
export async function listServer(
  folder: Folder,
  name: string,
  url: string,
  options: readonly string[],
  stop?: AbortSignal,
): Promise<string> {
  const failure = (reason: string) => new GitError(safeMessage(`The remote ${name} cannot be reached: ${reason}`));
  const git = await gitForServers(folder);
  const late = new AbortController();
  const cancel = startTimeout(LIST_MS, () => late.abort(failure(`It has not answered within ${LIST_MS / 1000} seconds.`)));
  const signal = AbortSignal.any([late.signal, ...(stop === undefined ? [] : [stop])]);
  const listing = git.run(["ls-remote", ...options, "--", url], { signal });
  const { exitCode, output, lines } = await listing.finally(cancel);
  if (exitCode === 0) return output.toString();
  const lacksSettings = !(await hasConsent(folder)) && (await settingsOf(folder)).withheld.some(({ key }) => reachesServers(key));
  throw failure(
    [...(lacksSettings ? [`The folder's own git settings were not used. ${HOW_TO_ACCEPT}`] : []), serverReason(lines)].join(" "),
  );
}

/** Whether a setting decides which server git reaches, or how. Pure. */
export function reachesServers(key: string): boolean {
  return TRANSPORT_KEY.test(key) || /^(remote|push)\./.test(key);
}

/**
 * Returns git that reaches servers as git in a folder does.
 *
 * @param gitDir see `withoutFolder`
 * @param more further variables
 */
export async function gitForServers(folder: Folder, gitDir?: string, more: Readonly<Record<string, string>> = {}): Promise<Git> {
  const account = await loginSettings(folder);
  const variables = { ...configVariables([...NO_HOOKS, ...account]), ...(await withoutFolder(folder, account, gitDir)) };
  return gitWithUserLogins(folder.location, { ...variables, ...more });
}

/**
 * Returns the variables by which git in a folder without consent has the usable settings, but does not read its `.git`; none with consent.
 * Overriding the other settings would not do, because git cannot unset one.
 *
 * @param gitDir repository that takes its place; by default none
 */
export async function withoutFolder(folder: Folder, more: Entries, gitDir = NO_REPOSITORY): Promise<Record<string, string>> {
  if (await hasConsent(folder)) return {};
  const isPassed = ({ key, isLocal }: Setting) => TRANSPORT_KEY.test(key) || !(isLocal || key.startsWith("include"));
  return { GIT_DIR: gitDir, ...onlyWith((await settingsOf(folder)).usable.filter(isPassed), more) };
}

/** Returns git that writes to a mirror, and reaches servers as git in the folder does. */
export async function mirrorGitWithLogins(folder: Folder, mirror: string, more: Entries = []): Promise<Git> {
  return gitWithUserLogins(folder.location, { GIT_DIR: mirror, ...(await transportVariables(folder, more)) });
}

/** Returns the variables by which git in another repository reaches servers as it does in a folder, without the user's other settings. */
export async function transportVariables(folder: Folder, more: Entries = []): Promise<Record<string, string>> {
  const transport = (await settingsOf(folder)).usable.filter(({ key }) => TRANSPORT_KEY.test(key));
  return onlyWith(transport, [...(await loginSettings(folder)), ...more]);
}

/** See `accountSettings`. The settings cannot show whether git has a login, because a helper may have none for this server. */
function loginSettings(folder: Folder): Promise<Entries> {
  return accountSettings(folder, async (url) => {
    const git = gitWithUserLogins(folder.location, await withoutFolder(folder, []));
    const options = { input: `url=${url.replace(/\s/g, "")}\n\n`, signal: AbortSignal.timeout(LIST_MS) };
    return (await git.run(["credential", "fill"], options).catch(() => null))?.exitCode === 0;
  });
}

function onlyWith(settings: readonly Setting[], more: Entries): Record<string, string> {
  const entries = settings.map(({ key, value }) => [key, value]);
  return { GIT_CONFIG_GLOBAL: "/dev/null", GIT_CONFIG_NOSYSTEM: "1", ...configVariables([...entries, ...NO_HOOKS, ...more]) };
}
