import { join } from "node:path";
import type { AcpAgent } from "../../../generated/gateway/types.ts";
import { ON_DISK, type SmallFiles } from "../../core/util/small-files.ts";
import { KNOWN_HOMES } from "../known-agents.ts";
import type { HomeFile, SignInFile } from "../process/isolation.ts";
import { readHomeFile } from "./home-files.ts";
import { TOKEN_GRANTS } from "./token-grants.ts";

/** Returns the folder with a tenant's copy of a stored sign-in. `SignInStore` deletes it together with the sign-in. Pure. */
export function tenantCopyOf(signInFolder: string, tenantId: string): string {
  return join(`${signInFolder}.tenants`, tenantId);
}

/**
 * Prepares a file of the operator's sign-in for a session, which never writes to it. The gateway cannot refresh the tokens of an unknown
 * agent, so each tenant has a copy that its sessions refresh.
 */
export async function shareSignIn(file: HomeFile, entry: AcpAgent, tenantId: string, files: SmallFiles = ON_DISK): Promise<SignInFile> {
  const { path, source } = file;
  if (KNOWN_HOMES.some(({ signIn }) => signIn.includes(path))) return withTokenUrl(file, entry);
  const folder = tenantCopyOf(source.folder, tenantId);
  const original = await readHomeFile(source.folder, source.path);
  if (original !== null && (await readHomeFile(folder, path)) === null) {
    await files.create(join(folder, path), original);
    // A sign-out meanwhile has not seen the copy.
    if ((await readHomeFile(source.folder, source.path)) === null) await files.remove(folder);
  }
  return { path, source: { folder, path }, isOwn: true };
}

/** Returns the files of a stored sign-in whose tokens the gateway can refresh. They need not exist. Pure. */
export function refreshableFiles(folder: string, entry: AcpAgent): SignInFile[] {
  return [...TOKEN_GRANTS.keys()].map((path) => withTokenUrl({ path, source: { folder, path } }, entry));
}

function withTokenUrl(file: HomeFile, { env }: AcpAgent): SignInFile {
  const tokenUrl = env?.[TOKEN_GRANTS.get(file.path)?.urlVariable ?? ""];
  return tokenUrl ? { ...file, tokenUrl } : file;
}
