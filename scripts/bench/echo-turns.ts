import { GatewayClient } from "./gateway-client.ts";
import { joinSession, runTurns } from "./whole/echo-load.ts";

/** Requests per connection, below the rate limit. */
export const PER_CONNECTION = 25;

/** Runs echo turns one after the other. Returns the time from `run_turn` to `turn_complete` of each, in ms. */
export async function echoTurns(port: number, count: number): Promise<number[]> {
  const samples: number[] = [];
  while (samples.length < count) {
    const client = await GatewayClient.connect(port);
    const session = await joinSession(client, await client.createSession("echo"));
    for (let turn = 0; turn < PER_CONNECTION; turn++) {
      const start = performance.now();
      await runTurns(session, 1);
      samples.push(performance.now() - start);
    }
    client.close();
  }
  return samples;
}
