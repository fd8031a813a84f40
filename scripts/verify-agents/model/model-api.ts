import type { IncomingHttpHeaders } from "node:http";
import { z } from "zod";

/** Token counts of an answer. `input` includes `cached` and `written`. */
export type Usage = Readonly<Record<"input" | "cached" | "written" | "output", number>>;

/** Usage of every step of a script, so that sums can be checked. */
export const USAGE: Usage = { input: 1000, cached: 600, written: 100, output: 50 };

/** The only key that the scripted model accepts. */
export const API_KEY = "made-up-key";

/** Signature of every thought. Providers reject thoughts that are sent back without theirs. */
export const SIGNATURE = "c2lnbmF0dXJl";

/** A tool that an agent offers to the model. */
export interface Tool {
  readonly name: string;
  /** Group of the tool, in OpenAI's Responses API. */
  readonly namespace?: string | undefined;
}

/** A call of a tool. The input is text for tools that take no JSON. */
export interface ToolCall extends Tool {
  readonly input: string | Readonly<Record<string, unknown>>;
}

/** The parts of a request that decide the answer. */
export interface Prompt {
  readonly model: string;
  readonly tools: readonly Tool[];
  /** Texts of the user's messages. */
  readonly userTexts: readonly string[];
  readonly isStream: boolean;
  readonly wantsJson: boolean;
}

/** An answer of the model, independent of the protocol. Without a text and a call, it is the provider's empty answer. */
export interface Answer {
  /** Unique among the answers of a model; part of the IDs of messages and calls. */
  readonly id: number;
  readonly model: string;
  readonly usage: Usage;
  readonly thought?: string | undefined;
  readonly text?: string | undefined;
  readonly call?: ToolCall | undefined;
}

/** A server-sent event. Data other than text is sent as JSON. */
export interface StreamEvent {
  readonly name?: string;
  readonly data: unknown;
}

/** The protocol of a model provider. */
export interface ModelApi {
  /** Matches the path of its endpoint. */
  readonly path: RegExp;
  keyOf(headers: IncomingHttpHeaders): unknown;
  /** @throws Error if the provider would reject the request */
  read(body: unknown, path: string): Prompt;
  /** Encodes an answer, both as a stream and as one JSON value. @param split returns the pieces in which a text is streamed */
  write(answer: Answer, split: (text: string) => string[]): { readonly events: readonly StreamEvent[]; readonly whole: unknown };
}

/** Throws unless each tool call has exactly one result, as all providers require. */
export function requireResults(callIds: readonly unknown[], resultIds: readonly unknown[]): void {
  const [calls, results] = [callIds, resultIds].map((ids) => ids.toSorted().join(", "));
  if (calls !== results) throw new Error(`Each tool call needs one result. Calls: [${calls}]. Results: [${results}].`);
}

/** Content of a message in both of OpenAI's APIs, read as the list of its texts. */
export const OpenAiTexts = z
  .union([z.string(), z.array(z.object({ text: z.string().optional(), encrypted_content: z.string().optional() }))])
  .nullish()
  .transform((content) =>
    typeof content === "string" ? [content] : (content ?? []).flatMap((part) => part.text ?? part.encrypted_content ?? []),
  );

export function bearerToken({ authorization }: IncomingHttpHeaders): string | undefined {
  return /^Bearer (.+)/.exec(authorization ?? "")?.[1];
}
