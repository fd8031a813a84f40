import { v5 as uuidv5 } from "uuid";

const NAMESPACE = "8f0f6a0e-5d0b-4c53-9a47-0c1f3b7e2d19";

/** Returns a UUID that is the same for the same names, so that a repeated import finds what it has added. */
export function derivedId(...names: readonly (string | number)[]): string {
  return uuidv5(JSON.stringify(names), NAMESPACE);
}
