import { createHash } from "node:crypto";
import { SCALARS } from "../../../generated/gateway/scalars.ts";
import type { AgUiRun } from "../../../generated/gateway/types.ts";
import { invalidField } from "../../core/request/gateway-error.ts";
import { isRecord } from "../../core/util/is-record.ts";
import { LOG_ID_PREFIX } from "./messages.ts";

/** A message of the user that may be new. */
export interface Prompt {
  readonly text: string;
  readonly clientTurnId: string;
}

/**
 * Returns the prompt of a run; null if it has none.
 *
 * @throws GatewayError INVALID_MESSAGE if the run has input that the agent would not get
 */
export function runPrompt({ messages, tools = [], context = [], state }: AgUiRun): Prompt | null {
  if (tools.length > 0) throw invalidField("/tools", "must be empty: agents cannot call tools of the front end");
  if (context.length > 0) throw invalidField("/context", "must be empty: add it to the message");
  if (JSON.stringify(state ?? {}) !== "{}") throw invalidField("/state", "must be empty: agents share no state with the front end");
  const last = messages.at(-1);
  if (last === undefined || last.role !== "user" || last.id.startsWith(LOG_ID_PREFIX)) return null;
  const path = `/messages/${messages.length - 1}/content`;
  const parts: unknown[] = Array.isArray(last.content) ? last.content : [{ type: "text", text: last.content }];
  const text = parts.map((part) => partText(part, path)).join("\n\n");
  const most = SCALARS.Prompt.maxLength;
  if (text === "" || text.length > 2 * most || [...text].length > most) throw invalidField(path, `must have 1 to ${most} characters`);
  const fits = last.id.length <= SCALARS.ClientTurnId.maxLength;
  return { text, clientTurnId: fits ? last.id : createHash("sha256").update(last.id).digest("hex") };
}

function partText(part: unknown, path: string): string {
  if (isRecord(part) && part["type"] === "text" && typeof part["text"] === "string") return part["text"];
  throw invalidField(path, "must be a text, or a list of parts of the type text");
}
