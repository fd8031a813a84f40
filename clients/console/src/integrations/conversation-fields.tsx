import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import type { Integration } from "#sdk";
import { agents, loadAgents } from "../gateway/agents.ts";
import { SelectField } from "../ui/select-field.tsx";
import { memberLabel, useMembers, useProjects } from "../ui/use-lists.ts";

/** Fields of services in which people talk to agents: which agent answers, in which project, and whom. */
export function ConversationFields({ integration }: { readonly integration: Integration }): JSX.Element {
  const members = useMembers().value ?? [];
  const projects = useProjects().value ?? [];
  const known = agents.value ?? [];
  useEffect(() => {
    if (agents.value === null) void loadAgents();
  }, []);
  return (
    <>
      <SelectField
        key={`agents ${known.length}`}
        label="Agent"
        name="agentType"
        value={integration.agentType ?? ""}
        choices={[["", "The usual one"], ...known.map(({ agentType, title }) => [agentType, title] as const)]}
      />
      <SelectField
        key={`projects ${projects.length}`}
        label="Project of the sessions"
        name="projectId"
        value={integration.projectId ?? ""}
        choices={[["", "None"], ...projects.map(({ id, name }) => [id, name] as const)]}
      />
      <SelectField
        key={`members ${members.length}`}
        label="People who are no members"
        name="strangers"
        value={integration.strangers ?? ""}
        choices={[
          ["", "Are rejected"],
          ...members.map((member) => [member.userId, `Act with the permissions of ${memberLabel(member)}`] as const),
        ]}
      />
    </>
  );
}

/** URL to which a service sends its requests for the tenant. */
export function hookUrl(root: URL, service: string, tenantId: string): string {
  return new URL(`hooks/${service}/${tenantId}`, root).href;
}
