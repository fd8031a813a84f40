import type { JSX } from "preact";
import type { RoomSummary } from "#sdk";
import { may } from "../gateway/client.ts";
import { rest } from "../gateway/rest.ts";
import { counted, number } from "../page/format.ts";
import { PageFrame } from "../shell/page-frame.tsx";
import { containsWords } from "../ui/contains-words.ts";
import { Link } from "../ui/link.tsx";
import { ListSection } from "../ui/list-section.tsx";
import { PAGE, useListed } from "../ui/use-lists.ts";

/** All rooms that the person may see, first those with people in them. */
export function RoomListPage(): JSX.Element {
  const create = may("room:create") && (
    <Link to={{ page: "newRoom" }} class="button primary">
      New room
    </Link>
  );
  return (
    <PageFrame title="Rooms" back={{ page: "home" }} actions={create}>
      {may("room:read") ? <RoomList /> : <p class="soft">Your role does not allow you to see rooms.</p>}
    </PageFrame>
  );
}

function RoomList(): JSX.Element {
  const rooms = useListed(async () =>
    (await Array.fromAsync(rest.rooms.list({ limit: PAGE }))).toSorted((a, b) => Math.sign(b.size) - Math.sign(a.size)),
  );
  return (
    <ListSection
      title="All rooms"
      description="Rooms carry the realtime events of your own applications: chats, dashboards, games. Agents can take part."
      list={rooms}
      empty="There are no rooms yet."
      searchLabel="Find a room"
      matches={({ id, name, description = "" }, search) => containsWords(`${id} ${name} ${description}`, search)}
    >
      {(room) => <RoomRow key={room.id} room={room} />}
    </ListSection>
  );
}

function RoomRow({ room }: { room: RoomSummary }): JSX.Element {
  const { id: roomId, name, description, size, maxSize, visibility, predefined } = room;
  const facts = [roomId, visibility === "private" && "Private", predefined && "Predefined", description];
  return (
    <div class="setting room-row">
      <div>
        <Link to={{ page: "room", roomId }}>
          <strong dir="auto">{name}</strong>
        </Link>
        <p class="soft cut">{facts.filter(Boolean).join(" · ")}</p>
      </div>
      <span class="soft">{peopleCount(size, maxSize)}</span>
    </div>
  );
}

/** Formats the number of people in a room. */
export function peopleCount(size: number, maxSize?: number): string {
  return maxSize === undefined ? counted(size, "person", "people") : `${number(size)} of ${number(maxSize)} people`;
}
