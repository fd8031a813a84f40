import type { Finding, Review, ReviewEstimate } from "#sdk";
import { describeFinding, describeFindingRuns, describeReview, isReviewRunning, needsFix, PROOF_CAVEAT } from "#sdk/view/review-text";
import { estimateText, rightsText } from "../../../shared/review-terms.ts";
import { type Result, styleOf } from "../../output.ts";
import { shortId } from "../../session-reference.ts";
import { harmless, oneLine, TONE_STYLES } from "../../style.ts";

const LINE_LENGTH = 1100;

/** Formats the terms of a review. Pure. */
export function formatEstimate(estimate: ReviewEstimate, permissions: "ask" | "allow" | "reject" = estimate.permissions): string {
  const { agentType, isSandboxed, testCommand } = estimate;
  const tests =
    testCommand === undefined
      ? "Without a test command, findings stay unchecked. Add one with: diminuendo repositories update REPOSITORY --test COMMAND"
      : `Findings are tested with: ${oneLine(testCommand, LINE_LENGTH)}`;
  return [estimateText(agentType, estimate), rightsText(permissions, isSandboxed), tests].join("\n");
}

/** Returns a review as the result of a command. @param isChosen whether further commands have to name it */
export function reviewResult(review: Review, isChosen: boolean): Result {
  const { id, sessionId, agentType, message, findings, isOutdated } = review;
  const title = `Review ${shortId(id)} by ${agentType}: ${describeReview(review)}${message === undefined ? "" : `\n${indented(message)}`}`;
  const target = `${shortId(sessionId)}${isChosen ? ` --review ${shortId(id)}` : ""}`;
  const first = findings.find(needsFix);
  const advice = [
    isOutdated && "The files have changed since these results.",
    first && `${PROOF_CAVEAT}\nRead a test and its output with: diminuendo reviews show ${target} ${first.number}`,
    first && !isReviewRunning(review) && `Send the reproduced findings to the author with: diminuendo reviews send ${target}`,
  ].filter(Boolean);
  return {
    json: review,
    text: [title, ...findings.map(formatFinding)].join("\n\n"),
    ...(advice.length > 0 && { footer: `\n${advice.join("\n")}` }),
  };
}

/** Returns a finding with its test and the outputs as the result of a command. */
export function findingResult(finding: Finding): Result {
  const { test, proof } = finding;
  const evidence = test && [
    `Test ${oneLine(test.path, LINE_LENGTH)}\n${indented(test.source)}`,
    ...describeFindingRuns(test).map(({ title, message, output }) => `${title}\n${indented(message, output)}`),
  ];
  return {
    json: finding,
    text: [formatFinding(finding), ...(evidence ?? [])].join("\n\n"),
    ...(proof === "reproduced" && { footer: `\n${PROOF_CAVEAT}` }),
  };
}

function formatFinding(finding: Finding): string {
  const { number, claim, message = finding.test?.onFix?.message } = finding;
  const { label, place, facts } = describeFinding(finding);
  const title = `${number}. ${styleOf(process.stdout)(TONE_STYLES[label.tone], label.text)}  ${oneLine(place, LINE_LENGTH)}  (${facts.join(", ")})`;
  return `${title}\n${indented(claim, message && `Not checked: ${message}`)}`;
}

/** Indents a model's texts, so that none of their lines can pass for a label of the gateway. */
function indented(...texts: (string | undefined)[]): string {
  return harmless(texts.filter(Boolean).join("\n"))
    .trimEnd()
    .replace(/^(?=.)/gm, "   ");
}
