import type { UpstreamBranch } from "#sdk";
import { counted } from "./counted.ts";

/** Describes where a task with `preferUpstream` starts. Empty if the folder lacks nothing. Pure. */
export function upstreamText({ remote, branch, ahead, behind, message }: UpstreamBranch): string {
  const [name, commits] = [`${remote}/${branch}`, counted(behind, "commit")];
  const start =
    ahead === 0
      ? `The task starts from ${name}, which is ${commits} ahead of your folder.`
      : `The task starts from your ${branch}, which has its own commits and lacks ${commits} of ${name}.`;
  return [...(behind > 0 ? [start] : []), ...(message === undefined ? [] : [`${name} may have newer commits. ${message}`])].join(" ");
}
