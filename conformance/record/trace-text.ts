import { type ProtocolSchemas, schemasOf } from "../runner/check-context.ts";
import { MIN_TOKEN_LENGTH } from "../runner/redact.ts";
import type { Spec } from "../spec/spec.ts";
import type { Json, JsonObject } from "../trace/format.ts";
import { Callers, tokensOf } from "./callers.ts";
import { normalise } from "./normalise.ts";
import { portableObservations, portableStep } from "./portable.ts";
import type { Observed } from "./relay/recording.ts";

/** Description of a recording. */
export interface TraceTextOptions {
  /** Subject in a sentence. */
  trace: string;
  /** Ids of requirements. If empty, uses the requirements that hold for any conversation. */
  covers: readonly string[];
  /** Names and versions of the programs. */
  recordedWith?: string | undefined;
  /** Keeps only what every server must repeat. */
  isPortable?: boolean;
  /** Names of identities by token. */
  identities: ReadonlyMap<string, string>;
  /** Validators of the spec, if already compiled. */
  schemas?: ProtocolSchemas;
}

/**
 * Formats a recording as a trace: a header, then one step per line.
 *
 * @throws Error if the trace would contain a token
 */
export function traceText(spec: Spec, whole: readonly Observed[], options: TraceTextOptions): string {
  const { trace, covers, recordedWith, isPortable, identities, schemas = schemasOf(spec) } = options;
  const observed = isPortable ? portableObservations(whole) : whole;
  const header = { trace, covers: covers.length > 0 ? [...covers] : coversOf(spec, observed), ...(recordedWith ? { recordedWith } : {}) };
  const steps = normalise(spec, schemas, observed, identities);
  const lines = [header, ...(isPortable ? steps.map(portableStep) : steps)];
  const tokens = tokensOf(whole);
  for (const line of lines)
    if (holdsToken(line, tokens)) throw new Error(`The trace would contain a token: ${Object.keys(line).join(", ")}.`);
  return lines.map((line) => `${JSON.stringify(line)}\n`).join("");
}

/** Returns the requirements that hold for any conversation on the recorded protocol. */
function coversOf(spec: Spec, observed: readonly Observed[]): string[] {
  const callers = new Callers(spec, observed, new Map());
  const begun = observed.find((one) => one.kind === "opened" || one.kind === "request");
  if (begun === undefined) return ["WS-FRAME-7"];
  if (callers.service(begun) === "concordance") return ["CC-SHAPE-1"];
  const path = begun.path.split("?")[0];
  const socket = spec.gateway.sockets.find((one) => one.path === path)?.name;
  return [socket === "ws" ? "WS-FRAME-7" : socket === "acp" ? "ACP-RPC-2" : "REST-SHAPE-1"];
}

function holdsToken(value: Json | JsonObject, tokens: readonly string[]): boolean {
  if (Array.isArray(value)) return value.some((one) => holdsToken(one, tokens));
  if (typeof value === "object" && value !== null) return Object.values(value).some((one) => holdsToken(one, tokens));
  return typeof value === "string" && tokens.some((token) => token.length >= MIN_TOKEN_LENGTH && value.includes(token));
}
