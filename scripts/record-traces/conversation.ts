import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Observed } from "../../conformance/record/relay/recording.ts";
import type { JsonObject } from "../../conformance/trace/format.ts";
import { ROOT } from "../build/bundles.ts";
import type { AgentName } from "../verify-agents/rig/agents.ts";
import type { Rig } from "../verify-agents/rig/rig.ts";

/** A conversation of real programs that becomes a trace. */
export interface Conversation {
  readonly id: string;
  readonly trace: string;
  readonly covers: readonly string[];
  /** Real agent that it needs. */
  readonly agent?: AgentName;
  readonly isPortable: boolean;
  /** Talks to the recorder at `url`. Returns the names and versions of the programs. */
  run(url: string, rig: Rig): Promise<string>;
  /** Replaces what a replay cannot have, such as a real agent or a folder of this machine. */
  adapt?(observed: readonly Observed[], rig: Rig): Observed[];
}

/** Returns the name and version of a package. @param folder relative to the repository */
export function packageName(folder: string): string {
  const { name, version } = JSON.parse(readFileSync(join(ROOT, folder, "package.json"), "utf8")) as { name: string; version: string };
  return `${name} ${version}`;
}

/** Replaces fields of all frames, at any depth. `undefined` removes a field. */
export function withFields(
  observed: readonly Observed[],
  replace: (name: string, value: unknown, parent: JsonObject) => unknown,
): Observed[] {
  function reviver(this: JsonObject, name: string, value: unknown): unknown {
    return replace(name, value, this);
  }
  return observed.map((one) => {
    if (one.kind === "sent") return { ...one, text: JSON.stringify(JSON.parse(one.text, reviver)) };
    return one.kind === "received" ? { ...one, frame: JSON.parse(JSON.stringify(one.frame), reviver) } : one;
  });
}
