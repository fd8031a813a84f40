import type { Json } from "../trace/format.ts";
import type { Case, CaseResult } from "./case.ts";

/** Response of a server, independent of the surface. */
export interface Answer {
  /** Error code; null for a success. */
  code: string | null;
  /** HTTP status or JSON-RPC error number; null if there is neither. */
  number: number | null;
  /** Paths in the `details` of the error. */
  paths: string[];
  /** Any other problem: no response, a wrong reference, or an unusable connection. */
  problem?: string;
}

type JsonMembers = Readonly<Record<string, Json>>;

/** Returns the members of a JSON object; an empty object for any other value. */
export function objectMembers(value: Json | undefined): JsonMembers {
  return typeof value === "object" && value !== null && !Array.isArray(value) ? (value as JsonMembers) : {};
}

/** Converts an error of any surface, since `code` and `details` have the same names everywhere. */
export function errorAnswer(error: JsonMembers, number: number | null): Answer {
  const details = Array.isArray(error["details"]) ? error["details"] : [];
  const paths = details.map((detail) => String(objectMembers(detail as Json)["path"]));
  return { code: typeof error["code"] === "string" ? error["code"] : "(none)", number, paths };
}

/** Compares a response with the contract. */
export function judge({ id, expected }: Case, answer: Answer): CaseResult {
  const received = answer.problem ?? answerText(answer);
  if (expected.verdict === "accepted") {
    const isAccepted = answer.problem === undefined && (answer.code === null || !expected.notWith.includes(answer.code));
    return { caseId: id, verdict: isAccepted ? "passed" : "failed", expected: `not ${expected.notWith.join(" or ")}`, received };
  }
  const { code, number, paths } = expected;
  const isRejected =
    answer.code === code && answer.number === number && (paths.length === 0 || answer.paths.some((path) => paths.includes(path)));
  const wanted = `${code}${number === null ? "" : ` (${number})`} at ${paths.map((path) => `"${path}"`).join(" or ")}`;
  return { caseId: id, verdict: isRejected && answer.problem === undefined ? "passed" : "failed", expected: wanted, received };
}

function answerText({ code, number, paths }: Answer): string {
  if (code === null) return `no error${number === null ? "" : ` (${number})`}`;
  return `${code}${number === null ? "" : ` (${number})`} at ${paths.map((path) => `"${path}"`).join(", ") || "nothing"}`;
}
