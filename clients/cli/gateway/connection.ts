import { GatewayError, type Listener, type StateChange } from "#sdk";
import { errorText, UnreachableError, unreachable } from "../failure.ts";

/** A client whose connection is observed. */
interface Connecting {
  connect(): Promise<void>;
  on(type: "state", listener: Listener<StateChange>): () => void;
}

/**
 * Connects without retries: if the gateway is unreachable at the start, its address is probably wrong. Later the client reconnects.
 *
 * @throws UnreachableError, ClosedError; GatewayError TENANT_SUSPENDED
 */
export async function connect(client: Connecting, url: string): Promise<void> {
  const failed = new Promise<never>((_resolve, reject) => {
    const stop = client.on("state", ({ state, error }) => {
      if (state === "open") stop();
      else if (error instanceof GatewayError && error.code === "TENANT_SUSPENDED") reject(error);
      else if (state === "waiting")
        reject(error instanceof GatewayError ? new UnreachableError(errorText(error)) : unreachable(url, error));
    });
  });
  await Promise.race([client.connect(), failed]);
}

/**
 * Rejects with an UnreachableError once the client has been without a connection for some time. Never resolves.
 *
 * @param report called when the connection is lost and when it is back
 */
export function unreachableFor(client: Connecting, ms: number, report: (text: string) => void): Promise<never> {
  return new Promise((_resolve, reject) => {
    let timer: NodeJS.Timeout | undefined;
    client.on("state", ({ state }) => {
      if (state === "open" || state === "closed") {
        if (state === "open" && timer !== undefined) report("Reconnected.");
        clearTimeout(timer);
        timer = undefined;
      } else if (timer === undefined) {
        report("Connection lost. Reconnecting …");
        const message = `The gateway has not been reachable for ${ms / 1000} s. The turn may still be running.`;
        timer = setTimeout(() => reject(new UnreachableError(message)), ms);
      }
    });
  });
}
