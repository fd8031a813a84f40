import { once } from "node:events";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { setTimeout as delay } from "node:timers/promises";
import { z } from "zod";
import { anthropicMessages } from "./anthropic-messages.ts";
import { geminiContent } from "./gemini-content.ts";
import { type Answer, API_KEY, type Prompt, USAGE, type Usage } from "./model-api.ts";
import { openAiChat } from "./openai-chat.ts";
import { openAiResponses } from "./openai-responses.ts";
import { INSTANT, type Pace, piecesOf, sendStream } from "./pace.ts";
import { Subscription } from "./subscription.ts";
import { type Action, toolCallFor } from "./tool-calls.ts";

const APIS = [anthropicMessages, openAiResponses, openAiChat, geminiContent];
const MARKER = /\[script-(\d+)\]/g;

/** Answer to side requests for JSON: Gemini CLI asks which model to use and who speaks next. */
const SIDE_JSON = { reasoning: "-", model_choice: "flash", complexity_reasoning: "-", complexity_score: 10, next_speaker: "user" };

/** Side requests are free. Agents send them in the background, so their cost would be added to any of the next turns. */
const SIDE_USAGE: Usage = { input: 0, cached: 0, written: 0, output: 0 };

/** The code that Codex receives for a sign-in. */
export const DEVICE_CODE = "ABCD-1234";
const DEVICE_SIGN_IN = { device_auth_id: "device", user_code: DEVICE_CODE, interval: "1" };
const DEVICE_APPROVAL = { authorization_code: "code", code_challenge: "challenge", code_verifier: "verifier" };
const CLAIMS = { email: "ada@example.com", "https://api.openai.com/auth": { chatgpt_plan_type: "plus", chatgpt_account_id: "account" } };
const ID_TOKEN = [{ alg: "none" }, CLAIMS, {}].map((part) => Buffer.from(JSON.stringify(part)).toString("base64url")).join(".");

/** The model's answer to one request. */
export type Step = (
  | Action
  /** Starts a sub-agent whose model follows these steps. */
  | { readonly subagent: readonly Step[] }
  /** Rejects the request with this message. */
  | { readonly fail: string }
  /** An empty text is an answer without content. */
  | { readonly say: string; readonly think?: string }
) & {
  /** Time before the answer, in ms. By default that of the model's pace. */
  readonly afterMs?: number;
};

/** A request that continued the conversation. */
export interface ModelRequest {
  readonly model: string;
  /** The JSON text. */
  readonly body: string;
}

/** A request that offers tools, and the state of its answer. */
export interface Exchange {
  /** The JSON text of the request. */
  readonly body: string;
  /** The step of a script, as the same object. Undefined if the subscription has rejected the request. */
  readonly step: Step | undefined;
  /** Whether the response is not complete yet. */
  readonly isOpen: () => boolean;
}

/**
 * A language model on loopback that follows scripts.
 *
 * A request that offers tools receives the next step of the latest script whose marker it contains, and "Done." after the last step.
 * Side requests, such as those for a title, receive a fixed answer. Like the providers, it rejects a wrong key, a malformed request,
 * and tool calls without results.
 */
export class ScriptedModel {
  /** Whether somebody has entered `DEVICE_CODE`. */
  isCodeEntered = false;
  pace: Pace = INSTANT;
  readonly requests: ModelRequest[] = [];
  /** Unlike `requests`, it includes those that a subscription has rejected. */
  readonly exchanges: Exchange[] = [];
  /** The accounts at the providers, for example `subscriptions.anthropic.reachLimit(20)`. Gemini has none. */
  readonly subscriptions = { anthropic: new Subscription(), openai: new Subscription() };
  readonly #scripts: ((request: ModelRequest) => Step | undefined)[] = [];
  readonly #server = createServer((request, response) => {
    this.#serve(request, response).catch((error: Error) => {
      sendError(response, 400, error instanceof z.ZodError ? z.prettifyError(error) : error.message);
    });
  });
  #answers = 0;
  #rejectsKeys = false;

  static async start(): Promise<ScriptedModel> {
    const model = new ScriptedModel();
    await once(model.#server.listen(0, "127.0.0.1"), "listening");
    return model;
  }

  get url(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  /** Adds a script. Returns the marker that selects it in a prompt. */
  script(steps: readonly Step[]): string {
    return this.scriptByModel({ "": steps });
  }

  /** Like `script`, for agents that receive the same prompt. @param scripts by the prefix of the model's name */
  scriptByModel(scripts: Readonly<Record<string, readonly Step[]>>): string {
    const remaining = Object.entries(scripts).map(([prefix, steps]) => ({ prefix, steps: [...steps] }));
    return this.scriptByRequest(({ model }) => remaining.find(({ prefix }) => model.startsWith(prefix))?.steps.shift());
  }

  /** Like `script`, with a function that chooses each step. */
  scriptByRequest(next: (request: ModelRequest) => Step | undefined): string {
    return `[script-${this.#scripts.push(next) - 1}]`;
  }

  /** Rejects every key while a function runs. */
  async rejectingKeys<T>(run: () => Promise<T>): Promise<T> {
    this.#rejectsKeys = true;
    try {
      return await run();
    } finally {
      this.#rejectsKeys = false;
    }
  }

  close(): void {
    this.#server.close().closeAllConnections();
  }

  async #serve(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const [path = ""] = (request.url ?? "").split("?");
    const body = await text(request);
    if (path.endsWith("/deviceauth/usercode")) return sendJson(response, 200, DEVICE_SIGN_IN);
    if (path.endsWith("/deviceauth/token") && this.isCodeEntered) return sendJson(response, 200, DEVICE_APPROVAL);
    if (path === "/oauth/token")
      return sendJson(response, 200, { id_token: ID_TOKEN, access_token: API_KEY, refresh_token: "refresh-token" });
    const api = APIS.find((candidate) => candidate.path.test(path));
    if (api === undefined || request.method !== "POST") return sendError(response, 404, "Not found.");
    if (this.#rejectsKeys || api.keyOf(request.headers) !== API_KEY) return sendError(response, 401, "Invalid API key.");
    const prompt = api.read(JSON.parse(body), path);
    const isStep = !prompt.wantsJson && prompt.tools.length > 0;
    const record = (step?: Step) =>
      isStep && this.exchanges.push({ body, step, isOpen: () => !response.writableEnded && !response.destroyed });
    if (api !== geminiContent) {
      const provider = api === anthropicMessages ? "anthropic" : "openai";
      const { headers, rejection } = this.subscriptions[provider].admit(provider, isStep);
      response.setHeaders(new Map(Object.entries(headers)));
      if (rejection !== undefined) {
        record();
        return sendJson(response, rejection.status, rejection.body);
      }
    }
    const { afterMs, ...answer } = this.#nextAnswer(prompt, body, record);
    const { pace } = this;
    const { events, whole } = api.write({ id: ++this.#answers, model: prompt.model, ...answer }, (text) => piecesOf(text, pace));
    await delay(afterMs, undefined, { ref: false });
    if (answer.failure !== undefined) return sendError(response, 400, answer.failure);
    if (prompt.isStream) await sendStream(response, events, pace);
    else sendJson(response, 200, whole);
  }

  #nextAnswer(
    { model, tools, userTexts, wantsJson }: Prompt,
    body: string,
    onStep: (step: Step) => void,
  ): Omit<Answer, "id" | "model"> & { afterMs: number; failure?: string } {
    if (wantsJson || tools.length === 0) {
      // Gemini CLI waits for the choice of a model before each prompt, and asks a fast model for it.
      const afterMs = wantsJson && model.startsWith("gemini") ? this.pace.stepMs / 4 : this.pace.sideMs;
      return { usage: SIDE_USAGE, afterMs, text: wantsJson ? JSON.stringify(SIDE_JSON) : "A short text" };
    }
    this.requests.push({ model, body });
    const latest = Math.max(
      ...userTexts
        .join()
        .matchAll(MARKER)
        .map(([, number]) => Number(number)),
    );
    const step: Step = this.#scripts[latest]?.({ model, body }) ?? { say: "Done." };
    onStep(step);
    const common = { usage: USAGE, afterMs: step.afterMs ?? this.pace.stepMs };
    if ("fail" in step) return { ...common, failure: step.fail };
    if ("subagent" in step) return { ...common, call: toolCallFor({ delegate: `Explore ${this.script(step.subagent)}` }, tools) };
    return "say" in step ? { ...common, thought: step.think, text: step.say || undefined } : { ...common, call: toolCallFor(step, tools) };
  }
}

function sendError(response: ServerResponse, status: number, message: string): void {
  sendJson(response, status, { type: "error", error: { type: "invalid_request_error", message } });
}

function sendJson(response: ServerResponse, status: number, body: unknown): void {
  response.writeHead(status, { "content-type": "application/json" }).end(JSON.stringify(body));
}
