import { APICallError, type LanguageModelMiddleware } from "ai";
import { NO_ANSWER_TEXT } from "../model-messages.ts";
import type { ModelEndpoint } from "../model-request.ts";

type Prompt = Parameters<NonNullable<LanguageModelMiddleware["wrapStream"]>>[0]["params"]["prompt"];

/** Wordings of chat templates, and of Mistral's API. */
const WRONG_ROLE_ORDER = /roles must alternate|Unexpected role \W*user\W* after role/i;
const NO_ANSWER: Prompt[number] = { role: "assistant", content: [{ type: "text", text: NO_ANSWER_TEXT }] };

/** URLs and names of the models that were found to require alternating roles. */
const alternatingModels = new Set<string>();

/**
 * Adapts requests to a model that accepts a user's message only after an answer, as those of Mistral and Gemma do. Guidance, a summary and
 * the prompt after a stopped turn do not follow one.
 */
export function alternatingRoles({ url, model: name }: ModelEndpoint): LanguageModelMiddleware {
  const key = JSON.stringify([url, name]);
  return {
    async wrapStream({ doStream, model, params }) {
      if (!alternatingModels.has(key)) {
        try {
          return await doStream();
        } catch (error) {
          if (!WRONG_ROLE_ORDER.test(APICallError.isInstance(error) ? (error.responseBody ?? "") : String(error))) throw error;
          alternatingModels.add(key);
        }
      }
      return model.doStream({ ...params, prompt: withAlternatingRoles(params.prompt) });
    },
  };
}

/** Inserts an answer between results of tools and a user's message. Joins users' messages instead, because small models imitate it. */
function withAlternatingRoles(prompt: Prompt): Prompt {
  const messages: Prompt = [];
  for (const message of prompt) {
    const previous = messages.at(-1);
    if (message.role === "user" && previous?.role === "user") {
      messages.splice(-1, 1, { ...message, content: [...previous.content, ...message.content] });
    } else if (message.role === "user" && previous?.role === "tool") messages.push(NO_ANSWER, message);
    else messages.push(message);
  }
  return messages;
}
