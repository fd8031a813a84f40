import type { JSX } from "preact";
import { may } from "../gateway/client.ts";
import { Link } from "../ui/link.tsx";
import { ProgramTile, ProviderTile, usePrograms, WhomToAsk } from "./choices.tsx";
import { PROVIDERS } from "./providers.ts";

const OFFER = "The built-in agents only play a demonstration.";

/** Leads from the start page of a tenant that has only demonstration agents to the set-up. */
export function SetupOffer({ isFirstVisit }: { isFirstVisit: boolean }): JSX.Element | null {
  if (may("credential:manage") && isFirstVisit) return <FirstChoices />;
  return (
    <p class="soft setup-note">
      {OFFER} {may("credential:manage") ? <Link to={{ page: "setup" }}>Set up an agent</Link> : <WhomToAsk />}
    </p>
  );
}

function FirstChoices(): JSX.Element | null {
  const { value: programs, problem } = usePrograms();
  // Installed programs would move the other choices from under the pointer.
  if (programs === null && problem === null) return null;
  return (
    <section class="setup-offer">
      <header>
        <div>
          <h2>Connect a model to start real work</h2>
          <p class="soft">{OFFER}</p>
        </div>
        <Link to={{ page: "setup" }}>All providers and programs</Link>
      </header>
      <ul class="tiles">
        {programs?.map((program) => program.installed && <ProgramTile key={program.id} program={program} />)}
        {PROVIDERS.map((provider) => (
          <ProviderTile key={provider.id} provider={provider} />
        ))}
      </ul>
    </section>
  );
}
