import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { PrivateSession, SessionVisibility } from "#sdk";
import { moneyText } from "../../../shared/cost-text.ts";
import { agentTitle } from "../gateway/agents.ts";
import { identity, may } from "../gateway/client.ts";
import { displayName } from "../gateway/names.ts";
import { rest } from "../gateway/rest.ts";
import { now } from "../page/clock.ts";
import { ago, number } from "../page/format.ts";
import { open } from "../page/router.ts";
import { SettingsFrame } from "../settings/settings-frame.tsx";
import { Button } from "../ui/button.tsx";
import { ConfirmDialog } from "../ui/confirm-dialog.tsx";
import { containsWords } from "../ui/contains-words.ts";
import { Problem, useAction } from "../ui/form.tsx";
import { ListSection } from "../ui/list-section.tsx";
import { requested } from "../ui/requested.ts";
import { Section } from "../ui/row.tsx";
import { Switch } from "../ui/switch.tsx";
import { PAGE, useListed, useMembers } from "../ui/use-lists.ts";
import { useLoaded } from "../ui/use-loaded.ts";
import { addressesOf, Person } from "./person.tsx";
import { VISIBILITIES } from "./sharing-dialog.tsx";

const SETTING = "sessions.defaultVisibility";

/** The tenant's default for new sessions, and the private sessions of all members. */
export function PrivateSessionsPage(): JSX.Element {
  return (
    <SettingsFrame>
      {identity.value !== null && may("config:manage") && <DefaultVisibility />}
      {identity.value !== null && may("session:manage") && <PrivateSessions />}
    </SettingsFrame>
  );
}

function DefaultVisibility(): JSX.Element {
  const { run, isBusy, problem } = useAction();
  const settings = useLoaded(async () => (await rest.tenantSettings.read()).body.settings, [isBusy]);
  const value = settings.value?.[SETTING] === "private" ? "private" : "tenant";
  const save = (chosen: SessionVisibility) =>
    run(async () => void (await rest.tenantSettings.update({ body: { settings: { [SETTING]: chosen } } })));
  return (
    <Section title="New sessions">
      <div class="setting wraps">
        <div>
          <span>Who can see a new session</span>
          <p class="soft">Its creator can change this. Automations and public threads always start sessions that everybody sees.</p>
          <Problem message={problem ?? settings.problem} />
        </div>
        {settings.value !== null && <Switch label="Who can see a new session" value={value} choices={VISIBILITIES} onChange={save} />}
      </div>
    </Section>
  );
}

function PrivateSessions(): JSX.Element {
  const list = useListed(async () =>
    (await Array.fromAsync(rest.privateSessions.list({ limit: PAGE }))).toSorted((one, other) =>
      other.updatedAt.localeCompare(one.updatedAt),
    ),
  );
  const addresses = addressesOf(useMembers().value ?? []);
  const [askedId, setAskedId] = useState(() => new URLSearchParams(location.search).get("open"));
  const asked = list.value?.find(({ id }) => id === askedId);
  const matches = ({ id, createdBy }: PrivateSession, search: string) =>
    containsWords([id, displayName(createdBy), addresses.get(createdBy)].join(" "), search);
  const choose = (session: PrivateSession) => {
    const isInvited = [...(session.excludesCreator ? [] : [session.createdBy]), ...(session.members ?? [])].includes(
      identity.value?.userId ?? "",
    );
    if (isInvited) open({ page: "conversation", sessionId: session.id });
    else setAskedId(session.id);
  };
  return (
    <>
      {askedId !== null && list.value !== null && asked === undefined && (
        <Problem message="The session is not among the private sessions. It was deleted, or it belongs to another tenant." />
      )}
      <ListSection
        title="Private sessions"
        description="Their names and contents are hidden from everybody who is not invited."
        list={list}
        empty="There are no private sessions."
        searchLabel="Find by creator or session ID"
        matches={matches}
      >
        {(session) => (
          <div key={session.id} class="setting">
            <div>
              <Person userId={session.createdBy} addresses={addresses} />
              <p class="soft">
                {[agentTitle(session.agentType), usageSummary(session), ago(Date.parse(session.updatedAt), now.value)].join(" · ")}
              </p>
              {(session.members ?? []).length > 0 && (
                <p class="soft breakable">
                  Shared with {(session.members ?? []).map((userId) => addresses.get(userId) ?? displayName(userId)).join(", ")}
                </p>
              )}
            </div>
            <Button onClick={() => choose(session)}>Open</Button>
          </div>
        )}
      </ListSection>
      {asked !== undefined && (
        <ConfirmDialog title="Open a private session" action="Open" onConfirm={() => join(asked)} onClose={() => setAskedId(null)}>
          <p>This is recorded in the audit log, and {displayName(asked.createdBy)} will see you among the people of the session.</p>
        </ConfirmDialog>
      )}
    </>
  );
}

async function join({ id }: PrivateSession): Promise<void> {
  await requested(() => rest.privateSessions.open({ privateSessionId: id }));
  open({ page: "conversation", sessionId: id });
}

function usageSummary({ usage: { inputTokens, outputTokens, cost } }: PrivateSession): string {
  return `${number(inputTokens + outputTokens)} tokens${cost === null ? "" : ` · ${moneyText(cost)}`}`;
}
