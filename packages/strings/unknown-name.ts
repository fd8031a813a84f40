import { nearestName } from "./nearest-name.ts";

/** Length above which a name is not compared. No known name is that long, and comparing takes quadratic time. */
const MAX_COMPARED_LENGTH = 40;

/** Describes a name that is not known, to follow that name or its path. Pure. @param noun for example `field` */
export function unknownNameProblem(name: string, known: readonly string[], noun = "field"): string {
  const nearest = name.length > MAX_COMPARED_LENGTH ? undefined : nearestName(name, known);
  if (nearest !== undefined) return `is not a known ${noun}. The nearest known one is ${nearest}`;
  return `is not a known ${noun}. ${known.length === 0 ? "There are none here" : `The known ones are ${known.join(", ")}`}`;
}
