import { createHash } from "node:crypto";
import type { Isolation } from "../../agents/process/isolation.ts";

/** Returns a value that changes when the operator changes the rules of a sandbox; undefined without a sandbox. */
export function isolationDigest(isolation: Isolation | undefined): string | undefined {
  if (isolation === undefined) return undefined;
  const { launcher, read, hosts, limits, isRequired } = isolation;
  return createHash("sha256")
    .update(JSON.stringify([launcher, read, hosts, limits, isRequired]))
    .digest("base64url");
}
