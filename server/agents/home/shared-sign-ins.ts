import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import type { AcpAgent } from "../../../generated/gateway/types.ts";
import { KNOWN_HOMES } from "../known-agents.ts";
import type { HomeFile, SignInFile } from "../process/isolation.ts";
import { readHomeFile, writeHomeFile } from "./home-files.ts";
import { TOKEN_GRANTS } from "./token-grants.ts";

/** Returns the folder with a tenant's copy of a stored sign-in. `SignInStore` deletes it together with the sign-in. Pure. */
export function tenantCopyOf(signInFolder: string, tenantId: string): string {
  return join(`${signInFolder}.tenants`, tenantId);
}

/**
 * Prepares a file of the operator's sign-in for a session, which never writes to it. The gateway cannot refresh the tokens of an unknown
 * agent, so each tenant has a copy that its sessions refresh.
 */
export async function shareSignIn(file: HomeFile, { env }: AcpAgent, tenantId: string): Promise<SignInFile> {
  const { path, source } = file;
  if (KNOWN_HOMES.some(({ signIn }) => signIn.includes(path))) {
    const tokenUrl = env?.[TOKEN_GRANTS.get(path)?.urlVariable ?? ""];
    return tokenUrl ? { ...file, tokenUrl } : file;
  }
  const folder = tenantCopyOf(source.folder, tenantId);
  const original = await readHomeFile(source.folder, source.path);
  if (original !== null && (await readHomeFile(folder, path)) === null) {
    await mkdir(folder, { recursive: true, mode: 0o700 });
    await writeHomeFile(folder, path, original);
  }
  return { path, source: { folder, path }, isOwn: true };
}
