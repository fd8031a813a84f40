// Generated from spec/common/limits.tsp by `npm run generate`. Do not edit.

export const LIMITS = {
  /** Maximum size of a WebSocket frame or JSON body from an authenticated client. Leaves room for images in prompts. In bytes. */
  frameBytes: 16777216,
  /** Maximum number of messages on a connection within `messageWindow`, including `ping`. In messages. */
  messagesPerWindow: 60,
  /** Maximum number of events that a connection can send to rooms within `messageWindow`. Droppable events count separately. In events. */
  triggersPerWindow: 600,
  /** Maximum size of the `data` of a room's event as JSON. In bytes. */
  roomDataBytes: 65536,
  /** Maximum size of the `meta` of a room's event as JSON. In bytes. */
  roomMetaBytes: 4096,
  /** Maximum number of `write_process` and `resize_process` messages on a connection within `messageWindow`. In messages. */
  processInputsPerWindow: 2000,
  /** Length of the sliding window for `messagesPerWindow` and `acpSessionCallsPerWindow`. In ms. */
  messageWindow: 10000,
  /** Interval between heartbeats. In ms. */
  heartbeatInterval: 30000,
  /** Maximum size of a message on `/acp`. Leaves room for images in prompts. In bytes. */
  acpFrameBytes: 16777216,
} as const;
