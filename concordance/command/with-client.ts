import { ConcordanceClient } from "#concordance-client";
import { parseExact } from "../../packages/json/exact-json.ts";
import { followCertificates, pemProblem } from "../../packages/network/pem.ts";
import { type CommandLine, UsageError } from "./command-line.ts";

/** Timeout of a command, in ms. Longer than an election and longer than the timeout of a proposal. */
const TIMEOUT_MS = 6000;

/**
 * Runs an action with a client and closes the client. @throws UsageError if the addresses are not valid, and the errors of the
 * action
 */
export async function withClient<Result>(line: CommandLine, action: (client: ConcordanceClient) => Promise<Result>): Promise<Result> {
  const client = clientOf(line);
  try {
    return await action(client);
  } finally {
    client.close();
  }
}

/** Returns the authorities of `--tls-ca`, if it is given. @throws UsageError */
export function authoritiesOf({ caFile }: CommandLine): (() => string) | undefined {
  try {
    return caFile === undefined ? undefined : followCertificates(caFile);
  } catch (error) {
    throw new UsageError(`The file of --tls-ca (CONCORDANCE_TLS_CA) ${pemProblem(error)}.`);
  }
}

function clientOf(line: CommandLine): ConcordanceClient {
  const { addresses, apiKey } = line;
  const ca = authoritiesOf(line);
  try {
    return new ConcordanceClient({ addresses, apiKey, ca, timeoutMs: TIMEOUT_MS, parseJson: parseExact });
  } catch (error) {
    throw new UsageError((error as Error).message);
  }
}
