import { join } from "node:path";
import { expect } from "vitest";
import type { GatewayError } from "../../../core/request/gateway-error.ts";
import { DEFAULT_RULES } from "../../../sessions/git/merge-rules.ts";
import { fingerprint } from "../../clones/testing/test-clones.ts";
import { deliverApply } from "../deliver-apply.ts";
import { deliverMerge } from "../deliver-merge.ts";
import { withStaging } from "../staging.ts";
import { sh } from "./test-review.ts";

export const LINES = "1\n2\n3\n4\n5\n6\n7\n8\n9\n";
/** Prints a commit of the working files, which stands for a checkpoint. */
const SNAPSHOT = "export GIT_INDEX_FILE=.git/snapshot; git read-tree HEAD; git add -A; git commit-tree -p HEAD -m Files $(git write-tree)";

/** Delivers from a plain clone, without a gateway. @param uncommitted script that gives the clone its first changes */
export async function startWork(folder: string, uncommitted = "true") {
  const [workspace, scratch] = [join(folder, "../workspace"), join(folder, "../scratch")];
  const bases = [await sh(folder, `git clone -q . ../workspace; cd ../workspace; ${uncommitted}; ${SNAPSHOT}`)];
  const author = { name: "Ada", email: "ada@example.com" };
  const options = { folder, workspace, scratch, store: join(workspace, ".git"), author, mergeRules: async () => DEFAULT_RULES };
  const work = (script: string) => sh(workspace, script);
  /** Returns the commit that the folder has got. */
  const deliver = (how: "merge" | "apply") =>
    withStaging(options, async (staging) => {
      if (how === "merge") return (await deliverMerge(staging, "work", await work("git rev-parse HEAD"), null)).commit;
      const target = await work(SNAPSHOT);
      await deliverApply(staging, { bases, target });
      bases.unshift(target);
      return target;
    });
  /** Returns the files that a delivery is rejected for, after checking that it has changed nothing. */
  const rejected = async (how: "merge" | "apply") => {
    const before = await fingerprint(folder);
    const { code, data } = (await deliver(how).catch((error: unknown) => error)) as GatewayError;
    expect(await fingerprint(folder)).toEqual(before);
    return [code, ...(data.details ?? []).map(({ path, message }) => `${path} ${message}`)];
  };
  return { work, deliver, rejected, options };
}
