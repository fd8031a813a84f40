import Lock from "lucide/dist/esm/icons/lock.mjs";
import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { Agent } from "#sdk";
import { pauseText } from "../../../shared/pause-text.ts";
import { Composer, type Message } from "../composer/composer.tsx";
import { findInChosenRepository } from "../composer/find-files.ts";
import { SandboxNote } from "../composer/sandbox-note.tsx";
import { startTask, type TaskOptions } from "../composer/start-task.ts";
import { projectDefaults, taskSettings } from "../composer/task-choices.ts";
import { loadSessionPage } from "../conversation/lazy-session-page.tsx";
import { agents, loadAgents, useCurrentLimits } from "../gateway/agents.ts";
import { identity, may } from "../gateway/client.ts";
import { decisions } from "../gateway/inbox.ts";
import { chosenMcpNames, chosenMcpServers, usesMcp } from "../gateway/mcp-servers.ts";
import { connected } from "../gateway/reconnection.ts";
import { chosenProject, chosenRepository } from "../gateway/repositories.ts";
import { runTurn } from "../gateway/run-turn.ts";
import { groups, sessions } from "../gateway/sessions.ts";
import { draftOf } from "../page/drafts.ts";
import { prefer, preferences } from "../page/preferences.ts";
import { open } from "../page/router.ts";
import { DecisionCard } from "../requests/decision-card.tsx";
import { agentChoices, showsSharing } from "../shell/features-in-use.ts";
import { SessionList } from "../shell/session-list.tsx";
import { Brand, ConnectionState, PageLinks, SearchField, SettingsLink } from "../shell/sidebar.tsx";
import { Button } from "../ui/button.tsx";
import { ChipSelect } from "../ui/chip-select.tsx";
import { Drawing, Icon } from "../ui/icon.tsx";
import { Lazy, lazy } from "../ui/lazy.tsx";
import { TaskSettings, TaskSettingsControls } from "./task-settings.tsx";

/** Name of the draft of a new task. */
const DRAFT = "new";

const loadMcp = async () => (await import("../mcp/mcp-dialog.tsx")).McpDialog;
const loadSources = () => import("../repositories/source-bar.tsx");
const WaitingCard = lazy(async () => (await import("../requests/waiting-card.tsx")).WaitingCard, true);
const SourceBar = lazy(async () => (await loadSources()).SourceBar, true);
const WorkplaceNote = lazy(async () => (await loadSources()).WorkplaceNote, true);
const RepositorySetupCard = lazy(async () => (await import("../repositories/setup-card.tsx")).RepositorySetupCard, true);
const FirstSteps = lazy(async () => (await import("./first-steps.tsx")).FirstSteps, true);
const TaskPreparation = lazy(async () => (await import("./task-preparation.tsx")).TaskPreparation, true);
const CompareTask = lazy(async () => (await import("../comparisons/compare-task.tsx")).CompareTask, true);
const OpenComparisons = lazy(async () => (await import("../comparisons/open-comparisons.tsx")).OpenComparisons, true);
const LandingQueues = lazy(async () => (await import("../landings/landing-queues.tsx")).LandingQueues, true);
const SetupOffer = lazy(async () => (await import("../setup/setup-offer.tsx")).SetupOffer, true);

/** What needs the person, and the field for a new task. On a phone it is also the list of sessions. */
export function Home(): JSX.Element {
  const [search, setSearch] = useState("");
  const { needsYou } = groups.value;
  const waiting = needsYou.length + decisions.value.length;
  const isNew = sessions.value?.size === 0;
  const hasOnlyDemos = agents.value?.every(({ kind }) => kind === "demo");
  return (
    <div class="home">
      <div class="phone-only">
        <Brand>
          <ConnectionState />
        </Brand>
        <nav class="pages" aria-label="Pages">
          <PageLinks />
          <SettingsLink />
        </nav>
      </div>
      <div class={`home-content ${isNew ? "first-visit" : ""}`}>
        <div class="new-task">
          <h1>What should be done?</h1>
          {may("session:create") && <NewTask />}
          {identity.value !== null && !may("session:create") && (
            <p class="soft">You can read all sessions. Members can give tasks to agents.</p>
          )}
          {isNew && may("session:create") && <FirstSteps agent={chosenAgent()} draft={DRAFT} />}
          {hasOnlyDemos && may("session:create") && sessions.value !== null && <SetupOffer isFirstVisit={isNew} />}
        </div>
        {waiting > 0 && (
          <section class="needs-you-cards">
            <header>
              <h2>Needs you</h2>
              <span>{waiting}</span>
            </header>
            {needsYou.map((entry) => (
              <WaitingCard key={entry.session.id} entry={entry} />
            ))}
            {decisions.value.map((item) => (
              <DecisionCard key={item.itemId} item={item} />
            ))}
          </section>
        )}
        {sessions.value !== null && <LandingQueues />}
        <div class="phone-only home-list">
          {!isNew && <SearchField search={search} onSearch={setSearch} />}
          <SessionList search={search} hasNeedsYou={false} />
        </div>
        {sessions.value !== null && !isNew && <OpenComparisons />}
      </div>
    </div>
  );
}

function NewTask(): JSX.Element {
  useCurrentLimits([...(sessions.value?.values() ?? [])].filter(({ pause }) => pause).length);
  const chosen = chosenAgent();
  const [isPrivate, setPrivate] = useState(false);
  const [isComparing, setComparing] = useState(false);
  const optionsOf = async (prompt: string): Promise<TaskOptions> => {
    const repository = chosenRepository.value;
    const project = chosenProject.value;
    if (agents.value === null) await connected().then(loadAgents);
    const source = await (await loadSources()).sourceOfTask(prompt);
    const agent = chosenAgent();
    const settings = agent && taskSettings.all.value.get(agent.agentType);
    return {
      ...(agent === undefined ? {} : { agentType: agent.agentType }),
      ...(isPrivate ? { visibility: "private" as const } : {}),
      ...(settings === undefined ? {} : { settings }),
      // A person who has removed the repository of the project wants none.
      ...(source ?? (repository === null && project === null ? {} : { repository })),
      ...(project === null ? {} : { projectId: project.id }),
      ...(Object.keys(chosenMcpServers.value).length === 0 ? {} : { mcpServers: chosenMcpServers.value }),
      ...(chosenMcpNames.value.length === 0 ? {} : { mcpServerNames: chosenMcpNames.value }),
    };
  };
  const start = async ({ text: prompt, attachments }: Message) => {
    const sessionId = await startTask(await optionsOf(prompt), (id) => runTurn(id, prompt, attachments));
    await loadSessionPage().catch(() => undefined);
    open({ page: "conversation", sessionId });
  };
  const project = chosenProject.value;
  const leaveProject = () => {
    chosenProject.value = null;
  };
  const [isChoosingMcp, setChoosingMcp] = useState(false);
  const fill = (prompt: string) => {
    draftOf(DRAFT).value = prompt;
  };
  return (
    <>
      <div class="task-card">
        <div class="source-bar">
          <SourceBar draft={DRAFT} onIssue={fill} />
        </div>
        <Composer
          draft={DRAFT}
          placeholder="Describe a task. It keeps running when you close this page."
          onSend={start}
          findFiles={findInChosenRepository}
          autoFocus
        >
          {chosen !== undefined && (
            <ChipSelect
              label="Agent"
              title={chosen.description}
              value={chosen.agentType}
              choices={agentChoices(chosen.agentType)}
              onChange={(agent) => prefer({ agent })}
            >
              <span class="soft label">Agent</span>
              <span class="cut">{chosen.title}</span>
            </ChipSelect>
          )}
          {chosen !== undefined && <TaskSettingsControls key={chosen.agentType} agent={chosen} />}
          {project !== null && (
            <Button variant="plain" class="agent-choice cut" title={`Not in ${project.name}`} onClick={leaveProject}>
              {project.name} <Icon name="close" size={12} />
            </Button>
          )}
          {(isPrivate || showsSharing.value) && (
            <Button
              variant={isPrivate ? "plain" : "icon"}
              class={isPrivate ? "agent-choice" : undefined}
              aria-label="Private session"
              title="Private session"
              aria-pressed={isPrivate}
              onClick={() => setPrivate(!isPrivate)}
            >
              <Drawing node={Lock} size={14} /> {isPrivate && "Private"}
            </Button>
          )}
          <McpChoice agent={chosen} onClick={() => setChoosingMcp(true)} />
          <Button variant="plain" class="choice-chip" onClick={() => setComparing(true)}>
            <Icon name="plus" size={14} /> Compare
          </Button>
        </Composer>
      </div>
      {!isComparing && may("session:write") && <TaskPreparation draft={DRAFT} optionsOf={optionsOf} />}
      {isComparing && chosen !== undefined && (
        <CompareTask draft={DRAFT} agentType={chosen.agentType} optionsOf={optionsOf} onClose={() => setComparing(false)} />
      )}
      {chosen !== undefined && <ReachedLimits agent={chosen} />}
      <WorkplaceNote isSandboxed={chosen?.sandbox?.state === "active"} />
      {chosen !== undefined && <TaskSandboxNote agent={chosen} />}
      {agents.value !== null && <RepositorySetupCard agentType={chosen?.agentType} />}
      {chosen !== undefined && <TaskSettings agent={chosen} />}
      {isChoosingMcp && chosen !== undefined && (
        <Lazy
          load={loadMcp}
          properties={{ owner: { agentType: chosen.agentType, isNewSession: true }, onClose: () => setChoosingMcp(false) }}
        />
      )}
    </>
  );
}

/** Returns the agent for new tasks: the last one that the person chose, else the gateway's default, but a demonstration only as a last resort. */
function chosenAgent(): Agent | undefined {
  const known = agents.value ?? [];
  const real = known.filter(({ kind }) => kind !== "demo");
  const usual = real.length > 0 ? real : known;
  return known.find(({ agentType }) => agentType === preferences.value.agent) ?? usual.find(({ isDefault }) => isDefault) ?? usual[0];
}

/** Names the limits that the agent has reached, because a new task would wait for them. */
function ReachedLimits({ agent: { title, limits = [] } }: { agent: Agent }): JSX.Element | null {
  const reached = limits.filter(({ usedPercent }) => usedPercent === 100);
  const texts = reached.map(({ name, resetsAt }) => pauseText({ reason: "usageLimit", limit: name, ...(resetsAt && { resetsAt }) }, title));
  return texts.length === 0 ? null : <p class="reached-limits needs-you">{texts.join(" ")}</p>;
}

function TaskSandboxNote({ agent: { agentType } }: { agent: Agent }): JSX.Element {
  const [usual, chosen] = [projectDefaults(agentType), taskSettings.all.value.get(agentType)];
  const settings = { ...usual, ...chosen, options: { ...usual?.options, ...chosen?.options } };
  return <SandboxNote choices={[{ agentType, settings }]} shown="always" />;
}

/** Button for the MCP servers of a new task. Chosen servers stay visible for every agent, so that they can be removed. */
function McpChoice({ agent, onClick }: { agent: Agent | undefined; onClick: () => void }): JSX.Element | null {
  const count = Object.keys(chosenMcpServers.value).length + chosenMcpNames.value.length;
  if (count === 0 && !usesMcp(agent)) return null;
  return (
    <Button variant="plain" class="agent-choice" title="MCP servers" onClick={onClick}>
      {count === 0 ? "MCP" : `MCP · ${count}`}
    </Button>
  );
}
