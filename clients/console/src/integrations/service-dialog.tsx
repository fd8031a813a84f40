import type { ComponentChildren, JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { Integration, NewIntegration } from "#sdk";
import { SandboxNote } from "../composer/sandbox-note.tsx";
import { agents, loadAgents } from "../gateway/agents.ts";
import { rest } from "../gateway/rest.ts";
import { ifUnchanged } from "../gateway/unchanged.ts";
import { Dialog } from "../ui/dialog.tsx";
import { Field, Form } from "../ui/form.tsx";
import { requested } from "../ui/requested.ts";
import { SelectField } from "../ui/select-field.tsx";
import { memberLabel, useMembers, useProjects } from "../ui/use-lists.ts";

const SERVICE_NAMES: Readonly<Record<string, string>> = { github: "GitHub", linear: "Linear", slack: "Slack" };

/** Properties of a dialog that connects a service. */
export interface IntegrationDialogProps {
  readonly integration: Integration;
  /** Called after the change. */
  readonly onDone: () => void;
  readonly onClose: () => void;
}

interface ServiceDialogProps extends IntegrationDialogProps {
  /** What to do at the service. */
  readonly steps: ComponentChildren;
  /** Fields with the names of the request. Empty ones are left out. */
  readonly children: ComponentChildren;
}

/** Connects a service, or changes its connection. */
export function ServiceDialog({ integration, steps, children, onDone, onClose }: ServiceDialogProps): JSX.Element {
  const { name, connected } = integration;
  const submit = async ({ pullRequests, ...values }: Readonly<Record<string, string>>) => {
    const given = Object.entries(values).map(([field, value]) => [field, value.trim()] as const);
    const body = Object.fromEntries(given.filter(([, value]) => value !== "")) as NewIntegration;
    if (pullRequests) body.pullRequests = true;
    const condition = await ifUnchanged(integration, rest.integrations.read({ integration: name }), { connected, ...body });
    await requested(() => rest.integrations.write({ integration: name, body, ...condition }));
    onDone();
  };
  return (
    <Dialog title={`Connect ${serviceName(name)}`} class="large" isForm onClose={onClose}>
      {steps}
      <Form action={connected ? "Save" : "Connect"} onSubmit={submit}>
        {children}
      </Form>
    </Dialog>
  );
}

interface SecretFieldProps {
  readonly integration: Integration;
  readonly name: "token" | "appToken" | "signingSecret";
  readonly label: string;
  readonly hint?: string;
  readonly required?: boolean;
}

/** A field for a secret, which can stay empty if the service is connected. */
export function SecretField({ integration, hint, required = true, ...field }: SecretFieldProps): JSX.Element {
  const { connected } = integration;
  const hints = [hint, connected ? "Leave it empty to keep the stored one." : undefined].filter((one) => one !== undefined).join(" ");
  return (
    <Field
      {...field}
      {...(hints === "" ? {} : { hint: hints })}
      type="password"
      class="input mono"
      required={required && !connected}
      autoComplete="off"
    />
  );
}

interface SettingFieldProps {
  readonly integration: Integration;
  readonly name: "url" | "label" | "workingState" | "doneState";
  readonly label: string;
  readonly hint?: string;
}

/** A field for a setting that can be empty. */
export function SettingField({ integration, name, ...field }: SettingFieldProps): JSX.Element {
  return <Field name={name} {...field} required={false} defaultValue={integration[name]} autoComplete="off" />;
}

/** Returns the name of a service as people know it. */
export function serviceName(name: string): string {
  return SERVICE_NAMES[name] ?? name;
}

/** Fields of services in which people talk to agents: which agent answers, in which project, and whom. */
export function ConversationFields({ integration }: { readonly integration: Integration }): JSX.Element {
  const members = useMembers().value ?? [];
  const projects = useProjects().value ?? [];
  const known = agents.value ?? [];
  const [chosen, setChosen] = useState(integration.agentType);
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
        onChange={setChosen}
      />
      <SandboxNote choices={[{ agentType: chosen }]} />
      <SelectField
        key={`projects ${projects.length}`}
        label="Project of the sessions"
        name="projectId"
        value={integration.projectId ?? ""}
        choices={[["", "None"], ...projects.map(({ id, name }) => [id, name] as const)]}
      />
      <SelectField
        label="Finished changes"
        name="pullRequests"
        value={integration.pullRequests ? "on" : ""}
        choices={[
          ["", "Stay in the session until somebody pushes them"],
          ["on", "Are pushed, and become a pull request"],
        ]}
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
