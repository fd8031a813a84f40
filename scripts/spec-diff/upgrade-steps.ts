import type { Change } from "./change.ts";
import type { ProtocolChanges } from "./classify.ts";

/** Matches the parts of a path that are no names: an item of an array or tuple, a value of a record, a parameter of a route. */
const UNNAMED = /^(?:[-*]?|\d+|\{.*\})$/;

/** Returns the name under which users know the subject of a change: a query parameter, or the last segment of a route or field. */
export function nameOf({ path }: Pick<Change, "path">): string {
  const [subject = "", detail = ""] = path.replace(/^[A-Z]+ (?=\/)/, "").split(" ");
  const segments = (detail.startsWith("?") ? detail.slice(1) : subject).split("/");
  return segments.findLast((segment) => !UNNAMED.test(segment)) ?? subject;
}

/** Returns true if the section "Unreleased" has the name in backticks. Prose does not count, because many names are common words. */
export function isMentioned(name: string, changelog: string): boolean {
  const unreleased = changelog.split(/^## /m).find((section) => section.startsWith("Unreleased")) ?? "";
  const words = (text: string) => ` ${text.replaceAll(/[^\w-]+/g, " ")} `;
  return unreleased.match(/`[^`]+`/g)?.some((code) => words(code).includes(words(name))) ?? false;
}

/** Returns the names that break without an upgrade step in the changelog. */
export function missingSteps(protocols: readonly ProtocolChanges[], changelog: string): string[] {
  const names = protocols.flatMap(({ changes }) => changes.filter(({ breaking }) => breaking).map(nameOf));
  return [...new Set(names)].filter((name) => !isMentioned(name, changelog));
}
