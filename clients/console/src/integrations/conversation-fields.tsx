import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import type { Integration } from "#sdk";
import { agents, loadAgents } from "../gateway/agents.ts";
import { integrationText as text } from "../texts/integrations.ts";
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
        label={text.agent}
        name="agentType"
        value={integration.agentType ?? ""}
        choices={[["", text.usualAgent], ...known.map(({ agentType, title }) => [agentType, title] as const)]}
      />
      <SelectField
        key={`projects ${projects.length}`}
        label={text.project}
        name="projectId"
        value={integration.projectId ?? ""}
        choices={[["", text.noProject], ...projects.map(({ id, name }) => [id, name] as const)]}
      />
      <SelectField
        key={`members ${members.length}`}
        label={text.strangers}
        name="strangers"
        value={integration.strangers ?? ""}
        choices={[["", text.rejected], ...members.map((member) => [member.userId, text.actAs(memberLabel(member))] as const)]}
      />
    </>
  );
}

/** URL to which a service sends its requests for the tenant. */
export function hookUrl(root: URL, service: string, tenantId: string): string {
  return new URL(`hooks/${service}/${tenantId}`, root).href;
}
