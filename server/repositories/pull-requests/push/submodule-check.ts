import { SUBMODULE } from "../../../sessions/changes/tree-diff.ts";
import { GitError } from "../../../sessions/git/git.ts";
import { resolveRevisions } from "../../../sessions/git/store-queries.ts";
import { urlAtServer } from "../../git-address.ts";
import { configEntries, withEmptyRepository } from "../../git-commands.ts";
import type { LfsPush } from "./lfs-push.ts";
import type { PushRemote } from "./remote-branches.ts";

type Push = Pick<LfsPush, "store" | "commit" | "branches" | "scratch" | "signal">;

interface Submodule {
  readonly path: string;
  readonly commit: string;
  readonly url: string;
}

/**
 * Rejects a push that moves a submodule to a commit which its repository lacks, because nobody could check it out. It asks only the
 * server of the push, and only a definite answer counts.
 *
 * @throws GitError
 */
export async function checkSubmodules(remote: PushRemote, push: Push): Promise<void> {
  const { scratch, signal } = push;
  for (const { path, commit, url } of await movedSubmodules(remote.url, push)) {
    const fetch = ["--git-dir=.", "fetch", "--quiet", "--depth=1", "--filter=tree:0", "--no-tags", "--", url, commit];
    const { lines } = await withEmptyRepository(scratch, () => remote.gitIn(scratch).run(fetch, { signal }));
    if (lines.some((line) => line.includes(`not our ref ${commit}`))) {
      throw new GitError(
        `The submodule ${path} is at the commit ${commit.slice(0, 10)}, which its server lacks. ` +
          "Make that change in a session of the submodule's repository, or ask the agent to undo it.",
      );
    }
  }
}

/** Returns the submodules at the server of a repository that the new commits change. */
async function movedSubmodules(location: string, { store: { git }, commit, branches, signal }: Push): Promise<Submodule[]> {
  const options = ["--no-includes", "--blob", `${commit}:.gitmodules`, "--get-regexp", String.raw`^submodule\..*\.(path|url)$`];
  const settings = new Map(await configEntries(git, options, signal));
  if (settings.size === 0) return [];
  const urls = new Map(
    [...settings].flatMap(([key, path]) => (key.endsWith(".path") ? [[path, settings.get(key.replace(/path$/, "url"))] as const] : [])),
  );
  const tips = await resolveRevisions(git, [...branches.values()], signal);
  const input = [commit, ...tips.flatMap((tip) => (tip ? [`^${tip}`] : [])), ""].join("\n");
  const moved: Submodule[] = [];
  for (const entry of await git.records(["ls-tree", "-r", "-d", "-z", commit], { signal })) {
    const [, mode, id = "", path = ""] = /^(\d+) \w+ (\w+)\t(.*)$/s.exec(entry) ?? [];
    const url = mode === SUBMODULE ? urlAtServer(location, urls.get(path) ?? "") : null;
    if (url === null) continue;
    const changing = await git.text(["--literal-pathspecs", "rev-list", "-1", "--stdin", "--", path], { input, signal });
    if (changing !== "") moved.push({ path, commit: id, url });
  }
  return moved;
}
