import { join } from "node:path";

/** Returns the folder of the identity process within `DATA_DIR`, or within `FILES_DIR` of a cluster. */
export function identityFolder(root: string): string {
  return join(root, "identity");
}
