import { methods } from "@agentclientprotocol/sdk";

const { session, elicitation, fs, terminal } = methods.client;

/** Requests that wait for a user or a command. */
const SLOW_METHODS: ReadonlySet<string> = new Set([session.requestPermission, elicitation.create, terminal.waitForExit]);

/** Requests that wait for the client if it provides files and terminals. */
const SLOW_HOSTED_METHODS: ReadonlySet<string> = new Set([
  fs.readTextFile,
  fs.writeTextFile,
  terminal.create,
  terminal.output,
  terminal.kill,
  terminal.release,
]);

/** Whether a request of an agent waits for a user, a command or a client. Later messages are then handled before it is answered. */
export function isSlowRequest(method: string, isHosted: boolean): boolean {
  return SLOW_METHODS.has(method) || (isHosted && SLOW_HOSTED_METHODS.has(method));
}
