import { SCALARS } from "../../../../generated/gateway/scalars.ts";

const HASH = new RegExp(SCALARS.ContentHash.pattern);

/** Whether a name is the hash by which content is stored. */
export function isHash(name: string): boolean {
  return HASH.test(name);
}
