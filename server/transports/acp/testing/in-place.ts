import { methods } from "@agentclientprotocol/sdk";
import { folderIdOf } from "../../../sessions/editor-projects.ts";
import { prompt } from "./acp-gateway.ts";
import type { OfficialClient } from "./official-client.ts";

/** A session of an editor whose agent runs its prompt in a shell. */
export interface ProjectSession {
  readonly sessionId: string;
  /** Runs a turn, and returns what the editor was shown as the answer. */
  run(command: string): Promise<string>;
}

/** Opens a session for a folder, as the bridge does. */
export async function openProject(editor: OfficialClient, cwd: string, meta: Record<string, unknown> = {}): Promise<ProjectSession> {
  const _meta = { agentType: "shell", folderId: await folderIdOf(cwd), ...meta };
  const { sessionId } = await editor.agent.request(methods.agent.session.new, { cwd, mcpServers: [], _meta });
  return {
    sessionId,
    async run(command) {
      const earlier = editor.said(sessionId).length;
      await prompt(editor, sessionId, command);
      return editor.said(sessionId).slice(earlier).trim();
    },
  };
}
