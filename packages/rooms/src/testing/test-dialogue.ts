import { onTestFinished } from "vitest";
import type { PredefinedRooms } from "../event-types.ts";
import { createDialogue, createSilentLogger, type DialogueConfig, type HooksConfig, type LogEntry, Ok } from "../index.ts";
import { Peer } from "./peer.ts";

/** Takes the token for the ID of the user. */
const BY_TOKEN: HooksConfig["socket"] = { authenticate: ({ authData }) => Ok({ jwt: { sub: String(authData["token"]) } }) };

/** Starts the embedded library in this process, until the end of the test. */
export async function testDialogue<const Rooms extends PredefinedRooms>(config: Omit<DialogueConfig<Rooms>, "app">) {
  const errors: LogEntry[] = [];
  const logger = { ...createSilentLogger(), error: (entry: LogEntry) => errors.push(entry) };
  const dialogue = createDialogue({ port: 0, host: "127.0.0.1", logger, ...config, hooks: { socket: { ...BY_TOKEN }, ...config.hooks } });
  onTestFinished(() => dialogue.stop());
  await dialogue.start();
  const url = `http://127.0.0.1:${dialogue.port}`;
  return { dialogue, url, errors, connect: (token: string) => Peer.connect(url, { token }) };
}
