/* Finds the new files of the work to which a repair has given a higher number, as a migration needs. Pure. */
import type { TreeChange } from "../../../sessions/changes/tree-diff.ts";
import type { Rename } from "./renames.ts";

/** A path with a part that begins with a number. */
const NUMBERED = /^((?:.*\/)?[a-z]?)(\d+)(.*)$/i;

/**
 * Returns the removal and the addition of each such file. The base has to have added a numbered file to the same folder, and the files of
 * the work have to keep their order.
 *
 * @param changes those of the repair
 */
export function renumbered(
  changes: readonly TreeChange[],
  work: readonly TreeChange[],
  base: readonly TreeChange[],
): [TreeChange, TreeChange][] {
  const removals = new Map(changes.flatMap((change) => (change.after === null ? [[change.path, change]] : [])));
  const targets = Map.groupBy(numberedIn(changes), ({ prefix, rest }) => `${prefix}\0${rest}`);
  const prefixes = new Set(numberedIn(base).map(({ prefix }) => prefix));
  return [...Map.groupBy(numberedIn(work), ({ prefix }) => prefix)].flatMap(([prefix, own]) => {
    const files = own.map(({ change, rest, number }) => {
      const old = removals.get(change.path);
      const moved = old && targets.get(`${prefix}\0${rest}`)?.shift();
      const isMoved = moved !== undefined && moved.number > number && moved.change.after?.mode === old?.before?.mode;
      return isMoved && old
        ? { from: number, to: moved.number, moves: [[old, moved.change] as [TreeChange, TreeChange]] }
        : { from: number, to: number, moves: [] };
    });
    const keepsOrder = files.every(({ from, to }, index) => {
      const next = files[index + 1];
      return next === undefined || Math.sign(next.from - from) === Math.sign(next.to - to);
    });
    return prefixes.has(prefix) && keepsOrder ? files.flatMap(({ moves }) => moves) : [];
  });
}

/** A migration may name its predecessor. Returns the change of that name to the last one that the base has added to its folder. */
export function newPredecessor(path: string, text: string, base: readonly TreeChange[]): Rename[] {
  const added = numberedIn(base).filter(({ prefix }) => prefix === NUMBERED.exec(path)?.[1]);
  const to = /\d+_\w+/.exec(added.at(-1)?.change.path.slice(added[0]?.prefix.length) ?? "")?.[0];
  const from = text.match(/\b\d+_\w+/g)?.find((name) => Number.parseInt(name, 10) + 1 === added[0]?.number);
  return from === undefined || to === undefined ? [] : [{ from, to, of: "path" }];
}

/** Returns the numbered files that some changes add, the lowest first. */
function numberedIn(changes: readonly TreeChange[]): { change: TreeChange; prefix: string; number: number; rest: string }[] {
  const files = changes.flatMap((change) => {
    const [, prefix, digits, rest = ""] = NUMBERED.exec(change.path) ?? [];
    return change.before !== null || prefix === undefined ? [] : { change, prefix, number: Number(digits), rest };
  });
  return files.sort((one, other) => one.number - other.number);
}
