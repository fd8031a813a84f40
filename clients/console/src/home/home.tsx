import Lock from "lucide/dist/esm/icons/lock.mjs";
import type { JSX } from "preact";
import { useRef, useState } from "preact/hooks";
import type { Agent } from "#sdk";
import { pauseText } from "../../../shared/pause-text.ts";
import { Composer, type Message } from "../composer/composer.tsx";
import { findInChosenRepository } from "../composer/find-files.ts";
import { settingsSummary } from "../composer/main-settings.ts";
import { SandboxNote } from "../composer/sandbox-note.tsx";
import { startTask, type TaskOptions } from "../composer/start-task.ts";
import { settingsOf, taskSettings, useOffer } from "../composer/task-choices.ts";
import { loadSessionPage } from "../conversation/lazy-session-page.tsx";
import { agents, loadAgents, useCurrentLimits } from "../gateway/agents.ts";
import { identity, may } from "../gateway/client.ts";
import { decisions } from "../gateway/inbox.ts";
import { chosenMcpNames, chosenMcpServers, usesMcp } from "../gateway/mcp-servers.ts";
import { connected } from "../gateway/reconnection.ts";
import { chosenProject } from "../gateway/repositories.ts";
import { runTurn } from "../gateway/run-turn.ts";
import { groups, sessions } from "../gateway/sessions.ts";
import type { StartLanding } from "../landings/task-landing.tsx";
import { draftOf } from "../page/drafts.ts";
import { counted } from "../page/format.ts";
import { isWide } from "../page/layout.ts";
import { prefer, preferences } from "../page/preferences.ts";
import { SIGN_IN } from "../page/root.ts";
import { open } from "../page/router.ts";
import { agentChoices, hasLoaded, showsSharing } from "../shell/features-in-use.ts";
import { SessionList } from "../shell/session-list.tsx";
import { Brand, ConnectionState, PageLinks, SearchField, SettingsLink } from "../shell/sidebar.tsx";
import { Button } from "../ui/button.tsx";
import { ChipSelect } from "../ui/chip-select.tsx";
import { Drawing, Icon } from "../ui/icon.tsx";
import { Lazy, lazy } from "../ui/lazy.tsx";
import { TaskSettingsControls } from "./task-settings.tsx";

/** Name of the draft of a new task. */
const DRAFT = "new";
/** With more cards, each takes one line, so that all are in sight. */
const MAX_OPEN_CARDS = 3;

const loadMcp = async () => (await import("../mcp/mcp-dialog.tsx")).McpDialog;
const loadSources = () => import("../repositories/source-bar.tsx");
const WaitingCard = lazy(async () => (await import("../requests/waiting-card.tsx")).WaitingCard);
const DecisionCard = lazy(async () => (await import("../requests/decision-card.tsx")).DecisionCard);
const SourceBar = lazy(async () => (await loadSources()).SourceBar);
const SourceOptions = lazy(async () => (await loadSources()).SourceOptions, true);
const SourceNotes = lazy(async () => (await loadSources()).SourceNotes, true);
const RepositorySetupCard = lazy(async () => (await import("../repositories/setup-card.tsx")).RepositorySetupCard);
const FirstSteps = lazy(async () => (await import("./first-steps.tsx")).FirstSteps);
const TaskPreparation = lazy(async () => (await import("./task-preparation.tsx")).TaskPreparation, true);
const CompareTask = lazy(async () => (await import("../comparisons/compare-task.tsx")).CompareTask, true);
const OpenComparisons = lazy(async () => (await import("../comparisons/open-comparisons.tsx")).OpenComparisons, true);
const LandingQueues = lazy(async () => (await import("./landing-queues.tsx")).LandingQueues);
const TaskLanding = lazy(async () => (await import("../landings/task-landing.tsx")).TaskLanding);
const SetupOffer = lazy(async () => (await import("../setup/setup-offer.tsx")).SetupOffer);
const TeamSteps = lazy(async () => (await import("../setup/team-steps.tsx")).TeamSteps);

/** The field for a new task, and the work that needs the person. On a phone it is also the list of sessions. */
export function Home(): JSX.Element {
  const [lands, setLands] = useState(false);
  return (
    <div class="home">
      <div class="phone-only">
        <Brand>
          <ConnectionState />
        </Brand>
        <nav class="pages" aria-label="Pages">
          {hasLoaded.value && <PageLinks />}
          {hasLoaded.value && <SettingsLink />}
        </nav>
      </div>
      <div class="home-content">
        <h1>What should be done?</h1>
        {may("session:create") && <NewTask lands={lands} onLands={setLands} />}
        {identity.value !== null && !may("session:create") && (
          <p class="soft padded">
            {may("session:read")
              ? "You can read the shared sessions, but not give tasks to agents."
              : "Your role has no access to sessions."}{" "}
            An owner or administrator can change your role.
          </p>
        )}
        {hasLoaded.value && may("session:read") && sessions.value !== null && (
          <Overview isNew={sessions.value.size === 0} showsSetup={!lands} />
        )}
      </div>
    </div>
  );
}

/** Everything besides the form. A part renders a `Skeleton` while it loads, which hides the parts after it, so that none of them moves. */
function Overview({ isNew, showsSetup }: { isNew: boolean; showsSetup: boolean }): JSX.Element {
  const [search, setSearch] = useState("");
  const { needsYou } = groups.value;
  const waiting = needsYou.length + decisions.value.length;
  const isFolded = !isWide.value || waiting > MAX_OPEN_CARDS;
  const mayStart = may("session:create") && agents.value !== null;
  const offer = (agents.value ?? []).every(({ kind }) => kind === "demo") && <SetupOffer isFirstVisit={isNew && SIGN_IN === null} />;
  return (
    <div class="home-overview">
      {waiting > 0 && (
        <section class="needs-you-cards">
          <header>
            <h2>Needs you</h2>
            <span>{waiting}</span>
          </header>
          {needsYou.map((entry) => (
            <WaitingCard key={entry.session.id} entry={entry} isFolded={isFolded} />
          ))}
          {decisions.value.map((item) => (
            <DecisionCard key={item.itemId} item={item} isFolded={isFolded} />
          ))}
        </section>
      )}
      <div class="phone-only home-list">
        {!isNew && <SearchField search={search} onSearch={setSearch} />}
        <SessionList search={search} hasNeedsYou={false} />
      </div>
      {mayStart && isNew && <FirstSteps agent={chosenAgent()} draft={DRAFT} />}
      {mayStart && showsSetup && <RepositorySetupCard agentType={chosenAgent()?.agentType} />}
      <LandingQueues />
      {mayStart && (SIGN_IN === null ? offer : <TeamSteps agents={agents.value ?? []} offer={offer} />)}
      {!isNew && <OpenComparisons />}
    </div>
  );
}

/** @param lands whether the task is approved in advance */
function NewTask({ lands, onLands }: { lands: boolean; onLands: (lands: boolean) => void }): JSX.Element {
  useCurrentLimits([...(sessions.value?.values() ?? [])].filter(({ pause }) => pause).length);
  const chosen = chosenAgent();
  const [isUsed, setUsed] = useState(false);
  const [isPrivate, setPrivate] = useState(false);
  const [isComparing, setComparing] = useState(false);
  const optionsOf = async (prompt: string): Promise<TaskOptions> => {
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
      ...(source ?? (project === null ? {} : { repository: null })),
      ...(project === null ? {} : { projectId: project.id }),
      ...(Object.keys(chosenMcpServers.value).length === 0 ? {} : { mcpServers: chosenMcpServers.value }),
      ...(chosenMcpNames.value.length === 0 ? {} : { mcpServerNames: chosenMcpNames.value }),
    };
  };
  const startLanding = useRef<StartLanding>(null);
  const start = async (message: Message) => {
    const options = await optionsOf(message.text);
    const sessionId = await (lands
      ? startLanding.current?.(message, options)
      : startTask(options, (id) => runTurn(id, message.text, message.attachments)));
    if (sessionId === undefined) throw new Error("The terms of the landing are still loading. Send the task again.");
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
  const [showsOptions, setShowsOptions] = useState(false);
  const { offer, isLoading } = useOffer(chosen);
  const mcpCount = Object.keys(chosenMcpServers.value).length + chosenMcpNames.value.length;
  const summary = [
    project?.name,
    lands && "Land when done",
    isPrivate && "Private",
    chosen && (settingsSummary(chosen, offer, settingsOf(chosen)) || (isLoading && "Loading the model…")),
    mcpCount > 0 && counted(mcpCount, "MCP server"),
  ]
    .filter(Boolean)
    .join(" · ");
  return (
    <>
      <div class={isUsed ? "new-task" : "new-task is-unused"} onFocusIn={() => setUsed(true)}>
        <div class="task-card">
          <Composer
            draft={DRAFT}
            placeholder="Describe a task"
            onSend={start}
            commands={offer?.commands ?? []}
            findFiles={findInChosenRepository}
            autoFocus
          >
            <Button
              variant="plain"
              class="choice-chip"
              aria-label={`Options ${summary}`}
              aria-expanded={showsOptions}
              onClick={() => setShowsOptions(!showsOptions)}
            >
              <span>
                <Icon name="options" size={15} />
                <span class="cut">{summary || "Options"}</span>
              </span>
            </Button>
          </Composer>
          {showsOptions && (
            <div class="task-options">
              {chosen !== undefined && <TaskSettingsControls key={chosen.agentType} agent={chosen} />}
              {project !== null && (
                <Button variant="plain" class="choice-chip" title={`Not in ${project.name}`} onClick={leaveProject}>
                  <span class="cut">{project.name}</span> <Icon name="close" size={12} />
                </Button>
              )}
              {(isPrivate || showsSharing.value) && (
                <Button variant="plain" class="choice-chip" aria-pressed={isPrivate} onClick={() => setPrivate(!isPrivate)}>
                  <span>{isPrivate ? <Icon name="check" size={14} /> : <Drawing node={Lock} size={14} />} Private session</span>
                </Button>
              )}
              {(mcpCount > 0 || usesMcp(chosen)) && (
                <Button variant="plain" class="choice-chip" title="MCP servers" onClick={() => setChoosingMcp(true)}>
                  MCP
                </Button>
              )}
              {may("session:write") && (
                <Button variant="plain" class="choice-chip" aria-pressed={lands} onClick={() => onLands(!lands)}>
                  <span>
                    <Icon name={lands ? "check" : "plus"} size={14} /> Land when done
                  </span>
                </Button>
              )}
              <Button variant="plain" class="choice-chip" onClick={() => setComparing(true)}>
                <Icon name="plus" size={14} /> Compare
              </Button>
              <SourceOptions isSandboxed={chosen?.sandbox?.state === "active"} />
            </div>
          )}
          {lands && chosen !== undefined && <TaskLanding draft={DRAFT} agentType={chosen.agentType} start={startLanding} />}
        </div>
        <div class="source-bar">
          <SourceBar onIssue={fill} />
          {chosen !== undefined && (
            <ChipSelect
              label="Agent"
              title={chosen.description}
              value={chosen.agentType}
              choices={agentChoices(chosen.agentType)}
              onChange={(agent) => prefer({ agent })}
            >
              <Icon name="agent" size={15} />
              <span class="cut">{chosen.title}</span>
            </ChipSelect>
          )}
        </div>
      </div>
      <div class="task-notes">
        {chosen !== undefined && <ReachedLimits agent={chosen} />}
        {chosen !== undefined && <SandboxNote choices={[{ agentType: chosen.agentType, settings: settingsOf(chosen) }]} shown="always" />}
        {hasLoaded.value && <SourceNotes draft={DRAFT} />}
      </div>
      {!isComparing && may("session:write") && <TaskPreparation draft={DRAFT} optionsOf={optionsOf} />}
      {isComparing && chosen !== undefined && (
        <CompareTask draft={DRAFT} agentType={chosen.agentType} optionsOf={optionsOf} onClose={() => setComparing(false)} />
      )}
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
  return texts.length === 0 ? null : <p class="needs-you">{texts.join(" ")}</p>;
}
