import { createWriteStream, existsSync } from "node:fs";
import { rename, rm } from "node:fs/promises";
import { pipeline } from "node:stream/promises";
import { ConcordanceError, ConnectionError, type ErrorData } from "#concordance-client";
import { directFetchTrusting } from "../../packages/network/fetch.ts";
import { isAddress } from "../wire/address.ts";
import { verifyBackup } from "./backup-file.ts";
import type { Run } from "./command.ts";
import { EXIT } from "./command.ts";
import type { CommandLine } from "./command-line.ts";
import { authoritiesOf, withClient } from "./with-client.ts";

/** Error response of a node. */
interface ErrorResponse {
  readonly error: ErrorData & { readonly message: string };
}

export const backup: Run = async (line, terminal) => {
  const file = line.argument(0);
  if (existsSync(file)) throw new Error(`${file} already exists. Remove it, or choose another name.`);
  // Rename the file only when it is complete.
  const part = `${file}.part`;
  try {
    await download(await nodesOf(line), line, part);
    const { revision, records } = verifyBackup(part);
    await rename(part, file);
    await terminal.print(`${file}: revision ${revision}, ${records} records, verified`);
    return EXIT.DONE;
  } catch (error) {
    if (!(error instanceof ConcordanceError) || error.code !== "NO_LEADER") throw error;
    const remedy = 'If most nodes are lost permanently, stop a remaining one and run "concordance recover" on its data folder.';
    throw new ConcordanceError(error.code, `${error.message} A backup requires a leader. ${remedy}`);
  } finally {
    await rm(part, { force: true });
  }
};

/** Returns the URLs to try: first the leader, whose state is the most recent. Requires a leader. */
async function nodesOf(line: CommandLine): Promise<readonly string[]> {
  return withClient(line, async (client) => {
    const { leader, members } = await client.status({ consistency: "linearizable" });
    const leading = members.filter(({ nodeId, address }) => nodeId === leader && isAddress(address)).map(({ address }) => address);
    return [...leading, ...line.addresses].map((address) => client.urlOf(address));
  });
}

/**
 * Downloads the state from the first node that can be reached. @throws ConnectionError; ConcordanceError; Error of the file
 * system
 */
async function download(urls: readonly string[], line: CommandLine, file: string): Promise<void> {
  const fetch = directFetchTrusting(authoritiesOf(line));
  for (const url of urls) {
    const response = await fetch(`${url}/api/v1/snapshot`, { headers: { authorization: `Bearer ${line.apiKey}` } }).catch(() => null);
    if (response === null) continue;
    if (!response.ok || response.body === null) throw await readErrorResponse(response);
    await pipeline(response.body, createWriteStream(file, { flush: true }));
    return;
  }
  throw new ConnectionError(`No node could be reached for the backup: ${urls.join(", ")}.`);
}

async function readErrorResponse(response: Response): Promise<Error> {
  const body = (await response.json().catch(() => null)) as ErrorResponse | null;
  if (body === null) return new Error(`The node responded with status ${response.status}.`);
  const { code, message, ...data } = body.error;
  return new ConcordanceError(code, message, data);
}
