import type { SkippedPath } from "../../../generated/gateway/types.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { safeMessage } from "../../core/security/error-message.ts";
import { changedPaths, SUBMODULE } from "../../sessions/changes/tree-diff.ts";
import type { Checkpoint } from "../../sessions/git/checkpoint.ts";
import { Git } from "../../sessions/git/git.ts";
import { existingMirror, mirroredRef } from "../../sessions/git/session-base.ts";
import { mirrorTips } from "../../sessions/git/store-queries.ts";
import { abbreviatedPaths, configEntries, withTemporaryRepository } from "../git-commands.ts";
import type { Remotes } from "../remotes/remotes.ts";
import type { OutgoingWork } from "./outgoing-work.ts";
import { projectLocation, SubmoduleServers, type SubmoduleServersOptions, submoduleUrl, wasSeenAt } from "./submodule-servers.ts";

export interface SubmoduleOptions extends SubmoduleServersOptions {
  readonly remotes: Pick<Remotes, "ofSession">;
}

interface Submodule {
  readonly path: string;
  readonly commit: string;
  /** Undefined if `.gitmodules` has none. */
  readonly url: string | undefined;
}

const ADVICE = "Make that change in a session of the submodule's repository, or ask the agent to undo it";
/** Maximum depth of submodules within submodules that are examined. */
const MAX_DEPTH = 5;

/** Rejects work whose checkpoint lacks edits in submodules, because only a part of it would arrive. Pure. @throws GatewayError */
export function expectNoSubmoduleEdits(skipped: readonly SkippedPath[]): void {
  const paths = skipped.filter(({ reason }) => reason === "submodule").map(({ path }) => path);
  if (paths.length > 0) throw rejection(`Uncommitted changes in a submodule cannot be delivered: ${abbreviatedPaths(paths)}. ${ADVICE}.`);
}

/**
 * Rejects a commit that would return a submodule to an earlier commit of the branch, unless that change is staged. A merge leaves the
 * checkout of a submodule as it is, so such a commit would undo the change of somebody else.
 *
 * @param paths the selected files; undefined for all
 * @throws GatewayError; GitError
 */
export async function expectUpdatedSubmodules(git: Git, { head, index, tree }: Checkpoint, paths?: readonly string[]): Promise<void> {
  if (head === null) return;
  for (const { path, before, after } of await changedPaths(git, index, tree)) {
    if (before?.mode !== SUBMODULE || after?.mode !== SUBMODULE || paths?.includes(path) === false) continue;
    const log = ["--literal-pathspecs", "log", "-1", "--format=%H", "--ignore-submodules=none", `--find-object=${after.id}`];
    if ((await git.text([...log, head, "--", path])) === "") continue;
    const advice = "Ask the agent to run git submodule update, or to stage the submodule if it is meant to go back";
    throw rejection(`The submodule ${path} is checked out at an earlier commit than the branch has. ${advice}.`);
  }
}

/** Rejects work that refers to a commit which the server of its submodule lacks, because nobody could clone it. @throws GatewayError */
export async function expectPublishedSubmodules(options: SubmoduleOptions, work: OutgoingWork): Promise<void> {
  const { tenantId, session, git, tip, files, deleted, signal } = work;
  const moved = files.filter(({ mode }) => mode === SUBMODULE);
  const hasNewUrls = [...files.map(({ path }) => path), ...deleted].includes(".gitmodules");
  if (moved.length === 0 && !hasNewUrls) return;
  const remote = await options.remotes.ofSession(tenantId, session.record);
  // Without a repository, the work has no destination.
  if (remote === null) return;
  const location = await projectLocation(remote, work);
  const [ofBase, ofTip] = [await submodulesOfBase(options, work, location), await submodulesOf(git, tip, location, signal)];
  const submodules = hasNewUrls ? ofTip.filter(({ path, url }) => ofBase.some((old) => old.path === path && old.url !== url)) : [];
  for (const { path, id: commit, revision } of moved) {
    // A later commit may have added or corrected the URL.
    const named = ofTip.some((each) => each.path === path) ? ofTip : await submodulesOf(git, revision, location, signal);
    submodules.push({ path, commit, url: named.find((each) => each.path === path)?.url });
  }
  const servers = new SubmoduleServers(options, work, remote, [location, ...ofBase.flatMap(({ url }) => url ?? [])]);
  const seen = new Set(ofBase.map(({ commit, url }) => `${commit} ${url}`));

  async function verify({ path, commit, url }: Submodule, depth: number): Promise<void> {
    if (seen.has(`${commit} ${url}`) || depth > MAX_DEPTH) return;
    seen.add(`${commit} ${url}`);
    const isPast = depth === 0 && !ofTip.some((each) => each.path === path && each.commit === commit);
    const subject = isPast ? `An earlier commit has the submodule ${path} at` : `The submodule ${path} is at`;
    const reject = (reason: string, advice: string) =>
      rejection(`${subject} the commit ${commit.slice(0, 10)}, ${reason}. ${isPast ? "Ask the agent to rewrite that commit" : advice}.`);
    if (url === undefined) {
      if (depth > 0) return;
      throw reject("but has no URL in .gitmodules", "Ask the agent to add its files instead, to ignore it, or to give it a URL");
    }
    const askServer = async (fetched: Git, folder: string) => {
      const answer = await servers.fetch(url, commit, folder);
      if (answer === "missing") throw reject("which its server lacks", ADVICE);
      return answer === "fetched" ? submodulesOf(fetched, commit, url, signal) : null;
    };
    const askCheckout = async (checkout: Git) => {
      const wasSeen = await wasSeenAt(checkout, url, commit, signal);
      if (wasSeen) return submodulesOf(checkout, commit, url, signal);
      // A published commit may name submodules that the session has never checked out.
      if (wasSeen === null && depth > 0) return [];
      throw reject("which the gateway cannot find at its server", "Ask the agent to push it, to fetch its branch, or to undo the change");
    };
    const nested = (await withTemporaryRepository(askServer)) ?? (await servers.inSession(path, askCheckout));
    for (const inner of nested) await verify({ ...inner, path: `${path}/${inner.path}` }, depth + 1);
  }
  for (const submodule of submodules) await verify(submodule, 0);
}

/** Returns the submodules of the branch that the session began from, or else of the mirror's HEAD. */
async function submodulesOfBase({ layout }: SubmoduleOptions, { tenantId, session, signal }: OutgoingWork, location: string) {
  const [{ source }, mirror] = [session.record, await existingMirror(layout, tenantId, session.record)];
  if (source === null || mirror === null) return [];
  const base = (await mirrorTips(mirror, [mirroredRef(source.remote, `refs/heads/${source.ref}`), "HEAD"])).find((tip) => tip !== null);
  return base === undefined ? [] : submodulesOf(Git.outside(mirror, { GIT_DIR: mirror }), base, location, signal);
}

/** Returns the submodules of a commit or tree. @param location URL of its repository */
async function submodulesOf(git: Git, revision: string, location: string, signal: AbortSignal): Promise<Submodule[]> {
  const options = ["--no-includes", "--blob", `${revision}:.gitmodules`, "--get-regexp", String.raw`^submodule\..*\.(path|url)$`];
  const settings = new Map(await configEntries(git, options, signal));
  return (await git.records(["ls-tree", "-r", "-d", "-z", revision], { signal })).flatMap((entry) => {
    const [, mode, commit = "", path = ""] = /^(\d+) \w+ (\w+)\t(.*)$/s.exec(entry) ?? [];
    if (mode !== SUBMODULE) return [];
    const [key = ""] = [...settings].find(([name, value]) => name.endsWith(".path") && value === path) ?? [];
    const url = settings.get(key.replace(/path$/, "url"));
    return { path, commit, url: url ? submoduleUrl(location, url) : undefined };
  });
}

function rejection(message: string): GatewayError {
  return new GatewayError("INVALID_STATE", safeMessage(message));
}
