import { modelPage } from "./model-pages.ts";
import { MOCK_KEY, type MockAnswer, type MockApi, type MockRequest, type MockResponse, rejection } from "./provider-mock.ts";

/** Reasoning efforts by model. Empty for a model that does not reason. */
const EFFORTS: Readonly<Record<string, readonly string[]>> = {
  "gpt-6-astra": ["low", "medium", "high", "xhigh", "max"],
  "gpt-5": ["minimal", "low", "medium", "high"],
  "gpt-4.1": [],
};
const ENCRYPTED = "reasoning.encrypted_content";
const MIN_OUTPUT_TOKENS = 16;
const MAX_CALL_ID_LENGTH = 64;

interface Item {
  readonly type?: string;
  readonly role?: string;
  readonly id?: string;
  readonly call_id?: string;
  readonly encrypted_content?: string;
}

const encrypted = (id: string | undefined) => `encrypted:${id}`;

/** OpenAI's Responses API. */
export const openaiApi: MockApi = {
  intercept({ path, headers, body }) {
    if (body === null && headers.authorization === `Bearer ${MOCK_KEY}`) return modelPage("openai", path);
    if (body !== null && path !== "/v1/responses") return rejection(404, `Invalid URL (POST ${path})`);
    if (headers.authorization !== `Bearer ${MOCK_KEY}`) return rejection(401, "Incorrect API key provided.");
    return Object.hasOwn(EFFORTS, body.model) ? invalid(body, body.model) : rejection(404, `The model '${body.model}' does not exist.`);
  },
  write: (answer, { body }, id) => eventsOf(answer, body, body.model, id),
};

/**
 * Returns the Responses API of an Azure resource.
 *
 * @param deployments models by the name of their deployment
 */
export function azureApi(deployments: Readonly<Record<string, string>>): MockApi {
  return {
    intercept({ path, headers, body }) {
      if (body === null && headers["api-key"] === MOCK_KEY) return modelPage("openai", path.replace(/^\/openai/, ""));
      if (body !== null && !/^\/openai\/v1\/responses(\?api-version=(v1|preview))?$/.test(path))
        return rejection(404, "Resource not found");
      if (headers["api-key"] !== MOCK_KEY) return rejection(401, "Access denied due to invalid subscription key.");
      const model = deployments[body.model];
      return model === undefined ? rejection(404, "The API deployment for this resource does not exist.") : invalid(body, model);
    },
    write: (answer, { body }, id) => eventsOf(answer, body, deployments[body.model] ?? "", id),
  };
}

function invalid(body: MockRequest["body"], model: string): MockResponse | undefined {
  const items: Item[] = body.input;
  const problem = parameterProblem(body, EFFORTS[model] ?? []) ?? items.map((_, at) => itemProblem(items, at, body.store)).find(Boolean);
  return problem === undefined ? undefined : rejection(400, problem);
}

function parameterProblem(body: MockRequest["body"], efforts: readonly string[]): string | undefined {
  const reasons = efforts.length > 0;
  const unsupported = ["max_tokens", "messages", ...(reasons ? ["temperature", "top_p"] : ["reasoning"])].find((name) => name in body);
  if (unsupported !== undefined) return `Unsupported parameter: '${unsupported}'.`;
  const effort = body.reasoning?.effort;
  if (effort !== undefined && !efforts.includes(effort)) return `Unsupported value: '${effort}' is not supported with this model.`;
  if (!reasons && body.include?.includes(ENCRYPTED)) return "Encrypted content is not supported with this model.";
  if (body.max_output_tokens < MIN_OUTPUT_TOKENS) return "Invalid 'max_output_tokens': integer below minimum value.";
  const tools: { name: string; strict?: boolean; parameters: { additionalProperties?: unknown } }[] = body.tools ?? [];
  // Functions are strict unless they say otherwise.
  const open = tools.find(({ strict = true, parameters }) => strict && parameters.additionalProperties !== false);
  if (open !== undefined) return `Invalid schema for function '${open.name}': 'additionalProperties' is required to be false.`;
  return tools.every(({ name }) => /^[\w-]{1,64}$/.test(name)) ? undefined : "Invalid 'tools.name': string does not match pattern.";
}

function itemProblem(items: readonly Item[], at: number, store = true): string | undefined {
  const { type, id, call_id: callId = "", encrypted_content: content } = items[at] ?? {};
  const has = (others: readonly Item[], wanted: string) => others.some((other) => other.type === wanted && other.call_id === callId);
  if (id !== undefined && items.findIndex((other) => other.id === id) < at) return `Duplicate item found with id ${id}.`;
  if (!store && (type === "item_reference" || (type === "reasoning" && content === undefined))) {
    return `Item with id '${id}' not found. Items are not persisted when \`store\` is set to false.`;
  }
  if (callId.length > MAX_CALL_ID_LENGTH) return `Invalid 'input[${at}].call_id': string too long.`;
  if (type === "function_call" && !has(items.slice(at), "function_call_output")) return `No tool output found for function call ${callId}.`;
  if (type === "function_call_output" && !has(items.slice(0, at), "function_call")) return `No tool call found for call_id ${callId}.`;
  if (type !== "reasoning") return undefined;
  if (content !== undefined && content !== encrypted(id)) return `The encrypted content for item ${id} could not be verified.`;
  const next = items[at + 1];
  const isFollowed = next?.role === "assistant" || next?.type === "function_call" || next?.type === "reasoning";
  return isFollowed ? undefined : `Item '${id}' of type 'reasoning' was provided without its required following item.`;
}

function eventsOf({ thought, text, calls = [] }: MockAnswer, body: MockRequest["body"], model: string, id: number): object[] {
  const response = { id: `resp_${id}`, created_at: 1, model };
  const events: object[] = [{ type: "response.created", response }];
  let index = 0;
  const add = (item: Item & { id: string; [field: string]: unknown }, deltas: Readonly<Record<string, object>>) => {
    const place = { output_index: index++, item_id: item.id };
    events.push(
      { type: "response.output_item.added", ...place, item },
      ...Object.entries(deltas).map(([type, data]) => ({ type: `response.${type}`, ...place, ...data })),
      { type: "response.output_item.done", ...place, item },
    );
  };
  if (EFFORTS[model]?.length) {
    const content = body.include?.includes(ENCRYPTED) ? { encrypted_content: encrypted(`rs_${id}`) } : {};
    const summary = {
      "reasoning_summary_part.added": { summary_index: 0 },
      "reasoning_summary_text.delta": { summary_index: 0, delta: thought },
      "reasoning_summary_part.done": { summary_index: 0 },
    };
    add({ type: "reasoning", id: `rs_${id}`, ...content }, body.reasoning?.summary ? summary : {});
  }
  if (text !== undefined) add({ type: "message", id: `msg_${id}` }, { "output_text.delta": { delta: text } });
  for (const [at, { name, input }] of calls.entries()) {
    const call = { id: `fc_${id}_${at}`, call_id: `call_${id}_${at}`, name, arguments: JSON.stringify(input), status: "completed" };
    add({ type: "function_call", ...call }, {});
  }
  const usage = { input_tokens: 1000, input_tokens_details: { cached_tokens: 600, cache_write_tokens: 300 }, output_tokens: 50 };
  return [...events, { type: "response.completed", response: { ...response, usage } }];
}
