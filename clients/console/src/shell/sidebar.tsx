import type { ComponentChildren, JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import { connection, identity, may } from "../gateway/client.ts";
import { unread } from "../gateway/inbox.ts";
import { focusComposer } from "../page/drafts.ts";
import { menuPages, open, route } from "../page/router.ts";
import { PAGES } from "../page/routes.ts";
import { Icon, Logo } from "../ui/icon.tsx";
import { Link } from "../ui/link.tsx";
import { Skeleton } from "../ui/status.tsx";
import { hasLoaded, loadRooms, showsRooms } from "./features-in-use.ts";
import { SessionList } from "./session-list.tsx";

const CONNECTION_STATES = { connecting: "Connecting …", open: "Connected", lost: "Reconnecting …", closed: "Disconnected" };

/** Highest number of unread notifications that is written out. */
const MAX_COUNT = 99;

/** Name of the product, as a link to the start page. */
export function Brand({ children }: { children?: ComponentChildren }): JSX.Element {
  return (
    <header class="brand">
      <Link to={{ page: "home" }} class="name">
        <Logo />
        Diminuendo
      </Link>
      {children}
    </header>
  );
}

/** Opens the field for a new task. */
export function beginTask(): void {
  open({ page: "home" });
  focusComposer();
}

/** The list of sessions beside every page. */
export function Sidebar(): JSX.Element {
  const [search, setSearch] = useState("");
  const isAtRooms = isRoomPage();
  // The person may have created the first room, or deleted the last one.
  useEffect(() => (isAtRooms ? () => void loadRooms() : undefined), [isAtRooms]);
  return (
    <aside class="sidebar" aria-label="Sessions">
      <Brand />
      <SearchField search={search} onSearch={setSearch} />
      <nav class="pages" aria-label="Pages">
        <Link to={{ page: "home" }} aria-current={currentIf(route.value.page === "home")} onOpen={focusComposer}>
          <Icon name="plus" />
          New task
        </Link>
        <PageLinks />
      </nav>
      <nav key={hasLoaded.value} class="sessions" aria-label="Sessions">
        {hasLoaded.value ? <SessionList search={search} hasNeedsYou /> : <Skeleton lines={6} />}
      </nav>
      <footer class="pages">
        {(identity.value === null || may("session:read")) && (
          <Link to={{ page: "agents" }} aria-current={currentIf(route.value.page === "agents")}>
            <Icon name="agent" />
            Agents and models
          </Link>
        )}
        <div>
          <SettingsLink />
          <ConnectionState />
        </div>
      </footer>
    </aside>
  );
}

export function SearchField({ search, onSearch }: { search: string; onSearch: (search: string) => void }): JSX.Element {
  return (
    <label class="search">
      <Icon name="search" />
      <input
        type="search"
        value={search}
        placeholder="Find a session"
        aria-label="Find a session"
        onInput={({ currentTarget }) => onSearch(currentTarget.value)}
        onKeyDown={(event) => {
          if (event.key === "Enter" && !event.isComposing && search.trim() !== "")
            open({ page: "search", query: `?${new URLSearchParams({ q: search })}` });
          if (event.key !== "Escape") return;
          // Elsewhere the key stops the agent.
          event.preventDefault();
          onSearch("");
        }}
      />
      {search === "" && <kbd>/</kbd>}
    </label>
  );
}

/** Links to the inbox, and to the pages that have an icon. */
export function PageLinks(): JSX.Element {
  const [section] = PAGES[route.value.page]?.paths[0]?.split("/") ?? [];
  return (
    <>
      <Link
        to={{ page: "inbox" }}
        aria-label={unread.value === 0 ? "Inbox" : `Inbox, ${unread.value} unread`}
        aria-current={currentIf(route.value.page === "inbox")}
      >
        <Icon name="inbox" />
        Inbox{unread.value > 0 && <span class="count"> {unread.value > MAX_COUNT ? `${MAX_COUNT}+` : unread}</span>}
      </Link>
      {menuPages().map(
        ({ to, title, icon, permission, group, paths }) =>
          icon !== undefined &&
          group === undefined &&
          (to.page !== "rooms" || showsRooms.value || isRoomPage()) &&
          permission !== "operator" &&
          (permission === undefined || (hasLoaded.value && may(permission))) && (
            <Link key={to.page} to={to} aria-current={currentIf(paths[0] === section)}>
              <Icon name={icon} />
              {title}
            </Link>
          ),
      )}
    </>
  );
}

export function SettingsLink(): JSX.Element {
  const { page } = route.value;
  return (
    <Link to={{ page: "settings" }} aria-current={currentIf(page !== "agents" && PAGES[page]?.group !== undefined)}>
      <Icon name="settings" />
      Settings
    </Link>
  );
}

export function ConnectionState(): JSX.Element {
  const state = connection.value;
  return (
    <span key={state} class="connection" title={identity.value?.userId}>
      <span class={`light ${state}`} aria-hidden="true" />
      {CONNECTION_STATES[state]}
    </span>
  );
}

function isRoomPage(): boolean {
  return ["rooms", "newRoom", "room", "roomEdit"].includes(route.value.page);
}

function currentIf(isCurrent: boolean): "page" | undefined {
  return isCurrent ? "page" : undefined;
}
