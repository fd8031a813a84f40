import type { Comparison } from "#sdk";
import { EXIT, type ExitCode } from "../../exit-codes.ts";
import type { Clients } from "../../gateway/clients.ts";
import { follow } from "../../gateway/follow.ts";
import { type Result, styleOf } from "../../output.ts";
import { shortId } from "../../session-reference.ts";
import { attemptLabel } from "./references.ts";
import { adviceFor, formatComparison, formatProgress } from "./report.ts";

/** Returns a comparison as the result of a command. */
export function comparisonResult(comparison: Comparison): Result {
  const advice = adviceFor(comparison);
  return {
    json: comparison,
    text: formatComparison(comparison, styleOf(process.stdout)),
    ...(advice.length > 0 && { footer: `\n${advice.join("\n")}` }),
  };
}

/** Shows the progress of a comparison on standard error until it has ended, and returns its result. */
export async function followComparison(rest: Clients["rest"], first: Comparison): Promise<Result> {
  const comparison = await follow<Comparison>((options) => rest.comparisons.wait({ comparisonId: first.id }, options), {
    progressOf: formatProgress,
    notesOf,
  });
  return { ...comparisonResult(comparison), exitCode: exitCodeOf(comparison) };
}

function notesOf({ id, attempts }: Comparison): string[] {
  return [
    `The comparison continues after Ctrl-C. Stop it with: diminuendo compare stop ${shortId(id)}`,
    ...attempts.flatMap((attempt, index) =>
      attempt.state === "waiting"
        ? `${attemptLabel(attempt, index)} needs an answer: diminuendo chat --session ${shortId(attempt.sessionId)}`
        : [],
    ),
  ];
}

function exitCodeOf({ state, attempts }: Comparison): ExitCode {
  if (state === "stopped") return EXIT.unfinished;
  return attempts.some((attempt) => attempt.state === "completed") ? EXIT.done : EXIT.failed;
}
