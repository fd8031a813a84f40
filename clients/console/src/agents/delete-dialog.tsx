import type { JSX } from "preact";
import type { Agent } from "#sdk";
import { loadAgents } from "../gateway/agents.ts";
import { rest } from "../gateway/rest.ts";
import { ConfirmDialog } from "../ui/confirm-dialog.tsx";
import { requested } from "../ui/requested.ts";

interface DeleteAgentDialogProps {
  readonly agent: Agent;
  readonly onDone: () => void;
  readonly onClose: () => void;
}

/** Deletes an agent of the tenant, after a confirmation. */
export function DeleteAgentDialog({ agent: { agentType, title }, onDone, onClose }: DeleteAgentDialogProps): JSX.Element {
  const remove = async () => {
    await requested(() => rest.agents.delete({ agentType }));
    onDone();
    await loadAgents();
  };
  return (
    <ConfirmDialog title={`Delete “${title}”?`} action="Delete" isDangerous onConfirm={remove} onClose={onClose}>
      <p>Its sessions stay, but cannot start the agent again. Its key stays in Credentials until you delete it there.</p>
    </ConfirmDialog>
  );
}
