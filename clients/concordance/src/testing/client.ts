import { onTestFinished } from "vitest";
import { type ClientOptions, ConcordanceClient } from "../client.ts";

/** A client that is closed when the test is over. */
export function testClient(addresses: readonly string[], options: Partial<ClientOptions> = {}): ConcordanceClient {
  const client = new ConcordanceClient({ addresses, apiKey: "dev", timeoutMs: 5000, ...options });
  onTestFinished(() => client.close());
  return client;
}

/** Options of a client whose timeout is longer than any test, so that a call that waits for it fails the test. */
export const WITHOUT_TIMEOUT = { timeoutMs: 3_600_000 } as const;

/** Options of `expect.poll` with a long timeout for slow machines. */
export const PATIENTLY = { timeout: 100_000 } as const;
