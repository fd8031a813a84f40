import "@typespec/http";
import "@diminuendo/typespec-protocol";

import "./types.tsp";
import "./requests.tsp";
import "./events.tsp";

using TypeSpec.Http;
using Protocol;

/**
 * Rooms for any Socket.IO 4 client, at a gateway or at a server with `@diminuendo/rooms`. The events are those of the library Dialogue. A
 * client of a gateway passes its token as `auth.token`, or in the header `Authorization`.
 *
 * Each request takes an optional acknowledgement: `ok: true` with the fields of its reply, or `ok: false` with those of a `Failure`. Without
 * one, a failure is the event `dialogue:error`, and malformed requests are dropped. Requests for a room take effect in their order. Sending
 * and reading need `dialogue:join` first.
 *
 * A client of a gateway reconnects when its token expires, when it loses `room:read` or `room:manage`, and when the gateway shuts down.
 * Pass a function as `auth`, so that it sends a fresh token. When its key is revoked, the user signs out or is removed, or the tenant is
 * suspended, it receives `dialogue:error` and is disconnected permanently.
 *
 * A page needs its origin in `ALLOWED_ORIGINS`. Under a path prefix, set the client's option `path`, for example to `/gateway/socket.io`.
 * In dev mode, a client that passes `auth.userId` or `auth.token` gets its own ID `guest-…`, so that two browser tabs can be two people.
 */
@protocol(#{ name: "socket-io" })
namespace SocketIo;

/** Options of a connection. */
model Dialect {
  /**
   * Asks for extensions: the client resumes its rooms by cursor, receives `dialogue:presence` and `dialogue:subscribed`, and gets replies
   * only as acknowledgements.
   */
  @query extensions?: "1";

  /** Whether `dialogue:event` has its cursor as a second argument. By default it has, except for `python-socketio`. */
  @query cursors?: "0" | "1";
}

@sockets
enum Sockets {
  /** Socket.IO, by WebSocket or polling. The name of a message is that of its Socket.IO event, and its payload is the first argument. */
  @parameters(Dialect)
  rooms: "/socket.io",
}
