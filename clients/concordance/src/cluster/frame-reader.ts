import { codeOfRpc, ERROR_CODES } from "../generated/error-codes.ts";
import type { ErrorCode } from "../generated/types.ts";
import { ConcordanceError } from "./errors.ts";

/** A message from a node: the response to a call, or a notification. */
export type Incoming =
  | { readonly kind: "result"; readonly id: number; readonly result: object }
  | { readonly kind: "error"; readonly id: number; readonly error: ConcordanceError }
  | { readonly kind: "notification"; readonly method: string; readonly params: Readonly<Record<string, unknown>> }
  /** A message to ignore, for example an error without an ID. */
  | { readonly kind: "nothing" };

const NOTHING: Incoming = { kind: "nothing" };

/** Parses a frame. Returns null if it is not valid JSON-RPC. Pure. */
export function readFrame(text: string, parseJson: (text: string) => unknown = JSON.parse): Incoming | null {
  let frame: unknown;
  try {
    frame = parseJson(text);
  } catch {
    return null;
  }
  if (!isObject(frame)) return null;
  const { id, result, error, method, params } = frame;
  if (typeof id === "number") {
    if (isObject(result)) return { kind: "result", id, result };
    return isObject(error) ? { kind: "error", id, error: toConcordanceError(error) } : null;
  }
  if (typeof method === "string" && isObject(params)) return { kind: "notification", method, params };
  return isObject(error) ? NOTHING : null;
}

/** Converts a JSON-RPC error. If its data has no known code, the code follows from the JSON-RPC code. */
export function toConcordanceError({ code, message, data }: Readonly<Record<string, unknown>>): ConcordanceError {
  const { code: name, ...rest } = isObject(data) ? data : {};
  const known = isErrorCode(name) ? name : codeOfRpc(Number(code));
  return new ConcordanceError(known, typeof message === "string" ? message : known, rest);
}

/** Parses the error with which a node rejected an upgrade; null if the body is not from Concordance. */
export function parseErrorBody(body: string): ConcordanceError | null {
  try {
    const { error } = JSON.parse(body) as { error?: Record<string, unknown> };
    if (!isObject(error) || !isErrorCode(error["code"])) return null;
    return toConcordanceError({ message: error["message"], data: error });
  } catch {
    return null;
  }
}

function isErrorCode(name: unknown): name is ErrorCode {
  return typeof name === "string" && Object.hasOwn(ERROR_CODES, name);
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null;
}
