import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { ModelUsage } from "../../../../generated/gateway/types.ts";
import { parsedJson, parsedLargeRecord, parsedRecord } from "../../../core/util/json.ts";
import { type Fields, fieldsOf, isRecord } from "../../../core/util/objects.ts";
import { parseInSlices, SMALL_JSON } from "../../../core/util/sliced-json.ts";
import { BYTES_PER_TOKEN } from "../../runtime/token-counts.ts";
import { isFailure, type ModelApi, modelName } from "./model-apis.ts";

/** Fields of a response that hold generated text. */
const GENERATED = new Set(["text", "content", "delta", "thinking", "partial_json", "arguments", "reasoning", "reasoning_content"]);
const MAX_DEPTH = 10;
const STREAM_LINE = /^(?:data:|event:|id:|retry:|:)/;

/** Counts the tokens of a response with the HTTP status of a success, streamed or not. Estimates what the provider has not reported. */
export class ResponseCounter {
  readonly #api: ModelApi;
  readonly #expected: ModelUsage;
  /** Text outside of server-sent events. */
  #document = "";
  #parsed: { readonly value: unknown } | null = null;
  /** Data of the current event, as long as it is not complete JSON. */
  #data = "";
  /** Events whose tokens are estimated only if the provider reports none, because that takes long. */
  readonly #largeEvents: Fields[] = [];
  #usage: Fields | null = null;
  #model: string | undefined;
  readonly #declines: unknown[] = [];
  #isFinal = false;
  #hasFailed = false;
  /** Whether an item or block of output has begun, which for reasoning may have no text. */
  #hasItem = false;
  #generatedTokens = 0;

  constructor(api: ModelApi, expected: ModelUsage) {
    this.#api = api;
    this.#expected = expected;
  }

  /** Reads whole lines of the body. */
  async read(lines: string): Promise<void> {
    for (const line of lines.replace(/\r?\n$/, "").split(/\r?\n/)) {
      let mayBeComplete = line === "";
      if (!STREAM_LINE.test(line)) this.#document += line;
      else if (line.startsWith("data:")) {
        // Parsing after each further line would take quadratic time.
        mayBeComplete = this.#data === "";
        this.#data += line.slice("data:".length);
      }
      if (!mayBeComplete || this.#data === "") continue;
      this.#readEvent(this.#data.length > SMALL_JSON ? await parsedLargeRecord(this.#data) : parsedRecord(this.#data), line === "");
    }
  }

  #readEvent(event: Fields | null, hasEnded: boolean): void {
    const isLarge = this.#data.length > SMALL_JSON;
    if (hasEnded || event !== null) this.#data = "";
    if (event === null) return;
    this.#add(event);
    if (isLarge) this.#largeEvents.push(event);
    else this.#estimate(event);
  }

  /** Parses a complete body in slices, so that `end` need not. The values are not limited, because embeddings have millions. */
  async parseLargeDocument(): Promise<void> {
    if (this.#document.length <= SMALL_JSON) return;
    const result = await parseInSlices(this.#document, { values: Number.POSITIVE_INFINITY, depth: LIMITS.bulkJsonValues });
    this.#parsed = "value" in result ? result : { value: undefined };
  }

  /** Returns the usage of what was read, for each step that the provider bills. Call it once. */
  end(): ModelUsage[] {
    this.#readEvent(parsedRecord(this.#data), true);
    const document = this.#parsed === null ? parsedJson(this.#document) : this.#parsed.value;
    if (document === undefined) this.#generatedTokens += Math.ceil(this.#document.length / BYTES_PER_TOKEN);
    // Without `alt=sse`, Gemini streams an array.
    const parts = [document].flat().filter(isRecord);
    for (const part of parts) this.#add(part);
    const model = this.#model ?? this.#expected.model;
    const isExact = this.#usage !== null && (this.#isFinal || (document !== undefined && !this.#hasFailed));
    const steps = this.#usage === null ? [] : this.#api.tokens(this.#usage, isExact ? this.#declines : []);
    const reported = steps.map((step) => ({ model, ...step }));
    if (isExact) return reported;
    for (const part of [...this.#largeEvents, ...parts]) this.#estimate(part);
    // A failure before any output, such as a rate limit, takes the place of an HTTP error. Usage that preceded it is not billed.
    if (this.#hasFailed && !this.#hasItem && this.#generatedTokens === 0) return [];
    const [answer, ...others] = reported;
    const inputTokens = answer?.inputTokens || this.#expected.inputTokens;
    const outputTokens = this.#api.hasNoOutput ? 0 : Math.max(answer?.outputTokens ?? 0, this.#generatedTokens);
    return [{ model, ...answer, inputTokens, outputTokens }, ...others];
  }

  #add(event: Fields): void {
    const answer = { ...event, ...fieldsOf(event["message"] ?? event["response"]) };
    const usage = this.#api.usageIn?.(event) ?? answer["usage"] ?? answer["usageMetadata"];
    if (isRecord(usage))
      this.#usage = { ...this.#usage, ...Object.fromEntries(Object.entries(usage).filter(([, value]) => value !== null)) };
    this.#model = modelName(answer["model"] ?? answer["modelVersion"]) ?? this.#model;
    for (const category of this.#api.declinesIn?.(event) ?? []) this.#declines.push(category);
    this.#isFinal ||= this.#api.isFinal(event) || (isFailure(event) && isRecord(usage));
    this.#hasFailed ||= isFailure(event);
    this.#hasItem ||= event["type"] === "response.output_item.added" || event["type"] === "content_block_start";
  }

  #estimate(event: Fields): void {
    // The Responses API repeats each text when it is done.
    if (!String(event["type"]).endsWith(".done")) this.#generatedTokens += Math.ceil(generatedBytes(event) / BYTES_PER_TOKEN);
  }
}

function generatedBytes(value: unknown, isGenerated = false, depth = 0): number {
  if (typeof value === "string") return isGenerated ? Buffer.byteLength(value) : 0;
  if (typeof value !== "object" || value === null || depth > MAX_DEPTH) return 0;
  const bytesOf = (name: string, item: unknown) =>
    // Gemini sends the arguments of a call as an object, and the Responses API repeats the request in `response`.
    name === "args" ? JSON.stringify(item).length : name === "response" ? 0 : generatedBytes(item, GENERATED.has(name), depth + 1);
  return Object.entries(value).reduce((bytes, [name, item]) => bytes + bytesOf(name, item), 0);
}

/** Removes the event that `stream_options.include_usage` adds to a chat completion, because its empty `choices` break some programs. */
export function withoutUsageEvent(lines: string): string {
  return lines.replace(/^data:(?=.*"choices": ?\[\])(.*)\r?\n/gm, (line, data: string) => (parsedRecord(data)?.["usage"] ? "" : line));
}
