import { render } from "preact";
import { App } from "./app.tsx";
import { loadSessionPage } from "./conversation/lazy-session-page.tsx";
import { loadAgents } from "./gateway/agents.ts";
import { client, identity } from "./gateway/client.ts";
import { followInbox } from "./gateway/inbox.ts";
import { watchComparisons } from "./gateway/open-comparisons.ts";
import { loadGithub } from "./gateway/repositories.ts";
import { onRequest, watchSessions } from "./gateway/sessions.ts";
import { returnFromSignIn } from "./gateway/sign-in/authorization.ts";
import { enter } from "./gateway/sign-in/enter.ts";
import { isEntering, signInAgain } from "./gateway/sign-in/token.ts";
import { trackSeenSessions } from "./gateway/unread-sessions.ts";
import { keepFocus } from "./page/kept-focus.ts";
import { guardInputMethods } from "./page/keyboard.ts";
import { attempt } from "./page/problems.ts";
import { route, startRouter } from "./page/router.ts";
import { guardTyping } from "./page/typing.ts";
import { hasLoaded, loadOthers, loadRooms } from "./shell/features-in-use.ts";
import { loadDialogs } from "./shell/lazy-dialogs.ts";
import "./styles/index.css";

/** Time after the first connection at which preferences, dialogs and further pages are loaded, in ms. The page does not wait for them. */
const LATER_MS = 1000;
/** Maximum time for which a slow response hides the lists, in ms. */
const MAX_WAIT_MS = 10_000;

// First, because a client that does not connect rejects what the page asks for. Its state shows why it cannot.
client.connect().catch(() => undefined);

const element = document.querySelector("#console");
if (element === null) throw new Error("The page has no place for the console.");
element.replaceChildren();
startRouter();
// The page reports a failure itself.
const preloadSessionPage = () => void loadSessionPage().catch(() => undefined);
if ("sessionId" in route.value) preloadSessionPage();
render(<App />, element);
keepFocus();
guardInputMethods();
guardTyping();

watchSessions();
watchComparisons();
trackSeenSessions();
const loadNotifications = () => import("./gateway/notifications.ts");
onRequest.add((session, request) => {
  if (document.hidden) attempt(loadNotifications().then(({ notify }) => notify(session, request)));
});
// A new role applies at once, also on this connection.
client.on("member_updated", async ({ userId, role }) => {
  void loadOthers();
  if (userId !== identity.value?.userId || role === null) return;
  const { rest } = await import("./gateway/rest.ts");
  identity.value = (await rest.me.read().catch(() => null))?.body ?? identity.value;
});
isEntering.value = true;
returnFromSignIn()
  .then((grant) => (grant === null ? undefined : enter(grant)))
  .catch((error: Error) => signInAgain(error.message))
  .finally(() => {
    isEntering.value = false;
  });
let reloading: Promise<unknown> | undefined;
client.on("state", ({ state }) => {
  if (state === "open") reloading = Promise.allSettled([loadAgents(), loadGithub()]);
});
const stop = client.on("state", async ({ state }) => {
  if (state !== "open") return;
  stop();
  const loads = Promise.allSettled([reloading, loadOthers(), loadRooms(), followInbox()]);
  void Promise.race([loads, new Promise((resolve) => setTimeout(resolve, MAX_WAIT_MS))]).then(() => {
    hasLoaded.value = true;
  });
  // Safari has no idle callbacks.
  if (typeof requestIdleCallback === "function") requestIdleCallback(preloadSessionPage, { timeout: LATER_MS });
  else setTimeout(preloadSessionPage);
  await new Promise((resolve) => setTimeout(resolve, LATER_MS));
  // These open without a connection, too.
  Promise.all([
    loadDialogs(),
    loadNotifications(),
    import("./files/changes.tsx"),
    import("./files/files-tab.tsx"),
    import("./requests/question-form.tsx"),
  ]).catch(() => undefined);
  const { syncPreferences } = await import("./gateway/preferences-sync.ts");
  // Without the configuration store the preferences stay in this browser.
  await syncPreferences().catch(() => undefined);
});
