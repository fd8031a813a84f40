import { SCALARS } from "../../../generated/gateway/scalars.ts";
import type { FrontEndTurn } from "../../core/storage/accepted-turn.ts";
import type { TurnInput } from "./agent-runtime.ts";

/** Adds the context and the tools of a front end to a prompt. A context that is longer than a prompt may be becomes an attachment. */
export function withFrontEnd(input: TurnInput, page: FrontEndTurn | undefined): TurnInput {
  if (page === undefined) return input;
  const { context } = page;
  if (context === "") return { ...input, page };
  if (context.length <= SCALARS.Prompt.maxLength) return { ...input, page, text: `${input.text}\n\n${context}` };
  const file = { name: "context.txt", mimeType: "text/plain", data: Buffer.from(context).toString("base64") };
  return { ...input, page, attachments: [...input.attachments, file] };
}
