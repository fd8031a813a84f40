import type { Folder } from "../../folders/consent.ts";
import { type FolderServer, folderServers, projectUrl, type ServerUser } from "../../folders/folder-servers.ts";
import { addressOf } from "../../git-address.ts";
import { webAddress } from "./own-login.ts";

/** The repository that gets the pull requests of a fork. */
interface Upstream {
  /** It may contain credentials. */
  readonly url: string;
  readonly path: string;
  /** The folder's remote for it, if there is one. */
  readonly server: FolderServer | undefined;
}

/** Returns the repository for a session's pull requests; null if it is the one to which the session pushes. @throws GitError */
export async function upstreamOf(folder: Folder, pushUrl: string, session: ServerUser): Promise<Upstream | null> {
  const own = addressOf(pushUrl);
  if (own === null) return null;
  const hostOf = async (url: string) => URL.parse((await webAddress(folder, url)) ?? "")?.hostname;
  const hasOwnName = ({ url }: FolderServer) => addressOf(url)?.host === own.host;
  const all = await folderServers(folder, session);
  // Different names may be aliases of one host.
  const ownHost = all.every(hasOwnName) ? undefined : await hostOf(pushUrl);
  const servers: FolderServer[] = [];
  for (const server of all) if (hasOwnName(server) || (await hostOf(server.fetchUrl)) === ownHost) servers.push(server);
  const url = projectUrl(servers, pushUrl, session);
  const { path } = addressOf(url) ?? own;
  return path.toLowerCase() === own.path.toLowerCase() ? null : { url, path, server: servers.find(({ fetchUrl }) => fetchUrl === url) };
}

/**
 * Returns the web address at which the user's login may be used for a remote; null without their agreement. An agreement for a fork
 * covers the project that gets its pull requests, always at the server that the user has confirmed.
 *
 * @param address see `webAddress`
 * @throws GitError
 */
export async function agreedLocation(folder: Folder, address: string): Promise<string | null> {
  if (!folder.ownLogin) return null;
  const { remote, location } = folder.ownLogin;
  if (remote === address) return location;
  const [fork] = await folderServers(folder);
  if (fork === undefined || (await webAddress(folder, fork.pushUrl)) !== remote) return null;
  const project = await upstreamOf(folder, fork.pushUrl, {});
  if (project === null || (await webAddress(folder, project.url)) !== address) return null;
  return location.slice(0, -new URL(remote).pathname.length) + new URL(address).pathname;
}
