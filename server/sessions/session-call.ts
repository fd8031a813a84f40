import type { Call } from "../core/request/call.ts";
import type { Subscriber } from "./log/broadcaster.ts";
import type { SessionRuntime } from "./runtime/session-runtime.ts";

/** Context of a request about a session. `session` is the loaded session; `connection` subscribes to its events. */
export type SessionCall = Call<SessionRuntime, Subscriber>;
