import { parsedJson } from "../../core/util/json.ts";
import { fieldsAt, isRecord } from "../../core/util/objects.ts";

/** Returns the message in an error, or in the parsed body of an error response; undefined if there is none. */
export function reasonIn(value: unknown): string | undefined {
  if (typeof value === "string") return value.trim() === "" ? undefined : value;
  if (value instanceof Error) return value.message;
  if (Array.isArray(value)) return reasonIn(value[0]);
  if (!isRecord(value)) return undefined;
  // The event `response.failed` of OpenAI's Responses API has its error in `response`.
  const failed = isRecord(value["response"]) ? value["response"] : value;
  return reasonIn(failed["error"] ?? value["error"]) ?? relayedReason(value) ?? reasonIn(value["message"] ?? value["detail"]);
}

/** Returns the message of the provider behind OpenRouter, whose own message says only that the provider has returned an error. */
export function relayedReason(error: unknown): string | undefined {
  const { raw } = fieldsAt(error, "metadata");
  if (typeof raw !== "string") return reasonIn(raw);
  // The page of a proxy does not help the user.
  return raw.trimStart().startsWith("<") ? undefined : reasonIn(parsedJson(raw) ?? raw);
}

/** Replaces the JSON body of a provider's error response in a text with its message. Returns any other text unchanged. */
export function withPlainReason(text: string): string {
  const [start, end] = [text.indexOf("{"), text.lastIndexOf("}") + 1];
  const reason = start === -1 ? undefined : reasonIn(parsedJson(text.slice(start, end)));
  return reason === undefined ? text : `${text.slice(0, start)}${reason}${text.slice(end)}`;
}
