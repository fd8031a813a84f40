import { ConcordanceError, ConnectionError, OutcomeUnknownError } from "#concordance-client";
import { EXIT } from "./command.ts";
import { UsageError } from "./command-line.ts";

/** Message and exit code of a failed command. */
export interface Failure {
  /** One line. */
  readonly message: string;
  readonly exitCode: number;
}

/** Converts an error to a message and an exit code. */
export function failureOf(error: unknown): Failure {
  const message = error instanceof Error ? error.message.replaceAll(/\s*\n\s*/g, " ") : String(error);
  if (error instanceof UsageError) return { message, exitCode: EXIT.USAGE };
  if (error instanceof ConnectionError) {
    const remedy = message.includes("trusted authority") ? " Name the authority with --tls-ca or CONCORDANCE_TLS_CA." : "";
    return { message: message + remedy, exitCode: EXIT.UNREACHABLE };
  }
  if (error instanceof OutcomeUnknownError) return { message: `OUTCOME UNKNOWN: ${message}`, exitCode: EXIT.UNKNOWN };
  if (error instanceof ConcordanceError) {
    const exitCode = error.code === "CAS_CONFLICT" || error.code === "NOT_FOUND" ? EXIT.MISMATCH : EXIT.REJECTED;
    return { message: `${error.code}: ${message}${detailsOf(error)}`, exitCode };
  }
  return { message, exitCode: EXIT.REJECTED };
}

function detailsOf({ code, data }: ConcordanceError): string {
  if (code === "METHOD_NOT_FOUND") return " Upgrade the node.";
  const details = (data.details ?? []).map(({ path, message }) => `${path.slice(1)} ${message}`.trim());
  return details.length === 0 ? "" : ` (${details.join("; ")})`;
}
