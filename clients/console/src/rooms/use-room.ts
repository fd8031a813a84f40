import { useEffect, useState } from "preact/hooks";
import { JoinedRoom, type RoomAgentState, type RoomEvent } from "#sdk";
import { client } from "../gateway/client.ts";
import { rest } from "../gateway/rest.ts";

/** Number of newest events that are shown. */
export const SHOWN_EVENTS = 200;
/** Shortest time between two drawings, in ms. */
const DRAW_MS = 50;
/** Interval at which the state of agents is read, in ms. */
const AGENTS_MS = 2000;

/** A room as it is now. */
export interface LiveRoom {
  /** Null until it is joined. */
  readonly room: JoinedRoom | null;
  /** The oldest first. */
  readonly events: readonly RoomEvent[];
  /** The reason why the room is not joined. */
  readonly problem: string | null;
}

const NOT_JOINED: LiveRoom = { room: null, events: [], problem: null };

/** Joins a room as long as the component is shown. @param attempt joins again when it changes */
export function useRoom(roomId: string, attempt: number): LiveRoom {
  const [live, setLive] = useState(NOT_JOINED);
  useEffect(() => {
    const leaving = new AbortController();
    const show = (changes: Partial<LiveRoom>) => leaving.signal.aborted || setLive((before) => ({ ...before, ...changes }));
    show(NOT_JOINED);
    follow(roomId, show, leaving.signal).catch(({ message }: Error) => show({ problem: message }));
    return () => leaving.abort();
  }, [roomId, attempt]);
  return live;
}

/** Shows the newest events of a room, and then those that happen, until the signal is aborted or the room ends. */
async function follow(roomId: string, show: (changes: Partial<LiveRoom>) => void, signal: AbortSignal): Promise<void> {
  const { items, lastSeq, epoch } = (await rest.rooms.events({ roomId, order: "newest", limit: SHOWN_EVENTS })).body;
  if (signal.aborted) return;
  const room = await JoinedRoom.join(client, roomId, { afterSeq: lastSeq, epoch, events: ["*"] });
  if (signal.aborted) return room.leave();
  signal.addEventListener("abort", () => void room.leave());
  let events = items.toReversed();
  let isPlanned = false;
  const draw = () => {
    isPlanned = false;
    events = events.slice(-SHOWN_EVENTS);
    show({ room, events: [...events] });
  };
  room.on("room_presence", draw);
  draw();
  for await (const item of room.events()) {
    if (item.type === "reset") events = [];
    else {
      // A droppable event replaces the last one of its sender, so that cursors do not push messages out.
      if (room.joined.droppable?.[item.event]) events = events.filter(({ event, from }) => event !== item.event || from !== item.from);
      events.push(item);
    }
    if (!isPlanned) setTimeout(draw, DRAW_MS);
    isPlanned = true;
  }
  throw new Error("The room was deleted, or you may not see it any longer.");
}

/** Returns the states of a room's agents. Reads them again while the page is visible. */
export function useAgentStates(roomId: string, hasAgents: boolean): readonly RoomAgentState[] {
  const [states, setStates] = useState<readonly RoomAgentState[]>([]);
  useEffect(() => {
    if (!hasAgents) return;
    const read = () => {
      if (document.hidden || client.state !== "open") return;
      // The last states stay. The page itself reports a lost connection and a deleted room.
      rest.rooms.participants({ roomId, limit: 1 }).then(
        ({ body }) => setStates(body.agents ?? []),
        () => undefined,
      );
    };
    read();
    const timer = setInterval(read, AGENTS_MS);
    return () => clearInterval(timer);
  }, [roomId, hasAgents]);
  return hasAgents ? states : [];
}
