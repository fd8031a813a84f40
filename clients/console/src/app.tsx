import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import { LazySessionPage } from "./conversation/lazy-session-page.tsx";
import { closedBy, connection, hasLostAccess, suspension } from "./gateway/client.ts";
import { groups, sessions } from "./gateway/sessions.ts";
import { isEntering, signInRequest } from "./gateway/sign-in/token.ts";
import { Home } from "./home/home.tsx";
import { announcements } from "./page/announce.ts";
import { attempt, problem } from "./page/problems.ts";
import { SIGN_IN } from "./page/root.ts";
import { open, route } from "./page/router.ts";
import { PAGES } from "./page/routes.ts";
import { suspendShortcuts, useShortcuts } from "./page/shortcuts.ts";
import { PAGE_COMPONENTS } from "./page-components.ts";
import type { DialogName } from "./shell/dialogs.tsx";
import { shownEntries } from "./shell/folded-groups.ts";
import { dialogs, loadDialogs } from "./shell/lazy-dialogs.ts";
import { beginTask, Sidebar } from "./shell/sidebar.tsx";
import { Button } from "./ui/button.tsx";
import { Lazy } from "./ui/lazy.tsx";
import { Link } from "./ui/link.tsx";

/** Nothing restarts a person's own gateway. */
const RECONNECTING = `Reconnecting … What you send waits until then.${SIGN_IN === null ? " If your gateway has ended, start it again with diminuendo." : ""}`;
const isJustPaired = location.search === "?paired";
const loadPushOffer = async () => (await import("./devices/push-offer.tsx")).PushOffer;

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
        {connection.value === "lost" && <p class="banner">{suspension.value ?? RECONNECTING}</p>}
        {connection.value === "closed" && (
          <p class="banner bad" role="alert">
            {closedBy.value?.message ?? "Disconnected"}
            <Button onClick={() => location.reload()}>Reload</Button>
          </p>
        )}
        {problem.value !== null && (
          <p class="banner bad" role="alert">
            {problem}
            <Button
              onClick={() => {
                problem.value = null;
              }}
            >
              Close
            </Button>
          </p>
        )}
        {!hasLostAccess.value && <Page />}
      </main>
      <div class="unseen" role="status" aria-atomic="false">
        {announcements.value.map(({ id, message }) => (
          <p key={id}>{message}</p>
        ))}
      </div>
      {dialog !== null && dialogs.value !== null && <dialogs.value.Dialogs name={dialog} onChange={setDialog} />}
      {isJustPaired && <Lazy load={loadPushOffer} properties={{}} isQuiet />}
      {isSignedOut && dialogs.value !== null && <dialogs.value.SignInDialog />}
    </div>
  );
}

function Page(): JSX.Element {
  const { value } = route;
  if (value.page === "home") return <Home />;
  if ("sessionId" in value) return <LazySessionPage route={value} />;
  if (value.page !== "unknown") return <Lazy key={value.page} load={PAGE_COMPONENTS[value.page]} properties={{}} />;
  return (
    <div class="missing">
      <h1>There is no such page</h1>
      <Link to={{ page: "home" }} class="button">
        Go to the start page
      </Link>
    </div>
  );
}

/** Opens the session below or above the current one in the list. */
function moveTo(step: 1 | -1): void {
  const { needsYou, byRepository } = groups.value;
  const ids = [...needsYou, ...byRepository.flatMap(shownEntries)].map(({ session }) => session.id);
  const { value } = route;
  const current = "sessionId" in value ? ids.indexOf(value.sessionId) : step === 1 ? -1 : ids.length;
  const sessionId = ids[current + step];
  if (sessionId !== undefined) open({ page: "conversation", sessionId }, false, true);
}

/** Sets the title of the window: the number of waiting sessions, and the name of the session or page. */
function useTitle(): void {
  const { value } = route;
  const name = "sessionId" in value ? sessions.value?.get(value.sessionId)?.session.name : PAGES[value.page]?.title;
  const waiting = groups.value.needsYou.length;
  const title = `${waiting > 0 ? `(${waiting}) ` : ""}${name === undefined ? "" : `${name} – `}Diminuendo`;
  useEffect(() => {
    document.title = title;
  }, [title]);
}
