import { isDeepStrictEqual } from "node:util";
import type { Json, JsonObject } from "../trace/format.ts";
import { isObject, valueAt } from "../trace/match.ts";
import { reference } from "./known-values.ts";

/** A streamed text that may continue. */
interface Open {
  on: string;
  from: JsonObject | null;
  /** Pattern of its frames, without the text. */
  pattern: Json;
  pointer: string;
  text: string;
  write: (text: string) => Json;
}

/** Collects the steps of a trace. The chunks of a streamed text become one step, written when the text is complete. */
export class Steps {
  readonly #steps: JsonObject[] = [];
  readonly #open: Open[] = [];

  add(step: JsonObject): void {
    const { on } = step;
    const isEnd = step["close"] !== undefined || step["closed"] !== undefined;
    if (isEnd) this.#finish((one) => one.on === on);
    this.#steps.push(step);
  }

  receive(on: string, receive: Json, from: JsonObject | null): void {
    this.#finish((one) => one.on === on && isDeepStrictEqual(one.from, from));
    this.#steps.push({ on, receive: this.#capturedFirst(receive), ...(from === null ? {} : { from }) });
  }

  /** Adds a frame with a chunk of text at a JSON Pointer. */
  piece(on: string, whole: Json, from: JsonObject | null, pointer: string, write: (text: string) => Json, frame: Json): void {
    const pattern = without(whole, pointer);
    const text = String(valueAt(frame, pointer));
    const last = this.#open.find((one) => one.on === on && isDeepStrictEqual(one.from, from));
    if (last !== undefined && last.pointer === pointer && isDeepStrictEqual(withoutCaptures(last.pattern), withoutCaptures(pattern))) {
      last.text += text;
      return;
    }
    this.#finish((one) => one === last);
    this.#open.push({ on, from, pattern, pointer, text, write });
  }

  all(): JsonObject[] {
    this.#finish(() => true);
    return this.#steps;
  }

  /**
   * Moves captures to the first step that is written. A complete text is written before one that started earlier and still
   * continues, so the later step may have to capture the variables of the earlier one.
   */
  #capturedFirst(pattern: Json): Json {
    let first = pattern;
    for (const one of this.#open) {
      for (const [name, capture] of capturesIn(one.pattern)) {
        const replaced = replaceFirst(first, reference(name), capture);
        if (replaced === null) continue;
        first = replaced;
        one.pattern = replaceFirst(one.pattern, capture, reference(name)) ?? one.pattern;
      }
    }
    return first;
  }

  #finish(isMeant: (one: Open) => boolean): void {
    for (const one of this.#open.filter(isMeant)) {
      this.#open.splice(this.#open.indexOf(one), 1);
      const { on, from, pointer, text, write } = one;
      const pattern = this.#capturedFirst(one.pattern);
      const name = pointer.lastIndexOf("/") === 0 ? pointer.slice(1) : pointer;
      this.#steps.push({ on, repeat: pattern, joined: { [name]: write(text) }, ...(from === null ? {} : { from }) });
    }
  }
}

function without(value: Json, pointer: string): Json {
  const [, first = "", ...rest] = pointer.split("/");
  if (!isObject(value)) return value;
  const { [first]: inner, ...others } = value;
  return rest.length === 0 || inner === undefined ? others : { ...value, [first]: without(inner, `/${rest.join("/")}`) };
}

/** Returns the matchers in a pattern that capture a variable, by its name. */
function capturesIn(pattern: Json): [string, JsonObject][] {
  if (Array.isArray(pattern)) return pattern.flatMap(capturesIn);
  if (!isObject(pattern)) return [];
  return typeof pattern["as"] === "string" ? [[pattern["as"], pattern]] : Object.values(pattern).flatMap(capturesIn);
}

/** Replaces the first part of a value that equals `one` by `other`; returns null if there is none. */
function replaceFirst(value: Json, one: Json, other: Json): Json | null {
  if (isDeepStrictEqual(value, one)) return other;
  if (Array.isArray(value)) {
    const at = value.findIndex((part) => replaceFirst(part, one, other) !== null);
    return at < 0 ? null : value.with(at, replaceFirst(value[at] ?? null, one, other));
  }
  if (!isObject(value)) return null;
  for (const [name, part] of Object.entries(value)) {
    const replaced = replaceFirst(part, one, other);
    if (replaced !== null) return { ...value, [name]: replaced };
  }
  return null;
}

/** Replaces captures by references to their variables, for the repetition of a pattern. */
function withoutCaptures(pattern: Json): Json {
  if (Array.isArray(pattern)) return pattern.map(withoutCaptures);
  if (!isObject(pattern)) return pattern;
  if (typeof pattern["as"] === "string" && pattern["$is"] === "integer") return { $is: "integer" };
  if (typeof pattern["as"] === "string" && typeof pattern["$is"] === "string") return reference(pattern["as"]);
  return Object.fromEntries(Object.entries(pattern).map(([name, one]) => [name, withoutCaptures(one)]));
}
