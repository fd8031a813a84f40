import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { Landing } from "#sdk";
import { landingPlace, remainingTests } from "../../../shared/landing.ts";
import { visibleText } from "../content/visible-text.tsx";
import { rest } from "../gateway/rest.ts";
import { firstPage } from "../gateway/session-groups.ts";
import { sessions } from "../gateway/sessions.ts";
import { now } from "../page/clock.ts";
import { useInterval } from "../page/reloading.ts";
import { Link } from "../ui/link.tsx";

const REFRESH_MS = 5000;
const ID_PREFIX_LENGTH = 8;

/** Returns loaded landings, and reads them again while one has a place in a queue, because no event reports its changes. */
export function useFreshPlaces(loaded: Landing | readonly Landing[] | null, read: () => Promise<Landing[]>): Landing[] {
  const [fresh, setFresh] = useState<{ readonly loaded: unknown; readonly landings: Landing[] }>();
  const newer = fresh?.loaded === loaded ? fresh.landings : [];
  const landings = [loaded ?? []].flat().map((each) => newer.find(({ id }) => id === each.id) ?? each);
  useInterval(async () => {
    // After a failure, the last places stay.
    if (landings.some(({ queue }) => queue)) setFresh({ loaded, landings: await read().catch(() => newer) });
  }, REFRESH_MS);
  return landings;
}

/** The line of the landing bar with the place in the queue, and the time that the tests still take. */
export function QueueLine({ landing: loaded }: { landing: Landing }): JSX.Element | null {
  const read = async () => [(await rest.landings.read({ sessionId: loaded.sessionId, landingId: loaded.id })).body];
  const [landing = loaded] = useFreshPlaces(loaded, read);
  return <LandingPlace landing={landing} time={remainingTests([landing], now.value)} />;
}

/** The place of a landing in its queue, with links to the other sessions. */
export function LandingPlace({ landing, time = "" }: { landing: Landing; time?: string }): JSX.Element | null {
  const place = landingPlace(landing, sessionLink);
  if (place.length === 0 && time === "") return null;
  return (
    <p class="soft landing-place">
      {place} {time}
    </p>
  );
}

/** The time that the test run of a queue still takes. */
export function RemainingTests({ landings }: { landings: readonly Landing[] }): JSX.Element | null {
  const text = remainingTests(landings, now.value);
  return text === "" ? null : <span class="soft">{text}</span>;
}

/** A text about a landing, in which the session that it waits for is a link. The gateway names that by the prefix of its ID. */
export function LinkedText({ text, landing }: { text: string; landing: Landing | null }): JSX.Element {
  const waitsFor = landing?.waitsFor;
  const prefix = waitsFor?.slice(0, ID_PREFIX_LENGTH) ?? "";
  const at = text.indexOf(prefix);
  // The session that holds a landing may be deleted.
  if (waitsFor === undefined || at < 0 || (landing?.state === "held" && !sessions.value?.has(waitsFor))) return <>{visibleText(text)}</>;
  return (
    <>
      {visibleText(text.slice(0, at))}
      {sessionLink(waitsFor) ?? <Link to={{ page: "conversation", sessionId: waitsFor }}>{prefix}</Link>}
      {visibleText(text.slice(at + prefix.length))}
    </>
  );
}

function sessionLink(sessionId: string): JSX.Element | undefined {
  const session = sessions.value?.get(sessionId)?.session;
  return session && <Link to={firstPage(session)}>{visibleText(session.name)}</Link>;
}
