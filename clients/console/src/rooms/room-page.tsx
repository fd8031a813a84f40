import type { JSX } from "preact";
import { useId, useState } from "preact/hooks";
import type { JoinedRoom, RoomAgentState, RoomEvent, RoomParticipant, RoomSummary } from "#sdk";
import { Markdown } from "../content/markdown/markdown.tsx";
import { Scroller } from "../conversation/scroller.tsx";
import { identity, may } from "../gateway/client.ts";
import { nameInSentence } from "../gateway/names.ts";
import { rest } from "../gateway/rest.ts";
import { clockTime, number } from "../page/format.ts";
import { useRecovery, useReloads } from "../page/reloading.ts";
import { open } from "../page/router.ts";
import { PageFrame } from "../shell/page-frame.tsx";
import { Button } from "../ui/button.tsx";
import { ConfirmDialog } from "../ui/confirm-dialog.tsx";
import { Failure } from "../ui/failure.tsx";
import { TextField } from "../ui/fields.tsx";
import { Problem, useAction } from "../ui/form.tsx";
import { Link } from "../ui/link.tsx";
import { memo } from "../ui/memo.ts";
import { Menu, MenuItem } from "../ui/menu.tsx";
import { requested } from "../ui/requested.ts";
import { Dot, Skeleton } from "../ui/status.tsx";
import { useLoaded } from "../ui/use-loaded.ts";
import { plainText, readEventData } from "./event-data.ts";
import { peopleCount } from "./room-list.tsx";
import { SHOWN_EVENTS, useAgentStates, useRoom } from "./use-room.ts";

const AGENT = "agent:";
/** Number of participants that are named. */
const NAMED = 24;
/** Number of characters of JSON that are shown of an event. */
const DATA_LENGTH = 2000;

/** A room with its participants and its events as they happen. */
export function RoomPage({ roomId }: { roomId: string }): JSX.Element {
  const [attempt, retry] = useReloads();
  const { room, events, problem } = useRoom(roomId, attempt);
  useRecovery(problem !== null, retry);
  // A room that is full cannot be joined, but it can be changed.
  const { value: stored } = useLoaded(
    async () => (problem === null || room !== null ? null : (await rest.rooms.read({ roomId })).body),
    [problem],
  );
  const summary = room?.joined.room ?? stored;
  const isLive = room !== null && problem === null;
  const agents = useAgentStates(roomId, isLive && room.participants.some(isAgent));
  return (
    <PageFrame
      title={summary?.name ?? roomId}
      back={{ page: "rooms" }}
      subtitle={isLive && <span class="soft cut">{subtitleOf(room)}</span>}
      actions={summary !== null && <Actions room={summary} />}
      isFilled
    >
      <div class="room-top">
        <Failure message={problem} onRetry={retry} />
        {room === null && problem === null && <Skeleton lines={6} />}
        {isLive && <Participants room={room} agents={agents} />}
        {agents.map(
          ({ agentType, error }) =>
            error !== undefined && (
              <p key={agentType} class="banner bad" role="alert">
                {agentType} could not answer. {error.message}
              </p>
            ),
        )}
      </div>
      {room !== null && <Events events={events} />}
      {isLive && may("room:write") && <SendForm room={room} />}
    </PageFrame>
  );
}

function isAgent({ userId }: RoomParticipant): boolean {
  return userId.startsWith(AGENT);
}

function subtitleOf({ id, size, joined: { room } }: JoinedRoom): string {
  return [id, peopleCount(size, room.maxSize), room.visibility === "private" && "Private", room.description].filter(Boolean).join(" · ");
}

function Participants({ room, agents }: { room: JoinedRoom; agents: readonly RoomAgentState[] }): JSX.Element {
  const named = room.participants.toSorted((left, right) => Number(isAgent(right)) - Number(isAgent(left))).slice(0, NAMED);
  const unnamed = room.size - named.filter((each) => !isAgent(each)).length;
  return (
    <ul class="room-people" aria-label="Participants">
      {named.map(({ userId }) => {
        const { agentType = "", working, sessionId, error } = agents.find((agent) => `${AGENT}${agent.agentType}` === userId) ?? {};
        return (
          <li key={userId}>
            <Dot state={working ? "working" : error === undefined ? "done" : "failed"} />
            {sessionId === undefined || !may("session:read") ? (
              <span class="cut">{nameInSentence(userId)}</span>
            ) : (
              <Link to={{ page: "conversation", sessionId }} title={`Session of ${agentType}`}>
                {userId}
              </Link>
            )}
            {working && <span class="soft">answering</span>}
          </li>
        );
      })}
      {unnamed > 0 && <li class="soft">and {number(unnamed)} more</li>}
    </ul>
  );
}

function Events({ events }: { events: readonly RoomEvent[] }): JSX.Element {
  return (
    <Scroller label="Events of the room" shown={null}>
      {events.length === 0 && <p class="soft">No events yet. They appear here as they happen.</p>}
      {events.length >= SHOWN_EVENTS && <p class="soft">The newest {number(SHOWN_EVENTS)} events are shown.</p>}
      {events.map((event) => (
        <EventRow key={event.seq} event={event} />
      ))}
    </Scroller>
  );
}

const EventRow = memo(({ event: { ts, from, event, data } }: { event: RoomEvent }) => {
  const written = plainText(data);
  const json = JSON.stringify(data);
  return (
    <article class="room-event">
      <header>
        <strong class="cut">{nameInSentence(from)}</strong>
        <code>{event}</code>
        <time class="soft" dateTime={new Date(ts).toISOString()}>
          {clockTime(ts)}
        </time>
      </header>
      {written !== null && (from.startsWith(AGENT) ? <Markdown text={written} /> : <p dir="auto">{written}</p>)}
      {written === null && data !== null && <p class="room-data">{json.length > DATA_LENGTH ? `${json.slice(0, DATA_LENGTH)}…` : json}</p>}
    </article>
  );
});

function Actions({ room }: { room: Pick<RoomSummary, "id" | "name" | "predefined" | "createdBy"> }): JSX.Element | null {
  const { id: roomId, name, predefined, createdBy } = room;
  const [isDeleting, setDeleting] = useState(false);
  if (predefined || !may("room:create") || (createdBy !== identity.value?.userId && !may("room:manage"))) return null;
  const remove = async () => {
    await requested(() => rest.rooms.delete({ roomId }));
    open({ page: "rooms" }, true);
  };
  return (
    <>
      <Link to={{ page: "roomEdit", roomId }} class="button">
        Edit
      </Link>
      <Menu label="More actions" icon="more">
        <MenuItem isDangerous onClick={() => setDeleting(true)}>
          Delete
        </MenuItem>
      </Menu>
      {isDeleting && (
        <ConfirmDialog title={`Delete ${name}?`} action="Delete" isDangerous onConfirm={remove} onClose={() => setDeleting(false)}>
          <p>Its events are deleted, and everybody who is in it has to leave. This cannot be undone.</p>
        </ConfirmDialog>
      )}
    </>
  );
}

/** Sends an event to a room. */
function SendForm({ room }: { room: JoinedRoom }): JSX.Element {
  const names = room.joined.room.eventNames.filter((name) => name !== "*");
  const [name, setName] = useState(names[0] ?? "message");
  const [typed, setTyped] = useState("");
  const { run, isBusy, problem } = useAction();
  const list = useId();
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    if (isBusy) return;
    run(async () => {
      await requested(() => room.trigger(name.trim(), readEventData(typed)));
      // The person may have begun the next one.
      setTyped((now) => (now.startsWith(typed) ? now.slice(typed.length) : now));
    });
  };
  return (
    <form class="room-send" aria-label="Send an event" onSubmit={submit}>
      <Problem message={problem} />
      <TextField label="Event name" value={name} onChange={setName} input={{ list, maxLength: 64, autocapitalize: "none" }} />
      <datalist id={list}>
        {names.map((each) => (
          <option key={each} value={each} />
        ))}
      </datalist>
      <TextField
        label="Data"
        value={typed}
        onChange={setTyped}
        input={{ required: false, placeholder: 'Text, or JSON such as {"x": 1}', autocomplete: "off", dir: "auto" }}
      />
      <Button type="submit" variant="primary">
        Send
      </Button>
    </form>
  );
}
