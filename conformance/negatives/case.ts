import type { Json } from "../trace/format.ts";
import { objectMembers } from "../trace/match.ts";

/** Interface that a request is sent to. */
export type Surface = "ws" | "acp" | "gateway-rest" | "stream" | "concordance-rest";

/** Constraint that a request violates, or `at-limit` for a value that is just valid. */
export type Kind =
  | "missing"
  | "wrong-type"
  | "null"
  | "not-integer"
  | "too-small"
  | "too-large"
  | "too-short"
  | "too-long"
  | "too-many-bytes"
  | "too-large-as-json"
  | "wrong-form"
  | "not-in-enum"
  | "too-few-items"
  | "too-many-items"
  | "not-together"
  | "at-limit";

/** An HTTP request, ready to be sent. */
export interface HttpRequest {
  method: string;
  /** Encoded path and query. */
  path: string;
  headers: Record<string, string>;
  body?: unknown;
}

/** A message for `/ws`, a JSON-RPC call, or an HTTP request. */
export type Sent = { message: Record<string, unknown> } | { method: string; params: unknown } | HttpRequest;

export type Expected =
  | {
      verdict: "refused";
      code: string;
      /** HTTP status or JSON-RPC error number; null on `/ws`, which has neither. */
      number: number | null;
      /** `details` must name one of these paths. Empty if the error does not concern a field. */
      paths: string[];
    }
  /** Any outcome except an error with one of these codes. */
  | { verdict: "accepted"; notWith: string[] };

/** A request in which one field violates one constraint, or is just valid. */
export interface Case {
  id: string;
  surface: Surface;
  /** Message type, method name, or HTTP method and path. */
  target: string;
  /** Path of the field in the schema. Items of arrays are `-`, and options of unions are in parentheses. */
  field: string;
  kind: Kind;
  sent: Sent;
  /** Session id in the request, to be replaced by that of an existing session. */
  session: string | null;
  expected: Expected;
}

/** Result of a case. */
export interface CaseResult {
  caseId: string;
  verdict: "passed" | "failed";
  expected: string;
  received: string;
}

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
