import type { RateLimit } from "../../../async/rate-window.ts";

/** Maximum size of the data of an event as JSON, in bytes. */
export const DATA_BYTES = 64 * 1024;
/** Maximum size of the `meta` of an event as JSON, in bytes. */
export const META_BYTES = 4 * 1024;
/** Maximum size of a Socket.IO message or a polling request, in bytes. A larger one ends the connection. */
export const MESSAGE_BYTES = 1_000_000;
/** Maximum length of a `clientEventId`. */
export const CLIENT_EVENT_ID_LENGTH = 64;
/** Events that a connection may send. Droppable ones count separately. */
export const TRIGGER_RATE: RateLimit = { count: 600, windowMs: 10_000 };
/** Requests of a Socket.IO connection other than events. */
export const REQUEST_RATE: RateLimit = { count: 2000, windowMs: 10_000 };
/** Requests of a Socket.IO connection that wait for earlier ones or for their commit. */
export const WAITING_REQUESTS = 2000;
/** History requests of a connection. */
export const HISTORY_RATE: RateLimit = { count: 20, windowMs: 60_000 };
/** Rooms that a person may create. */
export const CREATION_RATE: RateLimit = { count: 100, windowMs: 3_600_000 };
/** Events returned by one history request. */
export const HISTORY_EVENTS = 1000;
/** Events of a room that wait for a hook. */
export const WAITING_EVENTS = 1000;

/** Time for which events are kept that their room does not store, and for which IDs of clients' events are remembered, in ms. */
export const RETENTION_MS = 120_000;
/** Interval at which old events are removed, in ms. */
export const PRUNE_INTERVAL_MS = 10_000;
/** Size of a room's new events from which the older half is removed early, in bytes. */
export const PRUNE_BYTES = 64 * 1024 * 1024;

/** Maximum time for which the loss of a connection stays unnoticed, in ms. */
export const UNNOTICED_MS = 60_000;
/** Time for which people stay in a room after their last connection was lost, in ms. */
export const ABSENCE_MS = 10_000;
/** Time for which changes of the people in a room are gathered, in ms. */
export const PRESENCE_DELAY_MS = 250;
/** People up to which members of a room get their names. Beyond it, they get only the number. */
export const NAMED_PEOPLE = 200;

/** Time limits of hooks, in ms. */
export const HOOK_MS = { authenticate: 5000, beforeJoin: 2000, beforeEach: 200, others: 5000 } as const;

/** Rooms that a connection can be in. */
export const JOINED_ROOMS = 1000;
/** Names of events that a client can subscribe to in a room. */
export const SUBSCRIPTIONS = 100;
