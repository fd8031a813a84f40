import { createHash } from "node:crypto";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { expect } from "vitest";
import type { NewSession, Session } from "../../../../generated/gateway/types.ts";
import { entriesBelow } from "../../../core/util/files.ts";
import { runShell, shellAgents } from "../../../test/fixtures/git-repository.ts";
import { useGateway } from "../../../test/fixtures/shared-gateway.ts";

/** Returns a gateway whose agent runs its prompt in a shell. It is shared unless the test gives variables or a folder. */
export async function startClones(env: Record<string, string> = {}, dataDir?: string) {
  const gateway = await useGateway({
    catalogue: shellAgents(),
    ...(Object.keys(env).length > 0 && { env }),
    ...(dataDir !== undefined && { dataDir }),
    config: { integrationNetworks: ["127.0.0.1"] },
  });
  const client = await gateway.connect();
  return {
    gateway,
    client,
    /** Creates a session, and waits for the end of its clone. */
    async open(given: NewSession): Promise<Session & { workspace: string }> {
      const response = await gateway.request("POST", "/api/v1/sessions", { body: { agentType: "shell", ...given } });
      const created = (await response.json()) as Session;
      expect(response.status, JSON.stringify(created)).toBe(201);
      const { session } = await client.next(
        "session_updated",
        ({ session }) => session.id === created.id && session.source?.state !== "cloning",
      );
      expect(session.source?.state, session.source?.message).toBe("ready");
      return { ...session, workspace: join(gateway.dataDir, "sessions", session.id, "workspace") };
    },
    async shell(sessionId: string, command: string): Promise<string> {
      await client.join(sessionId);
      return runShell(client, sessionId, command);
    },
  };
}

/** Returns the path of each entry below a folder, with the hash of each file. */
export async function fingerprint(folder: string): Promise<string[]> {
  const entries = await entriesBelow(folder);
  const lines = entries.map(async (entry) => {
    const path = join(entry.parentPath, entry.name);
    const content = entry.isFile() ? await readFile(path) : "";
    return `${path} ${createHash("sha256").update(content).digest("hex")}`;
  });
  return (await Promise.all(lines)).sort();
}
