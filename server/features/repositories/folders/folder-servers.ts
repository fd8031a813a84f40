import { resolve } from "node:path";
import { startTimeout } from "../../../../packages/async/timeout.ts";
import { safeMessage } from "../../../core/security/error-message.ts";
import { configVariables, type Git, GitError, NO_HOOKS } from "../../../sessions/git/git.ts";
import { type Folder, hasConsent } from "./consent.ts";
import { HOW_TO_ACCEPT, settingsOf } from "./folder-programs.ts";
import { folderSettings, type Setting, settingValue } from "./user-git.ts";
import { gitWithUserLogins } from "./user-logins.ts";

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
}

/** Settings as pairs of key and value. */
type Entries = readonly (readonly string[])[];

/** Keys that have a remote's URL, if its name can be part of a ref and of a URL. */
const URL_KEY = /^remote\.(\w+(?:[.-]\w+)*)\.url$/;
/** Keys that decide how git reaches a server. */
const TRANSPORT_KEY = /^(?:(?:credential|http|lfs|protocol|ssh|url)\.|core\.(?:sshcommand|gitproxy)$)/;
/** A git directory that does not exist. Its parent must, or a condition `gitdir:` in the settings makes git fail. */
const NO_REPOSITORY = "/.no-repository";
/** Time for a server to list its refs, in ms. It includes the time for the user to confirm the use of a key. */
const LIST_MS = 20_000;

/** Returns the remotes of a folder, first the one that takes new branches; none unless it is the user's own. @throws GitError */
export async function folderServers(folder: Folder): Promise<FolderServer[]> {
  if (!folder.isOwn) return [];
  const { usable: settings } = await settingsOf(folder);
  const first = (wanted: string) => settings.find(({ key }) => key === wanted)?.value;
  const names = new Set(settings.flatMap(({ key, value }) => (value === "" ? [] : (URL_KEY.exec(key)?.[1] ?? []))));
  const preferred = [settingValue(settings, "remote.pushdefault") ?? "", "origin"].filter((name) => names.has(name));
  return [...new Set([...preferred, ...names])].map((name) => {
    const fetchUrl = first(`remote.${name}.url`) ?? "";
    const trackedBy = settings.flatMap(({ key, value }) => (value === name ? (/^branch\.(.+)\.remote$/.exec(key)?.[1] ?? []) : []));
    return { name, url: publicUrl(folder.location, fetchUrl), fetchUrl, pushUrl: first(`remote.${name}.pushurl`) ?? fetchUrl, trackedBy };
  });
}

/** Returns a sentence about the remotes that `folderServers` leaves out, if there are any. @throws GitError */
export async function omittedServers(folder: string): Promise<string[]> {
  const keys = (await folderSettings(folder)).map(({ key }) => key).filter((key) => !URL_KEY.test(key));
  const names = new Set(keys.flatMap((key) => /^remote\.(.+)\.url$/.exec(key)?.[1] ?? []));
  if (names.size === 0) return [];
  return [`The clone lacks these remotes, whose names have other characters than A-Z, digits, _, - and dots: ${[...names].join(", ")}.`];
}

/** Returns the remote that has the pull requests: that of the original project if the user works on a fork. Pure. */
export function projectServer(servers: readonly FolderServer[]): FolderServer | undefined {
  return ["upstream", "origin"].flatMap((wanted) => servers.filter(({ name }) => name === wanted))[0] ?? servers[0];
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
  const reasons = lines.filter((line) => !/^(?:Please make sure|and the repository exists|fatal: Could not read from remote|@)/.test(line));
  // Git names the user of a URL, which can be a token, when it lacks the password.
  const shown = reasons.map((line) => line.replace(/^(?:fatal|error|remote): /, "").replace(/\?[^\s']+|(?<=https?:\/\/)[^\s/]*@/g, ""));
  const lacksSettings = !(await hasConsent(folder)) && (await settingsOf(folder)).withheld.some(({ key }) => reachesServers(key));
  throw failure([...(lacksSettings ? [`The folder's own git settings were not used. ${HOW_TO_ACCEPT}`] : []), ...shown].join(" "));
}

/** Whether a setting decides which server git reaches, or how. Pure. */
export function reachesServers(key: string): boolean {
  return TRANSPORT_KEY.test(key) || /^(remote|push)\./.test(key);
}

/** Returns git that reaches servers as git in a folder does. @param gitDir see `withoutFolder` */
export async function gitForServers(folder: Folder, gitDir?: string): Promise<Git> {
  return gitWithUserLogins(folder.location, await withoutFolder(folder, [], gitDir));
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
  return onlyWith(transport, more);
}

function onlyWith(settings: readonly Setting[], more: Entries): Record<string, string> {
  const entries = settings.map(({ key, value }) => [key, value]);
  return { GIT_CONFIG_GLOBAL: "/dev/null", GIT_CONFIG_NOSYSTEM: "1", ...configVariables([...entries, ...NO_HOOKS, ...more]) };
}
