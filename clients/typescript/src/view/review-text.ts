import type { Finding, FindingRun, FindingTest, Review, ReviewState } from "../generated/types.ts";
import type { ResultText } from "./comparison-text.ts";

/** The caveat that accompanies reproduced findings. */
export const PROOF_CAVEAT = "A failing test can still expect the wrong thing. Read it first.";

const STATES: Record<Exclude<ReviewState, "ready">, string> = {
  reviewing: "The reviewer is working",
  waiting: "The reviewer needs an answer",
  testing: "Testing the findings",
  fixing: "The author is working on the findings",
  confirming: "Running the reviewer's tests again",
  stopped: "Stopped",
  failed: "Failed",
};

const LABELS: Record<Exclude<Finding["proof"] | Finding["status"], "open" | "sent">, ResultText> = {
  pending: { text: "Not tested yet", tone: "neutral" },
  reproduced: { text: "Reproduced", tone: "bad" },
  not_reproduced: { text: "Not reproduced", tone: "neutral" },
  unchecked: { text: "Unchecked", tone: "warning" },
  dismissed: { text: "Dismissed", tone: "neutral" },
  fixed: { text: "Fixed", tone: "good" },
  still_failing: { text: "Still failing", tone: "bad" },
};

const ORIGINS = { passed: "regression", failed: "also fails on the base", incompatible: "new code", inconclusive: "" };
const OUTCOMES = { passed: "passes", failed: "fails", incompatible: "does not apply", inconclusive: "no result" };

/** Whether an agent or the gateway still works on a review. Pure. */
export function isReviewRunning({ state }: Pick<Review, "state">): boolean {
  return state !== "ready" && state !== "stopped" && state !== "failed";
}

/** Whether a finding is reproduced, and neither dismissed nor fixed. These are sent to the author by default. Pure. */
export function needsFix({ proof, status }: Finding): boolean {
  return proof === "reproduced" && status !== "dismissed" && status !== "fixed";
}

/** Describes the progress of a review, or counts its findings by their labels. Pure. */
export function describeReview({ state, findings }: Review): string {
  if (state !== "ready") return STATES[state];
  const labels = findings.map((finding) => describeFinding(finding).label.text.toLowerCase());
  return [...new Set(labels)].map((label) => `${labels.filter((each) => each === label).length} ${label}`).join(", ") || "No findings";
}

/** Returns the label of a finding, its place, and facts such as its severity and its result on the base. Pure. */
export function describeFinding({ proof, status, severity, path, line, test }: Finding): {
  label: ResultText;
  place: string;
  facts: string[];
} {
  const hasBrokenOthers = status === "fixed" && test?.onFix?.message !== undefined;
  return {
    label: hasBrokenOthers
      ? { text: "Fixed, but other tests fail", tone: "warning" }
      : LABELS[status === "open" || status === "sent" ? proof : status],
    place: line === undefined ? path : `${path}:${line}`,
    facts: [`${severity} severity`, ORIGINS[test?.onBase?.outcome ?? "inconclusive"], status === "sent" ? "sent" : ""].filter(Boolean),
  };
}

/** Returns the runs of a finding's test, each with a title that names the files and the outcome. Pure. */
export function describeFindingRuns({ onWork, onBase, onFix }: FindingTest): (FindingRun & { title: string })[] {
  return Object.entries({ "On the reviewed work": onWork, "On the base": onBase, "At the last retest": onFix }).flatMap(([files, run]) =>
    run === undefined ? [] : { ...run, title: `${files}: ${OUTCOMES[run.outcome]}` },
  );
}
