import { setTimeout as sleep } from "node:timers/promises";
import type { Comparison } from "#sdk";
import { EXIT, type ExitCode } from "../../exit-codes.ts";
import type { Clients } from "../../gateway/clients.ts";
import { showProgress } from "../../local-file.ts";
import { type Result, styleOf } from "../../output.ts";
import { shortId } from "../../session-reference.ts";
import { attemptLabel } from "./references.ts";
import { adviceFor, formatComparison, formatProgress } from "./report.ts";

const POLL_MS = 500;
/** Time without a connection after which the command gives up, in ms. */
const RECONNECT_TIMEOUT_MS = 60_000;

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
export async function followComparison(clients: Pick<Clients, "rest" | "gateway">, first: Comparison): Promise<Result> {
  let comparison = first;
  let shown: string[] = [];
  try {
    while (comparison.state === "running" || comparison.state === "testing") {
      const notes = notesOf(comparison);
      showProgress("");
      for (const note of notes) if (!shown.includes(note)) process.stderr.write(`${note}\n`);
      shown = notes;
      showProgress(formatProgress(comparison));
      comparison = await poll(clients, comparison.id);
    }
  } finally {
    showProgress("");
  }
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

/** Reads a comparison after a pause. Waits for a gateway that restarts. */
async function poll({ rest, gateway }: Pick<Clients, "rest" | "gateway">, comparisonId: string): Promise<Comparison> {
  const deadline = Date.now() + RECONNECT_TIMEOUT_MS;
  for (;;) {
    await sleep(POLL_MS);
    try {
      return (await rest.comparisons.read({ comparisonId })).body;
    } catch (error) {
      const { failureOf } = await import("../../failure.ts");
      if (failureOf(error, gateway).exitCode !== EXIT.unreachable || Date.now() > deadline) throw error;
      showProgress("Reconnecting…");
    }
  }
}

function exitCodeOf({ state, attempts }: Comparison): ExitCode {
  if (state === "stopped") return EXIT.unfinished;
  return attempts.some((attempt) => attempt.state === "completed") ? EXIT.done : EXIT.failed;
}
