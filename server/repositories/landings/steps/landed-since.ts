/* Finds out whether a landing of a restored backup has landed since the backup. Only the base shows that. */
import { commitSubject } from "../../../sessions/git/store-queries.ts";
import type { Tip } from "../../branch/branch-tips.ts";
import type { LandingEvent } from "../landing-events.ts";
import { hasReached } from "./earlier-work.ts";
import { Hold, type Step } from "./step.ts";

/** Returns null unless the base has the work. @throws Hold as `expectNoNamesake` */
export async function landedSinceBackup(step: Step, base: Tip): Promise<LandingEvent | null> {
  const { isRestored, work } = step.landing;
  if (isRestored && (await hasReached(step, work.head, base)))
    return { type: "merged", message: `Nothing was left to merge: ${base.name} has got this work since the backup.` };
  await expectNoNamesake(step, base);
  return null;
}

/** The backup lacks the commits of a later turn, so only their subject shows them. @throws Hold if the base has such a commit */
export async function expectNoNamesake({ landing, workspace }: Step, base: Tip): Promise<void> {
  if (!landing.isRestored) return;
  const log = await (await workspace.store()).git.text(["log", "--format=%H %s", base.commit, `^${landing.work.head}`, "--"]);
  const found = log.split("\n").find((line) => hasSubject(line, landing.options.commitMessage));
  if (found === undefined) return;
  const cause = `Commit ${found.slice(0, 10)} of ${base.name} has the same subject, so this work may have landed since the backup.`;
  throw new Hold("changed", `${cause} If it has, stop this landing. Otherwise approve it.`);
}

/** A draft keeps only the first sentence of a name, and may replace its "Fix" by a prefix. A server may add a number. Pure. */
export function hasSubject(line: string, commitMessage: string): boolean {
  const wordsOf = (text: string) =>
    ` ${
      text
        .toLowerCase()
        .match(/[\p{L}\p{N}]+/gu)
        ?.join(" ") ?? ""
    } `;
  const [sentence = ""] = commitSubject(commitMessage).split(/[.!?] | \S*…$/);
  return line !== "" && wordsOf(line).includes(wordsOf(sentence.replace(/^fix:? /i, "")));
}
