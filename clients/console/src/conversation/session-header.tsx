import type { JSX } from "preact";
import type { Session } from "#sdk";
import type { SessionView } from "#sdk/view";
import { SCALARS } from "../../../../generated/gateway/scalars.ts";
import { isOpenLanding } from "../../../shared/landing.ts";
import { backgroundText } from "../../../shared/turn-text.ts";
import { Elapsed } from "../content/elapsed.tsx";
import { visibleText } from "../content/visible-text.tsx";
import { agents, agentTitle } from "../gateway/agents.ts";
import { client, identity, may } from "../gateway/client.ts";
import { mayChange } from "../gateway/may-change.ts";
import { usesMcp } from "../gateway/mcp-servers.ts";
import { backgroundOf, pauseOf } from "../gateway/sessions.ts";
import { attempt } from "../page/problems.ts";
import { open } from "../page/router.ts";
import type { Route } from "../page/routes.ts";
import { saveFile } from "../page/save-file.ts";
import type { PaneState } from "../pane/use-pane.ts";
import { showsSharing } from "../shell/features-in-use.ts";
import { IconButton } from "../ui/button.tsx";
import { EditField } from "../ui/edit-field.tsx";
import { Icon } from "../ui/icon.tsx";
import { Lazy, lazy } from "../ui/lazy.tsx";
import { Link } from "../ui/link.tsx";
import { Menu, MenuItem } from "../ui/menu.tsx";
import { useDialog } from "../ui/use-dialog.ts";
import { clearing } from "./continuing.ts";
import { DeliveryButton, hasRepository, LandingBar, RepositoryLine } from "./repository-parts.ts";

const loadSkills = async () => (await import("../skills/session-skills.tsx")).SessionSkills;
const loadSharing = async () => (await import("../sharing/sharing-dialog.tsx")).SharingDialog;
const EditorItems = lazy(async () => (await import("../content/editor-items.tsx")).EditorItems, true);
const AgentItem = lazy(async () => (await import("../terminal/agent-item.tsx")).AgentItem, true);
const loadHosts = async () => (await import("../hosts/hosts-dialog.tsx")).HostsDialog;
const SplitDialog = lazy(async () => (await import("../landings/split-dialog.tsx")).SplitDialog, true);
const loadMcp = async () => (await import("../mcp/mcp-dialog.tsx")).McpDialog;

interface HeaderProps {
  readonly session: Session;
  readonly view: SessionView | null;
  readonly changes: number;
  readonly pane: PaneState;
}

/** Name and state of a session, its pages, and what can be done with it. */
export function SessionHeader({ session, view, changes, pane }: HeaderProps): JSX.Element {
  const { task, show, close: onClose } = useDialog<"name" | "skills" | "mcp" | "hosts" | "sharing" | "split">();
  const { id: sessionId, name, agentType, archived } = session;
  const agent = agents.value?.find((one) => one.agentType === agentType);
  return (
    <header class="page-header">
      <Link to={{ page: "home" }} class="icon-button back" aria-label="Back to all sessions">
        <Icon name="back" size={20} />
      </Link>
      <div class="title">
        {task === "name" ? (
          <EditField
            label="Name"
            text={name}
            maxLength={SCALARS.SessionName.maxLength}
            onSave={(changed) => attempt(client.renameSession({ sessionId, name: changed }))}
            onClose={onClose}
          />
        ) : (
          <h1 title={name} dir="auto">
            {name}
          </h1>
        )}
        <p>
          <span class="soft cut">{agentTitle(agentType)}</span> {session.visibility === "private" && <span class="soft">Private </span>}
          {archived ? <span class="soft">Archived</span> : <State sessionId={sessionId} view={view} />}
          <SandboxState agentType={agentType} />
          {hasRepository(session) && <RepositoryLine session={session} view={view} />}
        </p>
      </div>
      {view !== null && (session.source ?? session.changes ?? view.checkpoint) !== undefined && (
        <DeliveryButton key={sessionId} session={session} view={view} />
      )}
      {(pane.isOpen ? pane.isCovering : changes > 0) && (
        <nav class="tabs" aria-label="Pages of this session">
          <Link to={{ page: pane.isOpen ? "conversation" : "changes", sessionId } as Route}>
            {pane.isOpen ? "Conversation" : `Changes ${changes}`}
          </Link>
        </nav>
      )}
      <Menu label="More actions" icon="more">
        {hasRepository(session) && <EditorItems sessionId={sessionId} />}
        {agent?.kind === "acp" && mayChange(session) && <AgentItem session={session} />}
        {mayChange(session) && (
          <MenuItem
            onClick={() => {
              clearing.value = "";
            }}
          >
            New conversation
          </MenuItem>
        )}
        {session.source !== undefined && mayChange(session) && may("session:create") && !isOpenLanding(session.landing) && (
          <MenuItem onClick={() => show("split")}>Split into tasks</MenuItem>
        )}
        {may("session:write") && <MenuItem onClick={() => show("name")}>Rename</MenuItem>}
        {(showsSharing.value || session.visibility === "private") && <MenuItem onClick={() => show("sharing")}>Who can see it</MenuItem>}
        {may("skill:read") && <MenuItem onClick={() => show("skills")}>Skills</MenuItem>}
        {view?.activeTurn === null && view.turns.at(-1)?.end?.type === "turn_complete" && backgroundOf(sessionId) && mayChange(session) && (
          <MenuItem onClick={() => attempt(client.stopTurn({ sessionId }))}>Stop background work</MenuItem>
        )}
        {!archived && may("session:write") && (
          <MenuItem onClick={() => attempt(resetSettings(session))}>Reset the agent's settings</MenuItem>
        )}
        {usesMcp(agent) && <MenuItem onClick={() => show("mcp")}>MCP servers</MenuItem>}
        {agent?.sandbox?.state === "active" && <MenuItem onClick={() => show("hosts")}>Permitted hosts</MenuItem>}
        <MenuItem onClick={() => attempt(saveExport(session))}>Save as a file</MenuItem>
        {may("session:archive") && (
          <MenuItem onClick={() => attempt(archived ? client.unarchiveSession({ sessionId }) : client.archiveSession({ sessionId }))}>
            {archived ? "Unarchive" : "Archive"}
          </MenuItem>
        )}
        {(may("session:delete") || (may("session:delete_own") && session.createdBy === identity.value?.userId)) && (
          <MenuItem isDangerous onClick={() => attempt(remove(session))}>
            Delete
          </MenuItem>
        )}
      </Menu>
      <IconButton class="panel-button" label="Workspace" aria-expanded={pane.isOpen} onClick={pane.toggle}>
        <Icon name="panel" size={18} />
      </IconButton>
      {session.landing !== undefined && <LandingBar key={session.landing.id} session={session} landing={session.landing} />}
      {task === "split" && <SplitDialog key={sessionId} session={session} onClose={onClose} />}
      {task === "skills" && <Lazy load={loadSkills} properties={{ sessionId, onClose }} />}
      {task === "sharing" && <Lazy load={loadSharing} properties={{ session, onClose }} />}
      {task === "hosts" && <Lazy load={loadHosts} properties={{ sessionId, onClose }} />}
      {task === "mcp" && <Lazy load={loadMcp} properties={{ owner: { sessionId }, onClose }} />}
    </header>
  );
}

/** Shows whether the agent has a sandbox, and leads to the details. */
function SandboxState({ agentType }: { agentType: string }): JSX.Element | null {
  const sandbox = agents.value?.find((agent) => agent.agentType === agentType)?.sandbox;
  if (sandbox === undefined) return null;
  return (
    <Link to={{ page: "agents" }} class="soft sandbox-state">
      {sandbox.state === "active" ? "Sandbox" : sandbox.blocksPrograms ? "Cannot run programs" : "No sandbox"}
    </Link>
  );
}

function State({ sessionId, view }: { sessionId: string; view: SessionView | null }): JSX.Element | null {
  if (view === null) return null;
  if (view.requests.length > 0) return <span class="needs-you">Waits for you</span>;
  const { activeTurn } = view;
  if (activeTurn === null && pauseOf(sessionId) !== undefined) return <span class="needs-you">Paused</span>;
  const background = backgroundOf(sessionId);
  if (activeTurn === null && background !== undefined) {
    return (
      <span class="working cut" title={backgroundText(background)}>
        {visibleText(backgroundText(background))}
      </span>
    );
  }
  if (activeTurn === null) return view.status === "error" ? <span class="bad">Failed</span> : null;
  const since = activeTurn.startedAt ?? activeTurn.start?.ts;
  return (
    <span class="working">
      {activeTurn.starting?.isWaiting ? "Waiting" : "Working"} {since !== undefined && <Elapsed since={since} />}
    </span>
  );
}

async function resetSettings({ id: sessionId }: Session): Promise<void> {
  const { rest } = await import("../gateway/rest.ts");
  await rest.sessionSettings.update({ sessionId, body: { reset: true } });
}

async function remove({ id, name }: Session): Promise<void> {
  const { rest } = await import("../gateway/rest.ts");
  const comparisons = await Array.fromAsync(rest.comparisons.list({ sessionId: id }));
  const also = comparisons.map((each) => (each.sessionId === id ? ` This also deletes the comparison “${each.name}”.` : "")).join("");
  if (!confirm(`Delete “${name}” with its conversation and files?${also} This cannot be undone.`)) return;
  await client.deleteSession({ sessionId: id });
  open({ page: "home" }, true);
}

/** Saves the conversation of a session as a Markdown file. */
async function saveExport({ id, name }: Session): Promise<void> {
  const { rest } = await import("../gateway/rest.ts");
  const { body } = await rest.sessions.export({ sessionId: id, format: "markdown" });
  saveFile(await body.blob(), `${name.replaceAll(/[/\\:*?"<>|]/g, " ")}.md`);
}
