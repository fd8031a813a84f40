import { GatewayError } from "../../../core/request/gateway-error.ts";
import { expectSuccess, type Git } from "../../../sessions/git/git.ts";
import { decodePath, splitBytes } from "../../../sessions/git/git-text.ts";

/** Merges two commits without working files. The tree has markers in the files that conflict. @throws GatewayError INVALID_STATE */
export async function mergeTree(git: Git, ours: string, theirs: string): Promise<{ tree: string; isClean: boolean; conflicts: string[] }> {
  const options = ["--write-tree", "-z", "--name-only", "--no-messages", "--allow-unrelated-histories"];
  const result = await git.run(["merge-tree", ...options, ours, theirs]);
  if (result.lines.some((line) => /^usage: |unknown rev --write-tree/.test(line))) {
    throw new GatewayError("INVALID_STATE", "Merging requires git 2.38 or newer. Update it, or deliver the work as a branch.");
  }
  const [tree = "", ...conflicts] = splitBytes(result.output, "\0").map(decodePath);
  if (result.exitCode !== 1 || tree === "") expectSuccess(result);
  return { tree, isClean: result.exitCode === 0, conflicts };
}
