import { isAncestor, treeOf } from "../../../sessions/git/store-queries.ts";
import { passiveGit } from "../../git-commands.ts";
import type { Work } from "../stored-landing.ts";
import { editedByOthers, type Step } from "./step.ts";

const IDENTITY = { GIT_AUTHOR_NAME: "%an", GIT_AUTHOR_EMAIL: "%ae", GIT_COMMITTER_NAME: "%cn", GIT_COMMITTER_EMAIL: "%ce" };

/** The commits that have nothing unread. */
interface Ancestry {
  readonly cleared: string;
  /** A commit of the base that the work contains. */
  readonly base: string;
  /** Trees that further commits may have. */
  readonly known?: readonly string[];
  /** Message of the combined commit; by default that of the last one. */
  readonly message?: string;
}

/**
 * Combines the commits since the cleared one, if any of them has other files than the last. Only those files are checked and read, but
 * the base gets the whole history.
 */
export async function withoutHiddenCommits({ parts, key, session, workspace }: Step, work: Work, ancestry: Ancestry): Promise<Work> {
  const [{ git }, { cleared, base, message }] = [await workspace.store(), ancestry];
  const tree = await treeOf(git, work.head);
  const known = [tree, ...(ancestry.known ?? [])];
  const trees = (await git.text(["log", "--format=%T", work.head, `^${cleared}`, `^${base}`, "--"])).split("\n").filter(Boolean);
  if (trees.every((each) => known.includes(each)) && (await isAncestor(git, cleared, work.head))) return work;

  const format = [...Object.values(IDENTITY), "%B"].join("%x00");
  const fields = (await git.text(["log", "-1", `--format=${format}`, work.head, "--"])).split("\0");
  const environment = Object.fromEntries(Object.keys(IDENTITY).map((name, index) => [name, fields[index] ?? ""]));
  const parents = (await isAncestor(git, base, cleared)) ? [cleared] : (await isAncestor(git, cleared, base)) ? [base] : [cleared, base];
  const args = ["commit-tree", "--no-gpg-sign", ...parents.flatMap((parent) => ["-p", parent]), tree];
  await parts.sessions.git.sandboxes.use(key.tenantId, session.record, {}, async (place) => {
    const combined = await passiveGit(place).text(args, { input: message ?? fields.at(-1), environment });
    await passiveGit(place).bytes(["update-ref", "-m", "combine the repair", "HEAD", combined, work.head]);
  });
  // The output of git in the workspace is untrusted. A checkpoint brings the commit into the store.
  const { head } = (await workspace.read()).work;
  const described = await git.text(["log", "-1", "--format=%T %P", head, "--"]);
  if (described !== [tree, ...parents].join(" ")) throw editedByOthers();
  return workspace.seal(head);
}
