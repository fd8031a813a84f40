import { onTestFinished } from "vitest";
import { type ClientOptions, type ClientState, DiminuendoClient, type StateChange } from "../index.ts";
import { StoppedClock } from "./clock.ts";

/** Creates a client with short delays between attempts, without connecting it. It is closed with the test. */
export function testClient(url: string, options: Partial<ClientOptions> = {}): DiminuendoClient {
  const client = new DiminuendoClient({ url, reconnect: { minDelayMs: 1, maxDelayMs: 20 }, ...options });
  onTestFinished(() => client.close());
  return client;
}

/** Resolves when a client next enters a state. */
export function nextState(client: DiminuendoClient, state: ClientState): Promise<StateChange> {
  return new Promise((resolve) => {
    const stop = client.on("state", (change) => {
      if (change.state !== state) return;
      stop();
      resolve(change);
    });
  });
}

/** Provides a global event target, as in a browser, for `online` events. It is removed with the test. */
export function pretendWindow(): EventTarget {
  const page = new EventTarget();
  const names = ["addEventListener", "removeEventListener"] as const;
  for (const name of names) Object.assign(globalThis, { [name]: page[name].bind(page) });
  onTestFinished(() => {
    for (const name of names) Reflect.deleteProperty(globalThis, name);
  });
  return page;
}

/** Stops the clock and the timeouts of this process until the test ends. */
export function stopClock(): StoppedClock {
  const clock = new StoppedClock();
  onTestFinished(() => clock.resume());
  return clock;
}

/** Polls until a condition holds, if no event reports it. */
export async function until(holds: () => boolean): Promise<void> {
  while (!holds()) await new Promise((resolve) => setTimeout(resolve, 1));
}

/** Returns the error with which a promise is rejected. */
export async function rejection(promise: Promise<unknown>): Promise<Error> {
  return promise.then(
    () => {
      throw new Error("It was not rejected.");
    },
    (error: Error) => error,
  );
}

/** Returns all items of a loop. */
export async function all<Item>(items: AsyncIterable<Item>): Promise<Item[]> {
  const taken: Item[] = [];
  for await (const item of items) taken.push(item);
  return taken;
}
