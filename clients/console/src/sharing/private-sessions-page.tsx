import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { PrivateSession, SessionVisibility } from "#sdk";
import { agentTitle } from "../gateway/agents.ts";
import { identity, may } from "../gateway/client.ts";
import { displayName } from "../gateway/names.ts";
import { rest } from "../gateway/rest.ts";
import { now } from "../page/clock.ts";
import { ago } from "../page/format.ts";
import { open } from "../page/router.ts";
import { Section } from "../settings/row.tsx";
import { SettingsFrame } from "../settings/settings-frame.tsx";
import { sharingText as text } from "../texts/sharing.ts";
import { ConfirmDialog } from "../ui/confirm-dialog.tsx";
import { containsWords } from "../ui/contains-words.ts";
import { Problem, useAction } from "../ui/form.tsx";
import { ListSection } from "../ui/list-section.tsx";
import { requested } from "../ui/requested.ts";
import { Switch } from "../ui/switch.tsx";
import { all, PAGE, useListed, useMembers } from "../ui/use-lists.ts";
import { useLoaded } from "../ui/use-loaded.ts";
import { addressesOf, Person } from "./person.tsx";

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
    <Section title={text.newSessions}>
      <div class="setting wraps">
        <div>
          <span>{text.defaultLabel}</span>
          <p class="soft">{text.defaultWhy}</p>
          <Problem message={problem ?? settings.problem?.message ?? null} />
        </div>
        {settings.value !== null && <Switch label={text.defaultLabel} value={value} choices={text.choices} onChange={save} />}
      </div>
    </Section>
  );
}

function PrivateSessions(): JSX.Element {
  const list = useListed(async () =>
    (await all(rest.privateSessions.list({ limit: PAGE }))).toSorted((one, other) => other.updatedAt.localeCompare(one.updatedAt)),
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
      {askedId !== null && list.value !== null && asked === undefined && <Problem message={text.notListed} />}
      <ListSection title={text.list} description={text.listWhy} list={list} empty={text.empty} searchLabel={text.find} matches={matches}>
        {(session) => (
          <div key={session.id} class="setting">
            <div>
              <Person userId={session.createdBy} addresses={addresses} />
              <p class="soft">
                {[agentTitle(session.agentType), text.usage(session), ago(Date.parse(session.updatedAt), now.value)].join(" · ")}
              </p>
              {(session.members ?? []).length > 0 && (
                <p class="soft breakable">
                  {text.sharedWith((session.members ?? []).map((userId) => addresses.get(userId) ?? displayName(userId)))}
                </p>
              )}
            </div>
            <button type="button" class="button" onClick={() => choose(session)}>
              {text.open}
            </button>
          </div>
        )}
      </ListSection>
      {asked !== undefined && (
        <ConfirmDialog
          title={text.openTitle}
          action={text.open}
          cancel={text.cancel}
          onConfirm={() => join(asked)}
          onClose={() => setAskedId(null)}
        >
          <p>{text.openWhy(displayName(asked.createdBy))}</p>
        </ConfirmDialog>
      )}
    </>
  );
}

async function join({ id }: PrivateSession): Promise<void> {
  await requested(() => rest.privateSessions.open({ privateSessionId: id }));
  open({ page: "conversation", sessionId: id });
}
