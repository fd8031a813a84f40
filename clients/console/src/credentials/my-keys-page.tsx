import type { JSX } from "preact";
import type { Agent } from "#sdk";
import { SignInDialog, SignOutDialog } from "../agents/sign-in-dialogs.tsx";
import { may } from "../gateway/client.ts";
import { rest } from "../gateway/rest.ts";
import { formatDate } from "../page/format.ts";
import { SettingsFrame } from "../settings/settings-frame.tsx";
import { Button } from "../ui/button.tsx";
import { ListSection } from "../ui/list-section.tsx";
import { useDialog } from "../ui/use-dialog.ts";
import { type Listed, PAGE, useAgents, useListed } from "../ui/use-lists.ts";
import { CredentialDialog, DeleteCredentialDialog } from "./credential-dialogs.tsx";
import { usageOf } from "./credential-usage.ts";

/** The person's own keys and sign-ins for agents. */
export function MyKeysPage(): JSX.Element {
  const agents = useAgents();
  return (
    <SettingsFrame>
      <p class="soft">
        Sessions that you create use these in place of those of the tenant. Others can read and fork such a session, but only you can prompt
        it.
      </p>
      <Keys agents={agents.value ?? []} />
      <SignIns agents={agents.value ?? []} />
    </SettingsFrame>
  );
}

/** Lists the stored keys, and those that agents would use. */
function Keys({ agents }: { agents: readonly Agent[] }): JSX.Element {
  const stored = useListed(() => Array.fromAsync(rest.personalCredentials.list({ limit: PAGE })));
  const { task, show, close, done } = useDialog<{ readonly action: "write" | "delete"; readonly name: string }>(stored.reload);
  const offered = agents.flatMap(({ personalCredentials = [] }) => personalCredentials);
  const names = withOffered(stored, ({ name }) => name, offered);
  const usersOf = (name: string) =>
    agents.flatMap(({ agentType, personalCredentials }) => (personalCredentials?.includes(name) ? agentType : []));
  return (
    <>
      <ListSection title="Keys" list={names} empty="No agent takes a key." isPartial>
        {(name) => {
          const credential = stored.value?.find((one) => one.name === name);
          const facts = credential === undefined ? [`for ${usersOf(name).join(", ")}`, "not stored"] : usageOf(credential);
          return (
            <div key={name} class="setting wraps">
              <div>
                <code>{name}</code>
                <p class="soft">{facts.join(" · ")}</p>
              </div>
              {may("session:create") && (
                <Button
                  aria-label={`${credential !== undefined ? "Replace" : "Add"} ${name}`}
                  onClick={() => show({ action: "write", name })}
                >
                  {credential === undefined ? "Add" : "Replace"}
                </Button>
              )}
              {credential !== undefined && (
                <Button aria-label={`Delete ${name}`} onClick={() => show({ action: "delete", name })}>
                  Delete
                </Button>
              )}
            </div>
          );
        }}
      </ListSection>
      {task?.action === "write" && (
        <CredentialDialog
          resource={rest.personalCredentials}
          name={task.name}
          title={`Your own ${task.name}`}
          onDone={done}
          onClose={close}
        />
      )}
      {task?.action === "delete" && (
        <DeleteCredentialDialog
          resource={rest.personalCredentials}
          name={task.name}
          effect="From their next turn on, your sessions use the key of the tenant or the operator, if there is one."
          onDone={done}
          onClose={close}
        />
      )}
    </>
  );
}

/** Lists the agent programs, and whether the person has signed in to each. */
function SignIns({ agents }: { agents: readonly Agent[] }): JSX.Element {
  const stored = useListed(() => Array.fromAsync(rest.personalSignedInAgents.list({ limit: PAGE })));
  const { task, show, done } = useDialog<{ readonly action: "in" | "out"; readonly agent: Pick<Agent, "agentType" | "title"> }>(
    stored.reload,
  );
  const programs = agents.flatMap(({ agentType, kind }) => (kind === "acp" ? agentType : []));
  return (
    <>
      <ListSection
        title="Sign-ins"
        list={withOffered(stored, ({ agentType }) => agentType, programs)}
        empty="No agent has a sign-in."
        isPartial
      >
        {(agentType) => {
          const agent = agents.find((one) => one.agentType === agentType) ?? { agentType, title: agentType };
          const signedInAt = stored.value?.find((one) => one.agentType === agentType)?.signedInAt;
          const [action, name, label] =
            signedInAt === undefined
              ? (["in", "Sign in", `Sign in to ${agent.title}`] as const)
              : (["out", "Sign out", `Sign out of ${agent.title}`] as const);
          return (
            <div key={agentType} class="setting wraps">
              <div>
                <span dir="auto">{agent.title}</span> <code class="soft">{agentType}</code>
                <p class="soft">{signedInAt === undefined ? "Not signed in" : `Signed in ${formatDate(signedInAt)}`}</p>
              </div>
              {(action === "out" || may("session:create")) && (
                <Button aria-label={label} onClick={() => show({ action, agent })}>
                  {name}
                </Button>
              )}
            </div>
          );
        }}
      </ListSection>
      {task?.action === "in" && <SignInDialog agent={task.agent} isPersonal onClose={done} />}
      {task?.action === "out" && <SignOutDialog agent={task.agent} isPersonal onClose={done} />}
    </>
  );
}

/** Returns the sorted names of a list's items, together with those that the person can add. */
function withOffered<Item>(list: Listed<Item>, nameOf: (item: Item) => string, offered: readonly string[]): Listed<string> {
  return { ...list, value: list.value === null ? null : [...new Set([...list.value.map(nameOf), ...offered])].sort() };
}
