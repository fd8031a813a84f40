import type { ProtocolDocument } from "@diminuendo/typespec-protocol/model";
import type { Trace } from "../trace/format.ts";
import { type Item, itemKey, specItems } from "./items.ts";
import { exercisedItems, type Surface } from "./touches.ts";

/** An item of the spec with the traces that exercise it. */
export interface Covered extends Item {
  traces: string[];
  /** For an error code: the surfaces on which traces expect it. */
  surfaces: Surface[];
}

/** An item that no trace exercises, with the reason. */
export interface CoverageException {
  /** Kind and name as in the table. */
  kind: string;
  name: string;
  reason: string;
}

/** Lists the items of the spec with the traces that exercise each, in spec order. */
export function coverageOf(document: ProtocolDocument, traces: readonly Trace[]): Covered[] {
  const touched = traces.map((trace) => ({ id: trace.id, touches: exercisedItems(document, trace) }));
  return specItems(document).map((item) => {
    const touching = touched.filter(({ touches }) => touches.has(itemKey(item)));
    const surfaces = new Set(touching.flatMap(({ touches }) => [...(touches.get(itemKey(item)) ?? [])]));
    return { ...item, traces: touching.map(({ id }) => id).sort(), surfaces: [...surfaces].sort() };
  });
}

/** Reports items that no trace exercises, and invalid exceptions. */
export function gapsIn(covered: readonly Covered[], exceptions: readonly CoverageException[]): string[] {
  const names = ({ kind, name }: { kind: string; name: string }) => `${kind} ${name}`;
  const excused = new Set(exceptions.map(names));
  const byName = new Map(covered.map((item) => [names(item), item]));
  return [
    ...covered
      .filter((item) => item.isNeeded && item.traces.length === 0 && !excused.has(names(item)))
      .map((item) => `No trace exercises the ${names(item)}.`),
    ...exceptions.flatMap((exception) => {
      const item = byName.get(names(exception));
      if (item === undefined) return [`The spec has no ${names(exception)}: remove it from the exceptions.`];
      if (item.traces.length > 0) return [`The ${names(item)} is exercised by ${item.traces[0]}: remove it from the exceptions.`];
      return exception.reason.trim() === "" ? [`The exception for the ${names(item)} has no reason.`] : [];
    }),
  ];
}
