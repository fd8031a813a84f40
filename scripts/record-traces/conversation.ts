import { readFileSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import type { Observed } from "../../conformance/record/relay/recording.ts";
import type { JsonObject, TraceHeader } from "../../conformance/trace/format.ts";
import { objectMembers } from "../../conformance/trace/match.ts";
import { ROOT } from "../build/bundles.ts";
import type { Rig } from "../verify-agents/rig/rig.ts";
import { type AwaitedResponse, filtered } from "./essentials.ts";

/** Time limit of each wait of a client. */
export const TIMEOUT_MS = 60_000;

/** The surroundings of a conversation. */
export interface Scene {
  readonly rig: Rig;
  /** Values that become the variables of the same names, which each replay sets. */
  readonly names: { readonly tenant: string; readonly repositoryFolder: string };
  token(identity: string): Promise<string>;
}

/** A conversation of real programs that becomes a trace. */
export interface Conversation extends Pick<TraceHeader, "env" | "nodes"> {
  readonly id: string;
  readonly trace: string;
  readonly covers: readonly string[];
  /** Real agent that it needs. */
  readonly agent?: "claude" | "codex";
  /** True if the agent has reached its usage limit. The gateway remembers that, so the conversation gets its own. */
  readonly reachesLimit?: boolean;
  /** True if the client sends tokens. Without an agent, it then gets its own tenant on a gateway of the suite. */
  readonly authenticates?: boolean;
  readonly isPortable?: boolean;
  /** True if the frames that `adapt` keeps have a fixed order. A replay then passes over all others. */
  readonly isOrdered?: boolean;
  /** Responses that a client of REST awaits. If present, the trace keeps only the essentials of all responses. */
  readonly awaited?: readonly AwaitedResponse[];
  /** Talks to the recorder at `url`. Returns the name and version of the client. */
  run(url: string, scene: Scene): Promise<string>;
  /** Replaces what a replay cannot have, such as a real agent or a folder of this machine. */
  adapt?(observed: readonly Observed[], rig: Rig): Observed[];
}

/** Returns the name and version of a package. @param folder relative to the repository */
export function packageName(folder: string): string {
  const { name, version } = JSON.parse(readFileSync(join(ROOT, folder, "package.json"), "utf8")) as { name: string; version: string };
  return `${name} ${version}`;
}

/** Replaces fields of all frames and JSON bodies, at any depth. `undefined` removes a field. */
export function withFields(
  observed: readonly Observed[],
  replace: (name: string, value: unknown, parent: JsonObject) => unknown,
): Observed[] {
  function reviver(this: JsonObject, name: string, value: unknown): unknown {
    return replace(name, value, this);
  }
  return observed.map((one) => {
    if (one.kind === "sent") return { ...one, text: JSON.stringify(JSON.parse(one.text, reviver)) };
    if (one.kind === "request") {
      const body = one.body.startsWith("{") ? JSON.stringify(JSON.parse(one.body, reviver)) : one.body;
      return { ...one, body, answer: JSON.parse(JSON.stringify(one.answer), reviver) };
    }
    return one.kind === "received" ? { ...one, frame: JSON.parse(JSON.stringify(one.frame), reviver) } : one;
  });
}

/** Keeps only the named fields in the content of the JSON-RPC frames that the client has received. */
export function withReceivedFields(observed: readonly Observed[], names: readonly string[]): Observed[] {
  return observed.map((one) => {
    if (one.kind !== "received") return one;
    const { params, result, error, ...frame } = objectMembers(one.frame);
    for (const [part, value] of Object.entries({ params, result, error })) {
      if (value !== undefined) frame[part] = filtered(value, (name) => names.includes(name)) ?? {};
    }
    return { ...one, frame };
  });
}

/** Removes the folder in which an ACP client has worked. */
export function withoutFolder(observed: readonly Observed[]): Observed[] {
  return withFields(observed, (name, value) => {
    if (name === "folderId" || name === "inPlace") return undefined;
    return typeof value === "string" ? value.replaceAll(homedir(), "/project") : value;
  });
}

/** Waits for a call that has to fail. @throws Error if it succeeds */
export function rejection(call: Promise<unknown>): Promise<void> {
  return call.then(
    (result) => Promise.reject(new Error(`Expected an error, but received ${JSON.stringify(result)}.`)),
    () => undefined,
  );
}
