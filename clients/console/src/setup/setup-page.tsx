import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { Agent, AgentProgram } from "#sdk";
import { identity, may } from "../gateway/client.ts";
import { route } from "../page/router.ts";
import { PageFrame } from "../shell/page-frame.tsx";
import { Failure } from "../ui/failure.tsx";
import { Skeleton } from "../ui/status.tsx";
import { useAgents } from "../ui/use-lists.ts";
import type { Target } from "./agent-form.tsx";
import { COMMAND, CommandTile, ProgramTile, ProviderTile, usePrograms, WhomToAsk } from "./choices.tsx";
import { freeAgentType, storedDefinition } from "./definitions.ts";
import { ModelForm } from "./model-form.tsx";
import { CommandForm, ProgramForm } from "./program-form.tsx";
import { PROVIDERS, providerOf } from "./providers.ts";

interface ContentProps {
  readonly agents: readonly Agent[];
  readonly programs: readonly AgentProgram[];
}

/** Adds an agent: the choice of a provider or program, then its form. */
export function SetupPage(): JSX.Element {
  const choice = "choice" in route.value ? route.value.choice : undefined;
  return (
    <PageFrame title="Add an agent" back={choice === undefined ? { page: "home" } : { page: "setup" }}>
      <Loaded key={choice} content={(loaded) => <NewAgent {...loaded} choice={choice} />} />
    </PageFrame>
  );
}

/** Changes an agent of the tenant. */
export function EditAgentPage(): JSX.Element {
  const agentType = "agentType" in route.value ? route.value.agentType : "";
  return (
    <PageFrame title="Edit an agent" back={{ page: "agents" }}>
      <Loaded key={agentType} content={(loaded) => <StoredAgent {...loaded} agentType={agentType} />} />
    </PageFrame>
  );
}

function Loaded({ content }: { content: (loaded: ContentProps) => JSX.Element }): JSX.Element {
  if (identity.value === null) return <Skeleton lines={4} />;
  if (may("credential:manage")) return <Permitted content={content} />;
  return (
    <p class="soft">
      <WhomToAsk />
    </p>
  );
}

function Permitted({ content }: { content: (loaded: ContentProps) => JSX.Element }): JSX.Element {
  const agents = useAgents();
  const programs = usePrograms();
  if (agents.problem !== null) return <Failure message={agents.problem} onRetry={agents.reload} />;
  if (programs.problem !== null) return <Failure message={programs.problem} onRetry={programs.reload} />;
  if (agents.value === null || programs.value === null) return <Skeleton lines={4} />;
  return content({ agents: agents.value, programs: programs.value });
}

function NewAgent({ agents, programs, choice }: ContentProps & { choice: string | undefined }): JSX.Element {
  // A test that is repeated replaces the agent of the first one.
  const [agentType] = useState(() =>
    freeAgentType(
      choice ?? "",
      agents.map((agent) => agent.agentType),
    ),
  );
  const target: Target = { agentType };
  const provider = PROVIDERS.find(({ id }) => id === choice);
  const program = programs.find(({ id }) => id === choice);
  if (provider !== undefined) return <ModelForm target={target} provider={provider} />;
  if (program !== undefined) return <ProgramForm target={target} program={program} />;
  return choice === COMMAND ? <CommandForm target={target} /> : <Choices programs={programs} />;
}

function StoredAgent({ agents, programs, agentType }: ContentProps & { agentType: string }): JSX.Element {
  const { definition, title } = agents.find((agent) => agent.agentType === agentType) ?? {};
  if (definition === undefined || title === undefined)
    return <p class="soft">This agent does not exist, or only the operator of the gateway can change it.</p>;
  const target: Target = { agentType, stored: storedDefinition({ title, definition }) };
  const program = programs.find(({ id }) => id === definition.programId);
  if (definition.model !== undefined) return <ModelForm target={target} provider={providerOf(definition)} />;
  return program === undefined ? <CommandForm target={target} /> : <ProgramForm target={target} program={program} />;
}

function Choices({ programs }: Pick<ContentProps, "programs">): JSX.Element {
  const tiles = (installed: boolean) =>
    programs.filter((program) => program.installed === installed).map((program) => <ProgramTile key={program.id} program={program} />);
  return (
    <div class="setup">
      <header>
        <h2>Who should do the work?</h2>
        <p class="soft">Choose a provider or an agent program. You can add others later.</p>
      </header>
      {tiles(true).length > 0 && (
        <section>
          <h3>Installed on the gateway's machine</h3>
          <ul class="tiles">{tiles(true)}</ul>
        </section>
      )}
      <section>
        <h3>Model providers</h3>
        <ul class="tiles">
          {PROVIDERS.map((provider) => (
            <ProviderTile key={provider.id} provider={provider} />
          ))}
        </ul>
      </section>
      <section>
        <h3>Agent programs</h3>
        <ul class="tiles">
          {tiles(false)}
          <CommandTile />
        </ul>
      </section>
    </div>
  );
}
