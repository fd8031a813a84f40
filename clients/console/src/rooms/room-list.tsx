import type { JSX } from "preact";
import type { RoomSummary } from "#sdk";
import { may } from "../gateway/client.ts";
import { rest } from "../gateway/rest.ts";
import { PageFrame } from "../shell/page-frame.tsx";
import { text as general } from "../texts/en.ts";
import { roomsText as text } from "../texts/rooms.ts";
import { containsWords } from "../ui/contains-words.ts";
import { Link } from "../ui/link.tsx";
import { ListSection } from "../ui/list-section.tsx";
import { all, PAGE, useListed } from "../ui/use-lists.ts";

/** All rooms that the person may see. */
export function RoomListPage(): JSX.Element {
  const create = may("room:create") && (
    <Link to={{ page: "newRoom" }} class="button primary">
      {text.create}
    </Link>
  );
  return (
    <PageFrame title={general.rooms} back={{ page: "home" }} actions={create}>
      {may("room:read") ? <RoomList /> : <p class="soft">{text.onlyMembers}</p>}
    </PageFrame>
  );
}

function RoomList(): JSX.Element {
  const rooms = useListed(() => all(rest.rooms.list({ limit: PAGE })));
  return (
    <ListSection
      title={text.all}
      description={text.why}
      list={rooms}
      empty={text.none}
      searchLabel={text.find}
      matches={({ id, name, description = "" }, search) => containsWords(`${id} ${name} ${description}`, search)}
    >
      {(room) => <RoomRow key={room.id} room={room} />}
    </ListSection>
  );
}

function RoomRow({ room }: { room: RoomSummary }): JSX.Element {
  const { id: roomId, name, description, size, maxSize, visibility, predefined } = room;
  const facts = [roomId, visibility === "private" && text.private, predefined && text.predefined, description];
  return (
    <div class="setting room-row">
      <div>
        <Link to={{ page: "room", roomId }}>
          <strong dir="auto">{name}</strong>
        </Link>
        <p class="soft cut">{facts.filter(Boolean).join(" · ")}</p>
      </div>
      <span class="soft">{text.people(size, maxSize)}</span>
    </div>
  );
}
