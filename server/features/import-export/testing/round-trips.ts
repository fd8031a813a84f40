import { mkdir, writeFile } from "node:fs/promises";
import { dirname } from "node:path";
import { ScriptedAgents } from "../../../agents/testing/scripted-agents.ts";
import { useGateway } from "../../../test/fixtures/shared-gateway.ts";
import { TransferClient } from "./transfer-client.ts";

/** Returns a gateway with scripted agents, and the clients of its owner. */
export async function started() {
  const agents = new ScriptedAgents();
  const gateway = await useGateway({ withTokens: true, catalogue: agents.catalogue });
  return { agents, gateway, ada: new TransferClient(gateway), socket: await gateway.connect("acme~ada") };
}

/** Writes a file, and creates its folders. */
export async function write(path: string, content: string | Buffer): Promise<void> {
  await mkdir(dirname(path), { recursive: true });
  await writeFile(path, content);
}
