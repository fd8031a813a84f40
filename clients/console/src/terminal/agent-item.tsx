import type { JSX } from "preact";
import type { Session } from "#sdk";
import { IS_LOCAL } from "../content/editor-items.tsx";
import { agentTitle } from "../gateway/agents.ts";
import { rest } from "../gateway/rest.ts";
import { attempt } from "../page/problems.ts";
import { open } from "../page/router.ts";
import { MenuItem } from "../ui/menu.tsx";

/** The item of a session's menu that opens the terminal interface of its agent. */
export function AgentItem({ session: { id: sessionId, agentType } }: { session: Session }): JSX.Element | null {
  const title = agentTitle(agentType);
  if (!IS_LOCAL || !/claude|codex/i.test(agentType + title)) return null;
  const start = async () => {
    await rest.sessionProcesses.create({ sessionId, body: { isAgent: true } });
    open({ page: "terminal", sessionId });
  };
  return <MenuItem onClick={() => attempt(start())}>Continue in {title}</MenuItem>;
}
