import type { JSX } from "preact";
import { identity } from "../gateway/client.ts";
import { route } from "../page/router.ts";
import { Skeleton } from "../ui/status.tsx";
import { RoomEditorPage } from "./room-editor.tsx";
import { RoomListPage } from "./room-list.tsx";
import { RoomPage } from "./room-page.tsx";

/** The pages about rooms, which are loaded together. */
export function RoomsPages(): JSX.Element {
  const { value } = route;
  if (identity.value === null) return <Skeleton lines={6} />;
  if (value.page === "newRoom") return <RoomEditorPage roomId={null} />;
  if (value.page === "room") return <RoomPage key={value.roomId} roomId={value.roomId} />;
  return value.page === "roomEdit" ? <RoomEditorPage key={value.roomId} roomId={value.roomId} /> : <RoomListPage />;
}
