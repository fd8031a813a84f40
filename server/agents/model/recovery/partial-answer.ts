import type { ModelMessage } from "ai";
import type { TurnOutput } from "../../runtime/agent-runtime.ts";
import { userMessage } from "../model-messages.ts";
import type { ModelPart } from "../model-request.ts";

const CONTINUE = `Your answer was cut off by a temporary error, and the user has seen it up to there. Continue exactly where it ends, \
without repeating anything or mentioning the error. No tool call of that answer was run.`;
const NOT_RUN = "The model's answer was cut off. The tool was not run.";

/** The part of an answer that users have seen before the endpoint broke it off. */
export class PartialAnswer {
  #text = "";
  #calls: string[] = [];

  add(part: ModelPart): void {
    if (part.type === "text") this.#text += part.text;
    else if (part.type === "call") this.#calls.push(part.id);
  }

  /** Ends the tool calls that the model had begun to write. */
  failCalls(output: Pick<TurnOutput, "emit">): void {
    for (const toolCallId of this.#calls.splice(0)) output.emit({ type: "tool_error", toolCallId, message: NOT_RUN });
  }

  /** Messages that make the model continue the text. They end with a user's message, because many models reject a prefilled answer. */
  get continuation(): ModelMessage[] {
    return this.#text.trim() === "" ? [] : [{ role: "assistant", content: this.#text }, userMessage(CONTINUE)];
  }
}
