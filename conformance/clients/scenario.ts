import { readdirSync, readFileSync } from "node:fs";
import { matchesGlob } from "node:path";
import type { Json } from "./protocol.ts";

/** An action or assertion, identified by its first key. */
export type Step =
  | DoStep
  | { readonly result: string; readonly is?: unknown }
  | { readonly fails: string; readonly with: unknown }
  | { readonly pending: string }
  | { readonly heard: string; readonly items: readonly unknown[] }
  | { readonly state: string; readonly with?: unknown }
  | { readonly accept: AcceptRules }
  | { readonly refuse: number }
  | { readonly greet: Json }
  | { readonly expect: unknown; readonly as?: string; readonly after?: string; readonly atLeastMs?: number }
  | { readonly expectAll: readonly { readonly is: unknown; readonly as: string }[] }
  | { readonly reply: string; readonly with: Json }
  | { readonly snapshot: string; readonly with?: Json }
  | { readonly send: readonly unknown[] }
  | { readonly serve: readonly unknown[] }
  | { readonly append: readonly unknown[] }
  | { readonly text: string }
  | { readonly binary: string }
  | { readonly drop: true }
  | { readonly close: number }
  | { readonly closed: true }
  | { readonly stream: unknown }
  | { readonly problem: { readonly status: number; readonly code: string } }
  | { readonly entries: readonly (number | Json)[] }
  | { readonly events: readonly unknown[] }
  | { readonly position: number }
  | { readonly sse: string }
  | { readonly end: true }
  | { readonly hangUp: true }
  | { readonly hungUp: true }
  | { readonly quiet: number };

/** A command with its parameters. */
export interface DoStep {
  readonly do: string;
  readonly as?: string;
}

/** Conditions for accepting a connection. */
export interface AcceptRules {
  readonly atLeastMs?: number;
  readonly atMostMs?: number;
  readonly subprotocol?: unknown;
  readonly authorization?: unknown;
}

export interface Scenario {
  /** Name of the file. */
  readonly name: string;
  /** The guarantee that is tested. */
  readonly title: string;
  /** Options of the client. */
  readonly options: Json;
  readonly steps: readonly Step[];
}

const FOLDER = new URL("./scenarios/", import.meta.url);

/** Reads the scenarios whose name matches one of the patterns; all of them if there are no patterns. */
export function readScenarios(patterns: readonly string[]): Scenario[] {
  return readdirSync(FOLDER)
    .filter((file) => file.endsWith(".json"))
    .map((file) => file.slice(0, -".json".length))
    .filter((name) => patterns.length === 0 || patterns.some((pattern) => matchesGlob(name, pattern)))
    .sort()
    .map((name) => {
      const { title, options = {}, steps } = JSON.parse(readFileSync(new URL(`${name}.json`, FOLDER), "utf8")) as Scenario;
      return { name, title, options, steps };
    });
}
