import { isAscii, isUtf8 } from "node:buffer";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { MESSAGES, type MessageRow, type MessageType } from "../../../generated/gateway/messages.ts";
import { SCALARS } from "../../../generated/gateway/scalars.ts";
import { codePoints, explain } from "../../../generated/runtime/validation.ts";
import { parseExact, validateExact } from "../../../packages/json/exact-json.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { exceededBound, outerFields, parsedJson } from "../../core/util/json.ts";
import { type Fields, fieldsOf, isRecord } from "../../core/util/objects.ts";
import { parseInSlices, SMALL_JSON } from "../../core/util/sliced-json.ts";
import { decodeInSlices, pauseIfLarge } from "../../core/util/time-slice.ts";

/** A message that matches its schema. */
export interface DecodedMessage {
  row: MessageRow;
  /** Validated, with defaults filled in. */
  message: { readonly type: MessageType; readonly ref?: string; sessionId?: string } & Readonly<Record<string, unknown>>;
}

/** An invalid frame, with the valid fields that the error echoes so that the client can match it to its message. */
export interface Undecodable {
  rejection: GatewayError;
  ref?: string;
  messageType?: string;
  sessionId?: string;
}

const BYTE_ORDER_MARK = /^\ufeff/;
const ESCAPED_SURROGATE = /\\ud[89a-f]/i;
const SESSION_ID = new RegExp(SCALARS.SessionId.pattern);
/** Maximum number of characters of an unknown `type` that are echoed. */
const ECHOED_TYPE_LENGTH = 64;
/** Size up to which a rejected frame is parsed as a whole. */
const SALVAGED_BYTES = 128 * 1024;

/**
 * Decodes a frame: checks UTF-8, JSON, nesting depth, message type and fields. Pure.
 *
 * @param isBinary whether it is a binary frame; those are rejected
 */
export function decode(frame: Buffer, isBinary: boolean): DecodedMessage | Undecodable {
  if (isBinary) return { rejection: new GatewayError("INVALID_MESSAGE", "Binary frames are not supported. Send messages as text frames.") };
  return toMessage(frame, parseJson(frame));
}

/** Does the same as `decode` for a large text frame, and lets other work run. */
export async function decodeLarge(frame: Buffer): Promise<DecodedMessage | Undecodable> {
  const decoded = toMessage(frame, await parseJsonInSlices(frame));
  await pauseIfLarge(frame);
  return decoded;
}

function toMessage(frame: Buffer, value: unknown): DecodedMessage | Undecodable {
  if (value instanceof GatewayError) return { rejection: value, ...echo(salvage(frame)) };
  if (!isRecord(value)) return { rejection: new GatewayError("INVALID_MESSAGE", "A message must be a JSON object.") };
  return check(value);
}

/** Parses JSON as `parseExact` does. Returns the error instead of throwing it. */
export function parseJson(bytes: Buffer, maxValues: number = LIMITS.jsonValues): unknown {
  const text = decodeUtf8(bytes);
  if (text instanceof GatewayError) return text;
  const exceeded = exceededBound(text, maxValues, LIMITS.jsonDepth);
  const value = exceeded === null ? parsedJson(text, parseExact) : undefined;
  return value === undefined ? invalidJson(exceeded ?? "syntax", maxValues) : checkUnicode(text, value);
}

/** Does the same as `parseJson`, and lets other work run if the JSON is large. */
export async function parseJsonInSlices(bytes: Buffer, maxValues: number = LIMITS.jsonValues): Promise<unknown> {
  if (bytes.length <= SMALL_JSON) return parseJson(bytes, maxValues);
  const text = isUtf8(bytes) ? await decodeInSlices(bytes) : invalidUtf8();
  if (text instanceof GatewayError) return text;
  const result = await parseInSlices(text, { values: maxValues, depth: LIMITS.jsonDepth, parse: parseExact });
  return "problem" in result ? invalidJson(result.problem, maxValues) : checkUnicode(text, result.value);
}

function decodeUtf8(bytes: Buffer): string | GatewayError {
  // A byte order mark stays in place: JSON.parse rejects it, as RFC 8259 section 8.1 forbids it.
  return isUtf8(bytes) ? bytes.toString(isAscii(bytes) ? "latin1" : "utf8") : invalidUtf8();
}

function invalidUtf8(): GatewayError {
  return new GatewayError("INVALID_JSON", "The text is not valid UTF-8.");
}

function invalidJson(problem: "values" | "depth" | "syntax", maxValues: number): GatewayError {
  const messages = {
    values: `Arrays and objects exceed the maximum of ${maxValues} values. Upload large data as a file.`,
    depth: `Arrays and objects exceed the maximum nesting depth of ${LIMITS.jsonDepth} levels.`,
    syntax: "The text is not valid JSON.",
  };
  return new GatewayError("INVALID_JSON", messages[problem]);
}

function checkUnicode(text: string, value: unknown): unknown {
  // Only an escape can bring half a surrogate pair into a text that came as UTF-8.
  if (ESCAPED_SURROGATE.test(text) && !isWellFormed(value)) {
    return new GatewayError("INVALID_JSON", "A string holds half of a surrogate pair, which UTF-8 cannot express.");
  }
  return value;
}

function check(value: Record<string, unknown>): DecodedMessage | Undecodable {
  const { type } = value;
  const row = typeof type === "string" && Object.hasOwn(MESSAGES, type) ? MESSAGES[type as MessageType] : undefined;
  if (row === undefined) {
    const rejection = new GatewayError("INVALID_MESSAGE", "The message type is unknown.", {
      details: [{ path: "/type", message: type === undefined ? "is required" : "is not the type of a client message" }],
    });
    return { rejection, ...echo(value) };
  }
  if (!validateExact(row.validate, value)) {
    const rejection = new GatewayError("INVALID_MESSAGE", "The message does not match its schema.", {
      details: explain(row.validate.errors),
    });
    return { rejection, ...echo(value) };
  }
  return { row, message: value as DecodedMessage["message"] };
}

/** Returns what can be read of an object that `parseJson` has rejected because of a limit or invalid Unicode. Unchecked. */
export function salvage(frame: Buffer): Fields {
  const text = frame.length > SALVAGED_BYTES ? outerFields(frame) : frame.toString();
  return fieldsOf(parsedJson(text.replace(BYTE_ORDER_MARK, "")));
}

/** Returns the fields of an invalid message that are valid by themselves, to echo them in the error. */
function echo(value: Record<string, unknown>): Pick<Undecodable, "ref" | "messageType" | "sessionId"> {
  const { ref, type, sessionId } = value;
  return {
    ...(typeof ref === "string" && isLegible(ref) && ref.length > 0 && codePoints(ref) <= SCALARS.Ref.maxLength ? { ref } : {}),
    ...(typeof type === "string" && isLegible(type) && type.length <= ECHOED_TYPE_LENGTH ? { messageType: type } : {}),
    ...(typeof sessionId === "string" && SESSION_ID.test(sessionId) ? { sessionId } : {}),
  };
}

/** Whether a text was valid UTF-8: invalid bytes were decoded as replacement characters. */
export function isLegible(text: string): boolean {
  return text.isWellFormed() && !text.includes("\ufffd");
}

/** Whether every string within a value is well-formed Unicode. The value is not nested deeper than the limit. */
function isWellFormed(value: unknown): boolean {
  if (typeof value === "string") return value.isWellFormed();
  if (typeof value !== "object" || value === null) return true;
  if (Array.isArray(value)) return value.every(isWellFormed);
  return Object.keys(value).every((name) => name.isWellFormed() && isWellFormed((value as Record<string, unknown>)[name]));
}
