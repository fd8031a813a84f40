import type { LanguageModel } from "ai";

type Model = Extract<LanguageModel, { specificationVersion: "v4" }>;
type Prompt = Parameters<Model["doStream"]>[0]["prompt"];
type Message = Prompt[number];
type Content<Role extends Message["role"]> = Extract<Message, { role: Role }>["content"][number];

/** A message as an Ensemble gateway expects it. */
interface EnsembleMessage {
  readonly role: Message["role"];
  readonly content: string | readonly object[];
  readonly tool_calls?: readonly object[];
  /** The call whose result the message is. */
  readonly tool_call_id?: string;
}

/** Converts a conversation for an Ensemble gateway. Pure. */
export function toEnsembleMessages(prompt: Prompt): EnsembleMessage[] {
  return prompt.flatMap(toMessages);
}

function toMessages(message: Message): EnsembleMessage[] {
  switch (message.role) {
    case "system":
      return [{ role: "system", content: message.content }];
    case "user":
      return [{ role: "user", content: message.content.flatMap(userContent) }];
    case "assistant": {
      const calls = message.content.flatMap((part) =>
        part.type === "tool-call" ? [{ id: part.toolCallId, name: part.toolName, input: part.input }] : [],
      );
      const text = message.content.flatMap((part) => (part.type === "text" ? [part.text] : [])).join("");
      return [{ role: "assistant", content: text, ...(calls.length === 0 ? {} : { tool_calls: calls }) }];
    }
    case "tool":
      return message.content.flatMap((part) =>
        part.type === "tool-result" ? [{ role: "tool", tool_call_id: part.toolCallId, content: toolResultContent(part.output) }] : [],
      );
  }
}

function userContent(part: Content<"user">): object[] {
  if (part.type === "text") return [{ type: "text", text: part.text }];
  return part.data.type === "data" ? [fileContent(part.mediaType, part.data.data)] : [];
}

function toolResultContent(output: Extract<Content<"tool">, { type: "tool-result" }>["output"]): string | object[] {
  if (output.type === "text" || output.type === "error-text") return output.value;
  if (output.type !== "content") return JSON.stringify("value" in output ? output.value : null);
  return output.value.flatMap((part): object[] => {
    if (part.type === "text") return [{ type: "text", text: part.text }];
    return part.type === "file" && part.data.type === "data" ? [fileContent(part.mediaType, part.data.data)] : [];
  });
}

function fileContent(mediaType: string, data: string | Uint8Array): object {
  const base64 = typeof data === "string" ? data : Buffer.from(data).toString("base64");
  return { type: mediaType.startsWith("image/") ? "image" : "file", media_type: mediaType, data: base64 };
}
