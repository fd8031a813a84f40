import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { connection, identity, may } from "../gateway/client.ts";
import { unread } from "../gateway/inbox.ts";
import { focusComposer } from "../page/drafts.ts";
import { menuPages, open } from "../page/router.ts";
import { text } from "../texts/en.ts";
import { Icon, Logo } from "../ui/icon.tsx";
import { Link } from "../ui/link.tsx";
import { SessionList } from "./session-list.tsx";

/** Name of the product, with the way to a new task. */
export function Brand(): JSX.Element {
  return (
    <header class="brand">
      <Link to={{ page: "home" }} class="name">
        <Logo />
        Diminuendo
      </Link>
      <button type="button" class="icon-button" aria-label={text.newTask} title={text.newTask} onClick={beginTask}>
        <Icon name="plus" size={18} />
      </button>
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
  return (
    <aside class="sidebar" aria-label={text.sessions}>
      <Brand />
      <SearchField search={search} onSearch={setSearch} />
      <nav class="sessions" aria-label={text.sessions}>
        <SessionList search={search} hasNeedsYou />
      </nav>
      <ConnectionLine />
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
        placeholder={text.findSession}
        aria-label={text.findSession}
        onInput={({ currentTarget }) => onSearch(currentTarget.value)}
        onKeyDown={(event) => {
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

/** State of the connection, and the ways to the pages that are needed less often. */
export function ConnectionLine(): JSX.Element {
  const state = connection.value;
  return (
    <footer class="connection">
      <span class={`light ${state}`} aria-hidden="true" />
      <span class="cut" title={identity.value?.userId}>
        {text.connection[state]}
      </span>
      <span class="push" />
      <Link to={{ page: "inbox" }} class="icon-button inbox-link" aria-label={text.inboxWith(unread.value)} title={text.inbox}>
        <Icon name="inbox" />
        {unread.value > 0 && <span class="count">{unread.value > 99 ? "99+" : unread}</span>}
      </Link>
      {menuPages().map(
        ({ to, title, icon, permission }) =>
          icon !== undefined &&
          permission !== "operator" &&
          (permission === undefined || may(permission)) && (
            <Link key={to.page} to={to} class="icon-button" aria-label={title} title={title}>
              <Icon name={icon} />
            </Link>
          ),
      )}
    </footer>
  );
}
