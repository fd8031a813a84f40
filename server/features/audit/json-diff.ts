import type { PatchOperation } from "../../../generated/gateway/types.ts";
import { escapePointer } from "../../core/util/escaping.ts";
import { isRecord } from "../../core/util/objects.ts";

/** Returns the JSON Patch (RFC 6902) that leads from one value to another. Arrays that differ are replaced as a whole. */
export function jsonDiff(before: unknown, after: unknown, path = ""): PatchOperation[] {
  if (!isRecord(before) || !isRecord(after)) {
    return JSON.stringify(before) === JSON.stringify(after) ? [] : [{ op: "replace", path, value: after }];
  }
  const pathOf = (name: string) => `${path}/${escapePointer(name)}`;
  const removed = Object.keys(before).filter((name) => !Object.hasOwn(after, name));
  return [
    ...removed.map((name) => ({ op: "remove", path: pathOf(name) }) as const),
    ...Object.entries(after).flatMap(([name, value]) =>
      Object.hasOwn(before, name) ? jsonDiff(before[name], value, pathOf(name)) : [{ op: "add", path: pathOf(name), value } as const],
    ),
  ];
}
