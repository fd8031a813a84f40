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
