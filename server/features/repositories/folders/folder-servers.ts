import { resolve } from "node:path";
import { startTimeout } from "../../../../packages/async/timeout.ts";
import { safeMessage } from "../../../core/security/error-message.ts";
import { configVariables, type Git, GitError, NO_HOOKS } from "../../../sessions/git/git.ts";
import { folderSettings, settingValue } from "./user-git.ts";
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

/** Keys that have a remote's URL, if its name can be part of a ref and of a URL. */
const URL_KEY = /^remote\.(\w+(?:[.-]\w+)*)\.url$/;
/** Keys that decide how git reaches a server. */
const TRANSPORT_KEY = /^(?:(?:credential|http|lfs|protocol|ssh|url)\.|core\.(?:sshcommand|gitproxy)$)/;
/** Time for a server to list its refs, in ms. It includes the time for the user to confirm the use of a key. */
const LIST_MS = 20_000;

/** Returns the remotes of a folder, first the one that takes new branches; none unless it is the user's own. @throws GitError */
export async function folderServers({ location, isOwn }: { location: string; isOwn?: boolean }): Promise<FolderServer[]> {
  if (!isOwn) return [];
  const settings = await folderSettings(location);
  const first = (wanted: string) => settings.find(({ key }) => key === wanted)?.value;
  const names = new Set(settings.flatMap(({ key, value }) => (value === "" ? [] : (URL_KEY.exec(key)?.[1] ?? []))));
  const preferred = [settingValue(settings, "remote.pushdefault") ?? "", "origin"].filter((name) => names.has(name));
  return [...new Set([...preferred, ...names])].map((name) => {
    const fetchUrl = first(`remote.${name}.url`) ?? "";
    const trackedBy = settings.flatMap(({ key, value }) => (value === name ? (/^branch\.(.+)\.remote$/.exec(key)?.[1] ?? []) : []));
    return { name, url: publicUrl(location, fetchUrl), fetchUrl, pushUrl: first(`remote.${name}.pushurl`) ?? fetchUrl, trackedBy };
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
  folder: string,
  name: string,
  url: string,
  options: readonly string[],
  stop?: AbortSignal,
): Promise<string> {
  const failure = (reason: string) => new GitError(safeMessage(`The remote ${name} cannot be reached: ${reason}`));
  const late = new AbortController();
  const cancel = startTimeout(LIST_MS, () => late.abort(failure(`It has not answered within ${LIST_MS / 1000} seconds.`)));
  const signal = AbortSignal.any([late.signal, ...(stop === undefined ? [] : [stop])]);
  const listing = gitWithUserLogins(folder).run(["ls-remote", ...options, "--", url], { signal });
  const { exitCode, output, lines } = await listing.finally(cancel);
  if (exitCode === 0) return output.toString();
  const reasons = lines.filter((line) => !/^(?:Please make sure|and the repository exists|fatal: Could not read from remote|@)/.test(line));
  // Git names the user of a URL, which can be a token, when it lacks the password.
  const shown = reasons.map((line) => line.replace(/^(?:fatal|error|remote): /, "").replace(/\?[^\s']+|(?<=https?:\/\/)[^\s/]*@/g, ""));
  throw failure(shown.join(" "));
}

/** Returns git that writes to a mirror, and reaches servers as git in the folder does. */
export async function mirrorGitWithLogins(folder: string, mirror: string, more: readonly (readonly string[])[] = []): Promise<Git> {
  return gitWithUserLogins(folder, { GIT_DIR: mirror, ...(await transportVariables(folder, more)) });
}

/** Returns the variables by which git in another repository reaches servers as it does in a folder, without the user's other settings. */
export async function transportVariables(folder: string, more: readonly (readonly string[])[] = []): Promise<Record<string, string>> {
  const transport = (await folderSettings(folder)).flatMap(({ key, value }) => (TRANSPORT_KEY.test(key) ? [[key, value]] : []));
  return { GIT_CONFIG_GLOBAL: "/dev/null", GIT_CONFIG_NOSYSTEM: "1", ...configVariables([...transport, ...NO_HOOKS, ...more]) };
}
