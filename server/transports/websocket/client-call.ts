import type { Call } from "../../core/request/call.ts";
import type { SessionRuntime } from "../../sessions/session-runtime.ts";
import type { ClientConnection } from "./client-connection.ts";

/** Context of a message on `/ws`. */
export type ClientCall = Call<SessionRuntime, ClientConnection>;
