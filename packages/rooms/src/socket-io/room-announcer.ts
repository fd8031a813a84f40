import type { RoomChange, Rooms } from "../core/rooms.ts";
import type { Connection } from "./connection.ts";
import { infoOf, packet } from "./packets.ts";

/** Sends `dialogue:roomCreated` and `dialogue:roomDeleted` to the connections that may see the room. */
export class RoomAnnouncer {
  readonly #audiences = new Map<Rooms, { readonly connections: Set<Connection>; readonly stop: () => void }>();

  add(connection: Connection): void {
    const { rooms } = connection;
    const known = this.#audiences.get(rooms);
    const connections = known?.connections ?? new Set();
    connections.add(connection);
    if (known === undefined) this.#audiences.set(rooms, { connections, stop: rooms.watch((change) => announce(change, connections)) });
  }

  remove(connection: Connection): void {
    const audience = this.#audiences.get(connection.rooms);
    audience?.connections.delete(connection);
    if (audience?.connections.size !== 0) return;
    audience.stop();
    this.#audiences.delete(connection.rooms);
  }
}

function announce({ type, room }: RoomChange, connections: Iterable<Connection>): void {
  if (type === "updated") return;
  const { size: _, ...created } = infoOf(room);
  const frame = type === "created" ? packet("dialogue:roomCreated", created) : packet("dialogue:roomDeleted", { roomId: room.id });
  for (const connection of connections) {
    const { rooms, client } = connection;
    // The room notifies its members of the deletion.
    if (client.isIn(room.id) || !rooms.sees(client.user, room)) continue;
    connection.write(frame);
    connection.flush();
  }
}
