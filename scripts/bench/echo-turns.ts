import { GatewayClient } from "./gateway-client.ts";

/** Requests per connection, below the rate limit. */
export const PER_CONNECTION = 25;

/** Runs echo turns one after the other. Returns the time from `run_turn` to `turn_complete` of each, in ms. */
export async function echoTurns(port: number, count: number): Promise<number[]> {
  const samples: number[] = [];
  while (samples.length < count) {
    const client = await GatewayClient.connect(port);
    const sessionId = await client.createSession("echo");
    await client.request({ type: "join_session", sessionId });
    for (let turn = 0; turn < PER_CONNECTION; turn++) {
      const start = performance.now();
      await client.runTurn(sessionId, "The quick brown fox jumps over the lazy dog.");
      samples.push(performance.now() - start);
    }
    client.close();
  }
  return samples;
}
