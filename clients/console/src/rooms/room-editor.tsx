import type { JSX } from "preact";
import { useRef, useState } from "preact/hooks";
import type { Room } from "#sdk";
import { identity } from "../gateway/client.ts";
import { displayName } from "../gateway/names.ts";
import { rest } from "../gateway/rest.ts";
import { ifUnchanged } from "../gateway/unchanged.ts";
import { open } from "../page/router.ts";
import { markUnsaved } from "../page/unsaved.ts";
import { PageFrame } from "../shell/page-frame.tsx";
import { Button } from "../ui/button.tsx";
import { Failure } from "../ui/failure.tsx";
import { Choice, entriesOf, FieldRow, TextField } from "../ui/fields.tsx";
import { Checkbox, Problem, useAction } from "../ui/form.tsx";
import { requested } from "../ui/requested.ts";
import { Skeleton } from "../ui/status.tsx";
import { memberLabel, useMembers } from "../ui/use-lists.ts";
import { useLoaded } from "../ui/use-loaded.ts";
import { type Draft, NEW_ROOM, roomDraft, roomPatch, roomSettings, suggestedRoomId } from "./draft.ts";
import { AgentsField, EventsField, NAMES_HINT } from "./part-fields.tsx";

const VISIBILITIES = { public: "All members", private: "Only those who are invited" };

/** Creates a room, or changes one. @param roomId null for a new one */
export function RoomEditorPage({ roomId }: { roomId: string | null }): JSX.Element {
  const { value, problem, reload } = useLoaded(async () => (roomId === null ? null : (await rest.rooms.read({ roomId })).body), []);
  if (roomId === null || value !== null) return <Editor room={value} />;
  return (
    <PageFrame title="Edit" back={{ page: "room", roomId }}>
      {problem === null ? <Skeleton lines={8} /> : <Failure message={problem} onRetry={reload} />}
    </PageFrame>
  );
}

interface FieldsProps {
  readonly draft: Draft;
  readonly onChange: (changes: Partial<Draft>) => void;
}

function Editor({ room }: { room: Room | null }): JSX.Element {
  const [draft, setDraft] = useState(() => (room === null ? NEW_ROOM : roomDraft(room)));
  // A new room exists even if one of its invitations fails.
  const [stored, setStored] = useState(room);
  const { run, isBusy, problem } = useAction();
  const form = useRef<HTMLFormElement>(null);
  const change = (changes: Partial<Draft>) => {
    markUnsaved(form.current);
    setDraft((before) => ({ ...before, ...changes }));
  };
  const back = room === null ? ({ page: "rooms" } as const) : ({ page: "room", roomId: room.id } as const);
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    run(async () => {
      await requested(() => save(draft, stored, setStored));
      open({ page: "room", roomId: draft.id }, true);
    });
  };
  return (
    <PageFrame title={room === null ? "New room" : `Edit ${room.name}`} back={back}>
      <form ref={form} class="editor" onSubmit={submit}>
        <NameFields draft={draft} onChange={change} isNew={stored === null} />
        <AccessFields draft={draft} onChange={change} />
        <EventsField events={draft.events} onChange={(events) => change({ events })} />
        <AgentsField agents={draft.agents} firstEvent={draft.events[0]?.name} onChange={(agents) => change({ agents })} />
        <JoiningFields draft={draft} onChange={change} />
        <Problem message={problem} />
        <footer>
          <Button type="submit" variant="primary" disabled={isBusy}>
            {room === null ? "Create the room" : "Save"}
          </Button>
          <Button onClick={() => open(back)}>Cancel</Button>
        </footer>
      </form>
    </PageFrame>
  );
}

/** Stores a room. New members are invited one by one, so that they learn of it. */
async function save(draft: Draft, room: Room | null, onCreated: (room: Room) => void): Promise<void> {
  const { id: roomId } = draft;
  const known = room?.members ?? [];
  const withoutInvitations = { ...draft, members: known };
  if (room === null) onCreated((await rest.rooms.create({ body: { id: roomId, ...roomSettings(withoutInvitations) } })).body);
  for (const userId of draft.members) if (!known.includes(userId)) await rest.rooms.invite({ roomId, userId });
  if (room === null) return;
  const body = roomPatch(withoutInvitations, room);
  if (Object.keys(body).length > 0)
    await rest.rooms.update({ roomId, body, ...(await ifUnchanged(room, rest.rooms.read({ roomId }), body)) });
  for (const userId of known) if (!draft.members.includes(userId)) await rest.rooms.uninvite({ roomId, userId });
}

function NameFields({ draft, onChange, isNew }: FieldsProps & { isNew: boolean }): JSX.Element {
  const suggests = isNew && draft.id === suggestedRoomId(draft.name);
  return (
    <section>
      <TextField
        label="Name"
        value={draft.name}
        onChange={(name) => onChange(suggests ? { name, id: suggestedRoomId(name) } : { name })}
        input={{ maxLength: 200, dir: "auto" }}
      />
      {isNew && (
        <TextField
          label="ID"
          hint="Applications use the ID to join the room. It can have lower-case letters, digits, dots, hyphens and underscores."
          value={draft.id}
          onChange={(id) => onChange({ id })}
          input={{ maxLength: 64, pattern: "[a-z0-9._\\-]+", autocapitalize: "none", spellcheck: false }}
        />
      )}
      <TextField
        label="Description"
        value={draft.description}
        onChange={(description) => onChange({ description })}
        input={{ maxLength: 2000, required: false, dir: "auto" }}
      />
    </section>
  );
}

function AccessFields({ draft, onChange }: FieldsProps): JSX.Element {
  return (
    <section>
      <h2>Access</h2>
      <FieldRow>
        <Choice
          label="Visibility"
          value={draft.visibility}
          choices={entriesOf(VISIBILITIES)}
          onChange={(visibility) => onChange({ visibility })}
        />
        <TextField
          label="Capacity"
          value={draft.maxSize}
          onChange={(maxSize) => onChange({ maxSize })}
          input={{ type: "number", min: 1, max: 1_000_000, required: false, placeholder: "Unlimited" }}
        />
      </FieldRow>
      {draft.visibility === "private" && <Invitations draft={draft} onChange={onChange} />}
    </section>
  );
}

function Invitations({ draft: { members: invited }, onChange }: FieldsProps): JSX.Element {
  const { value, problem, reload } = useMembers();
  const others = (value ?? []).filter(({ userId }) => userId !== identity.value?.userId);
  const names = new Map([
    ...invited.map((userId) => [userId, displayName(userId)] as const),
    ...others.map((each) => [each.userId, memberLabel(each)] as const),
  ]);
  const toggle = (userId: string) =>
    onChange({ members: invited.includes(userId) ? invited.filter((each) => each !== userId) : [...invited, userId] });
  return (
    <fieldset class="room-invitations">
      <legend>Invited</legend>
      <Failure message={problem} onRetry={reload} />
      {value !== null && names.size === 0 && <p class="soft">There are no other members to invite.</p>}
      {[...names]
        .sort(([, left], [, right]) => left.localeCompare(right))
        .map(([userId, name]) => (
          <Checkbox key={userId} checked={invited.includes(userId)} onChange={() => toggle(userId)}>
            {name}
          </Checkbox>
        ))}
    </fieldset>
  );
}

function JoiningFields({ draft, onChange }: FieldsProps): JSX.Element {
  return (
    <details>
      <summary>On joining</summary>
      <FieldRow>
        <TextField
          label="Events that clients receive"
          hint={NAMES_HINT}
          value={draft.subscriptions}
          onChange={(subscriptions) => onChange({ subscriptions })}
          input={{ required: false }}
        />
        <TextField
          label="Stored events that clients receive"
          value={draft.joinHistory}
          onChange={(joinHistory) => onChange({ joinHistory })}
          input={{ type: "number", min: 0, max: 1000, required: false }}
        />
      </FieldRow>
    </details>
  );
}
