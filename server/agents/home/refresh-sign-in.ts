import { mkdir, rmdir, stat } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { outgoingFetch } from "../../../packages/network/fetch.ts";
import { parsedRecord } from "../../core/util/json.ts";
import { nullIfMissing } from "../../files/workspace/workspace-path.ts";
import type { SignInFile } from "../process/isolation.ts";
import { readHomeFile, writeHomeFile } from "./home-files.ts";
import { dueRequest, TOKEN_GRANTS, withGrantedTokens } from "./token-grants.ts";

const REQUEST_MS = 20_000;
/** Age from which a lock counts as left by a killed process, in ms. */
const STALE_LOCK_MS = 2 * REQUEST_MS;
const LOCK_POLL_MS = 100;

/** Whether the tokens in the original of a shared sign-in expire soon. */
export async function isRefreshDue({ path, source }: SignInFile): Promise<boolean> {
  const grant = TOKEN_GRANTS.get(path);
  return grant !== undefined && dueRequest(grant, (await readHomeFile(source.folder, source.path)) ?? "", Date.now()) !== null;
}

/**
 * Refreshes the original of a shared sign-in at its provider, if its tokens expire soon. Nothing of a session enters the request or the file.
 *
 * @throws Error if the provider grants no tokens, or the folder is not writable.
 */
export async function refreshSignIn({ path, source, tokenUrl }: SignInFile): Promise<void> {
  const grant = TOKEN_GRANTS.get(path);
  const read = async () => (await readHomeFile(source.folder, source.path)) ?? "";
  if (grant === undefined || !(await isRefreshDue({ path, source }))) return;
  await inOneProcess(join(source.folder, `${source.path}.refreshing`), async () => {
    const request = dueRequest(grant, await read(), Date.now());
    if (request === null) return;
    const response = await requestTokens(tokenUrl ?? grant.url, request);
    const current = await read();
    // The operator may have signed out, or in again.
    if (dueRequest(grant, current, Date.now())?.["refresh_token"] !== request["refresh_token"]) return;
    await writeHomeFile(source.folder, source.path, withGrantedTokens(grant, current, response, Date.now()));
  });
}

async function requestTokens(url: string, request: object): Promise<Record<string, unknown>> {
  const response = await outgoingFetch(url, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify(request),
    redirect: "error",
    signal: AbortSignal.timeout(REQUEST_MS),
  });
  const body = parsedRecord(await response.text()) ?? {};
  if (response.ok && typeof body["access_token"] === "string" && body["access_token"] !== "") return body;
  throw new Error(`The provider has not refreshed the sign-in (status ${response.status}). If that persists, sign the agent in again.`);
}

/** Runs a function, or waits for the process that already runs it. The lock is a folder, which also works on the shared files of a cluster. */
async function inOneProcess(lock: string, work: () => Promise<void>): Promise<void> {
  const release = () => rmdir(lock).catch(nullIfMissing);
  const failure = await mkdir(lock).catch((error: NodeJS.ErrnoException) => error);
  if (failure === undefined) return work().finally(release);
  if (failure.code !== "EEXIST") throw failure;
  for (;;) {
    const held = await stat(lock).catch(nullIfMissing);
    if (held === null) return;
    const isStale = Math.abs(Date.now() - held.mtimeMs) > STALE_LOCK_MS;
    if (isStale) await release();
    // The pause also lets others finish removing a stale lock before there is a new one.
    await delay(LOCK_POLL_MS);
    if (isStale) return inOneProcess(lock, work);
  }
}
