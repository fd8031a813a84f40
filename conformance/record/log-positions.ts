import type { Json } from "../trace/format.ts";
import { isObject } from "../trace/match.ts";
import { jsonOrText } from "../wire/body.ts";
import type { Observed } from "./relay/observed.ts";

const POSITION_FIELDS = ["afterSeq", "beforeSeq", "seq", "sinceRevision", "since"];

/** Returns the log positions that the client sends. They differ between runs. */
export function logPositionsIn(observed: readonly Observed[]): number[] {
  return observed.flatMap((one) => {
    switch (one.kind) {
      case "sent":
        return positionsInValue(jsonOrText(Buffer.from(one.text)));
      case "request":
        return [...positionsInValue(jsonOrText(Buffer.from(one.body))), ...positionsInQuery(one.path), ...positionsInHeaders(one.headers)];
      case "opened":
        return [...positionsInQuery(one.path), ...positionsInHeaders(one.headers)];
      default:
        return [];
    }
  });
}

function positionsInValue(value: Json): number[] {
  if (Array.isArray(value)) return value.flatMap(positionsInValue);
  if (!isObject(value)) return [];
  return Object.entries(value).flatMap(([name, one]) =>
    POSITION_FIELDS.includes(name) && typeof one === "number" ? [one] : positionsInValue(one),
  );
}

function positionsInQuery(path: string): number[] {
  const query = new URLSearchParams(path.split("?")[1] ?? "");
  return POSITION_FIELDS.flatMap((name) => query.getAll(name).map(Number));
}

function positionsInHeaders(headers: Readonly<Record<string, string>>): number[] {
  const last = headers["last-event-id"];
  return last === undefined ? [] : [Number(last)];
}
