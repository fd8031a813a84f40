import { hash } from "node:crypto";
import type { Gateways } from "./gateways.ts";

/**
 * Returns whether this gateway is the one that takes care of a key. Keys spread evenly, and only those of a gateway that comes or goes move.
 * While the gateways differ on who is there, two may take care of a key: use it to save work, and a claim or a condition for correctness.
 */
export function isResponsible({ id, others }: Pick<Gateways, "id" | "others">, key: string): boolean {
  if (others.length === 0) return true;
  const rankOf = (gateway: string) => hash("sha1", `${gateway} ${key}`);
  const own = rankOf(id);
  return others.every((other) => rankOf(other.id) < own);
}
