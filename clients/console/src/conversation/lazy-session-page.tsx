import { signal } from "@preact/signals";
import type { ComponentProps, FunctionComponent, JSX } from "preact";
import { Lazy } from "../ui/lazy.tsx";
import type { SessionPage } from "./session-page.tsx";

type SessionPageProps = ComponentProps<typeof SessionPage>;

const loaded = signal<FunctionComponent<SessionPageProps> | null>(null);

/** Loads the code of the session's page. Afterwards the page opens without a placeholder, so that its text field gets the next key. */
export async function loadSessionPage(): Promise<FunctionComponent<SessionPageProps>> {
  const { SessionPage } = await import("./session-page.tsx");
  loaded.value = SessionPage;
  return SessionPage;
}

/** The page of a session, or a placeholder while its code is loaded. */
export function LazySessionPage(properties: SessionPageProps): JSX.Element {
  const Page = loaded.value;
  return Page === null ? <Lazy load={loadSessionPage} properties={properties} /> : <Page {...properties} />;
}
