import type { ReportedUsage, TokenCounts } from "../runtime/token-counts.ts";
import { modelMessageText, userMessage } from "./model-messages.ts";
import type { ModelEndpoint } from "./model-request.ts";
import { type ModelClient, NO_READER } from "./requests/model-client.ts";
import { textPrefix } from "./tools/result-text.ts";

/** Maximum length of the prompt and of the answer that a model reads to name a session, in UTF-16 units. */
const READ_UNITS = 2_000;

/** Maximum length of a title, in tokens. */
const TITLE_TOKENS = 20;
/** Tokens that a model may spend on reasoning before it writes a title. */
const REASONING_TOKENS = 1_000;

/** The first turn of a session. */
export interface FirstTurn {
  readonly prompt: string;
  readonly answer: string;
}

/** Stores the tokens of a request for a title. */
export type RecordTitleUsage = (usage: ReportedUsage) => Promise<void>;

/**
 * Asks a model to name a session, with as little reasoning as it allows.
 *
 * @param record also called if the request fails after it was billed
 * @throws ModelError
 */
export async function requestTitle(
  models: ModelClient,
  endpoint: ModelEndpoint,
  turn: FirstTurn,
  record: RecordTitleUsage,
  signal: AbortSignal,
): Promise<string> {
  const reasoningEffort = (await models.traits(endpoint)).efforts?.[0];
  const request = {
    endpoint: { ...endpoint, reasoningEffort },
    instructions: "",
    messages: [userMessage(titleQuestion(turn))],
    tools: [],
    outputTokens: TITLE_TOKENS + (reasoningEffort === undefined || reasoningEffort === "none" ? 0 : REASONING_TOKENS),
  };
  const billed: TokenCounts[] = [];
  try {
    const { messages } = await models.request(request, { ...NO_READER, count: (used) => billed.push(...used) }, signal);
    return messages.map(modelMessageText).join("");
  } finally {
    for (const tokens of billed) await record({ ...tokens, models: [{ ...tokens, model: endpoint.model }] });
  }
}

function titleQuestion({ prompt, answer }: FirstTurn): string {
  const turn = `<prompt>\n${textPrefix(prompt, READ_UNITS)}\n</prompt>\n<answer>\n${textPrefix(answer, READ_UNITS)}\n</answer>`;
  return `Name the conversation below in its own language, in 2 to 6 words. Write the name only.\n\n${turn}`;
}
