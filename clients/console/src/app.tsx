import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import { SessionPage } from "./conversation/session-page.tsx";
import { closedBy, connection, suspension } from "./gateway/client.ts";
import { groups, sessions } from "./gateway/sessions.ts";
import { isEntering, signInRequest } from "./gateway/token.ts";
import { Home } from "./home/home.tsx";
import { announcements } from "./page/announce.ts";
import { attempt, problem } from "./page/problems.ts";
import { open, route } from "./page/router.ts";
import { suspendShortcuts, useShortcuts } from "./page/shortcuts.ts";
import type { DialogName } from "./shell/dialogs.tsx";
import { dialogs, loadDialogs } from "./shell/later-dialogs.ts";
import { beginTask, Sidebar } from "./shell/sidebar.tsx";
import { text } from "./texts/en.ts";
import { Later } from "./ui/later.tsx";
import { Link } from "./ui/link.tsx";

/** The whole console. */
export function App(): JSX.Element {
  const [dialog, setShown] = useState<DialogName | null>(null);
  const setDialog = (name: DialogName | null) => {
    suspendShortcuts(name !== null);
    setShown(name);
  };
  const show = (name: DialogName) => {
    setDialog(name);
    // Without a connection there is no dialog until the next try.
    loadDialogs().catch(() => setDialog(null));
  };
  useShortcuts({
    "Ctrl K": (event) => {
      event.preventDefault();
      show("palette");
    },
    "/": (event) => {
      event.preventDefault();
      // On pages without the list, the dialog finds sessions, too.
      const field = [...document.querySelectorAll<HTMLInputElement>(".search input")].find((input) => input.offsetParent !== null);
      if (field === undefined) show("palette");
      else field.focus();
    },
    "?": () => show("shortcuts"),
    N: (event) => {
      event.preventDefault();
      beginTask();
    },
    J: () => moveTo(1),
    K: () => moveTo(-1),
  });
  const isSignedOut = signInRequest.value !== null && !isEntering.value;
  useEffect(() => {
    if (isSignedOut) attempt(loadDialogs());
  }, [isSignedOut]);
  useTitle();
  return (
    <div class={`app on-${route.value.page}`}>
      <Sidebar />
      <main>
        {connection.value === "lost" && <p class="banner">{suspension.value ?? text.reconnecting}</p>}
        {connection.value === "closed" && (
          <p class="banner bad" role="alert">
            {closedBy.value?.message ?? text.connection.closed}
            <button type="button" class="button" onClick={() => location.reload()}>
              {text.reload}
            </button>
          </p>
        )}
        {problem.value !== null && (
          <p class="banner bad" role="alert">
            {problem}
            <button
              type="button"
              class="button"
              onClick={() => {
                problem.value = null;
              }}
            >
              {text.close}
            </button>
          </p>
        )}
        <Page />
      </main>
      <div class="unseen" role="status" aria-atomic="false">
        {announcements.value.map(({ id, message }) => (
          <p key={id}>{message}</p>
        ))}
      </div>
      {dialog !== null && dialogs.value !== null && <dialogs.value.Dialogs name={dialog} onChange={setDialog} />}
      {isSignedOut && dialogs.value !== null && <dialogs.value.SignInDialog />}
    </div>
  );
}

const loadRooms = async () => (await import("./rooms/rooms-pages.tsx")).RoomsPages;

/** Pages that are loaded when they are opened. */
const LATER = {
  inbox: async () => (await import("./notifications/inbox-page.tsx")).InboxPage,
  notifications: async () => (await import("./notifications/notifications-page.tsx")).NotificationsPage,
  search: async () => (await import("./search/search-page.tsx")).SearchPage,
  settings: async () => (await import("./settings/settings-page.tsx")).SettingsPage,
  agents: async () => (await import("./agents/agents-page.tsx")).AgentsPage,
  members: async () => (await import("./access/members-page.tsx")).MembersPage,
  roles: async () => (await import("./access/roles-page.tsx")).RolesPage,
  skills: async () => (await import("./skills/skills-page.tsx")).SkillsPage,
  keys: async () => (await import("./access/keys-page.tsx")).KeysPage,
  integrations: async () => (await import("./integrations/integrations-page.tsx")).IntegrationsPage,
  tenants: async () => (await import("./tenants/tenants-page.tsx")).TenantsPage,
  gateways: async () => (await import("./gateways/gateways-page.tsx")).GatewaysPage,
  uploads: async () => (await import("./uploads/uploads-page.tsx")).UploadsPage,
  importExport: async () => (await import("./import-export/import-export-page.tsx")).ImportExportPage,
  webhooks: async () => (await import("./webhooks/webhooks-page.tsx")).WebhooksPage,
  credentials: async () => (await import("./credentials/credentials-page.tsx")).CredentialsPage,
  usage: async () => (await import("./usage/usage-page.tsx")).UsagePage,
  projects: async () => (await import("./projects/projects-page.tsx")).ProjectsPage,
  jobs: async () => (await import("./jobs/jobs-page.tsx")).JobsPage,
  audit: async () => (await import("./audit/audit-page.tsx")).AuditPage,
  automations: async () => (await import("./automations/automations-page.tsx")).AutomationsPage,
  automation: async () => (await import("./automations/automation-page.tsx")).AutomationPage,
  "automation-edit": async () => (await import("./automations/automation-editor.tsx")).AutomationEditorPage,
  "automation-run": async () => (await import("./automations/run-page.tsx")).RunPage,
  rooms: loadRooms,
  room: loadRooms,
  "new-room": loadRooms,
  "room-edit": loadRooms,
  operations: async () => (await import("./operations/operations-page.tsx")).OperationsPage,
} as const;

function Page(): JSX.Element {
  const { value } = route;
  switch (value.page) {
    case "home":
      return <Home />;
    case "conversation":
    case "changes":
    case "file":
      return <SessionPage route={value} />;
    case "unknown":
      return (
        <div class="missing">
          <h1>{text.noSuchPage}</h1>
          <Link to={{ page: "home" }} class="button">
            {text.toHome}
          </Link>
        </div>
      );
    default:
      return <Later key={value.page} load={LATER[value.page]} properties={{}} />;
  }
}

/** Opens the session below or above the current one in the list. */
function moveTo(step: 1 | -1): void {
  const { needsYou, working, recent } = groups.value;
  const ids = [...needsYou, ...working, ...recent].map(({ session }) => session.id);
  const { value } = route;
  const current = "sessionId" in value ? ids.indexOf(value.sessionId) : step === 1 ? -1 : ids.length;
  const sessionId = ids[current + step];
  if (sessionId !== undefined) open({ page: "conversation", sessionId }, false, true);
}

/** The title of the tab tells how many sessions wait. */
function useTitle(): void {
  const { value } = route;
  const name = "sessionId" in value ? sessions.value?.get(value.sessionId)?.session.name : undefined;
  const waiting = groups.value.needsYou.length;
  const title = `${waiting > 0 ? `(${waiting}) ` : ""}${name === undefined ? "" : `${name} – `}Diminuendo`;
  useEffect(() => {
    document.title = title;
  }, [title]);
}
