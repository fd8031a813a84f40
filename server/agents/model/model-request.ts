import type { ModelMessage } from "ai";
import type { EnsembleAgent, ReasoningEffort } from "../../../generated/gateway/types.ts";
import type { TokenCounts } from "../runtime/token-counts.ts";
import type { TurnFailure } from "../runtime/turn-outcome.ts";
import type { EndpointLimit } from "./requests/endpoint-limit.ts";
import type { ToolCall, ToolDescription } from "./tools/tool-set.ts";

/** Address of a language model. */
export interface ModelEndpoint {
  readonly api: EnsembleAgent["api"];
  /** Base URL without a slash at the end. */
  readonly url: string;
  readonly model: string;
  /** Null if the endpoint needs no key. */
  readonly key: string | null;
  /** Name by which requests address the model, if that is not `model`. */
  readonly deployment?: string | undefined;
  /** Absent for the provider's default. */
  readonly reasoningEffort?: ReasoningEffort | undefined;
  /** Further headers of each request. */
  readonly headers?: Readonly<Record<string, string>>;
  /** Values in `headers` that no error may quote. */
  readonly secrets?: readonly string[];
  /** Set if a tenant has chosen the URL: the private addresses and ranges that it may lead to. */
  readonly networks?: readonly string[];
  /** Maximum time without any data from the endpoint, in ms. */
  readonly silenceMs: number;
}

/** Facts about a model that its provider knows. */
export interface ModelTraits {
  /** Reasoning efforts that the model supports, lowest first; null if they are not known. */
  readonly efforts: readonly ReasoningEffort[] | null;
  /** Null if it is not known. */
  readonly contextTokens: number | null;
}

/** A request to a language model. It can be sent to another thread. */
export interface ModelRequest {
  readonly endpoint: ModelEndpoint;
  readonly instructions: string;
  readonly messages: readonly ModelMessage[];
  readonly tools: readonly ToolDescription[];
  /** Null for the endpoint's default. */
  readonly outputTokens: number | null;
}

/** A part of an answer, reported while the model writes it. */
export type ModelPart =
  | { readonly type: "text" | "thought"; text: string }
  /** The model has begun to write the input of a tool call. */
  | { readonly type: "call"; readonly id: string; readonly name: string };

/** A tool call in an answer. Its `id` is that of its events, and unique. */
export interface ModelCall extends ToolCall {
  /** ID of the call in the messages. */
  readonly providerId: string;
}

/** A complete answer. */
export interface ModelAnswer {
  /** The answer as a message for the next request. Empty if the model has written nothing. */
  readonly messages: readonly ModelMessage[];
  readonly calls: readonly ModelCall[];
  readonly end: "complete" | "max_tokens" | "refusal";
}

/** Reason for a failed request. */
export interface ModelFailure extends TurnFailure {
  /** Whether the endpoint has rejected the request because the conversation exceeds the model's context. */
  readonly isTooLong: boolean;
  /** Whether other content of the conversation may have caused the failure, so that a request without it may succeed. */
  readonly isRejected: boolean;
  /** The message without the endpoint's own words, for an endpoint that has failed or is limiting requests. */
  readonly summary?: string;
  /** Set if the endpoint accepts no requests at present. `message` is its own explanation. */
  readonly limit?: EndpointLimit & { readonly message?: string };
}

/** Message to the thread that sends requests. */
export type ToModelThread =
  | { readonly type: "request"; readonly id: number; readonly request: ModelRequest }
  | { readonly type: "traits"; readonly id: number; readonly endpoint: ModelEndpoint; readonly mayLoad: boolean }
  | { readonly type: "cancel"; readonly id: number }
  /** Parts of this many characters were processed. */
  | { readonly type: "taken"; readonly id: number; readonly units: number };

/** End of a request. */
export type ModelEnd<Answer = ModelAnswer | ModelTraits> = ({ readonly answer: Answer } | { readonly failure: ModelFailure }) & {
  /** Tokens of each billed step, also of a request that has failed. */
  readonly used?: readonly TokenCounts[];
};

/** Everything that has happened in the thread since its last message. */
export interface FromModelThread {
  readonly parts: readonly (readonly [id: number, parts: readonly ModelPart[]])[];
  readonly ends: readonly (readonly [id: number, end: ModelEnd])[];
  /** Endpoints that are unavailable, by base URL; null if there is no change. */
  readonly unavailable: readonly string[] | null;
}
