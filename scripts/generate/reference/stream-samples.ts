import type { OperationModel, ProtocolModel } from "@diminuendo/typespec-protocol/model";
import type { Examples } from "../examples.ts";

/** Endpoints that stream the events of a session. */
const SESSION_STREAM_PATH = /\/sessions\/\{sessionId\}\/(events|export)$/;
/** Event types shown in the sample of a session's event stream, in order. */
const SAMPLE_EVENT_TYPES = ["state_snapshot", "turn_started", "turn_complete", "session_synced"];

/** Returns a sample of a session's event stream, built from the examples of its events. Empty for other streams. */
export function streamSample({ events }: ProtocolModel, { path }: OperationModel, mediaType: string, full: Examples): string {
  if (!SESSION_STREAM_PATH.test(path)) return "";
  const shown = SAMPLE_EVENT_TYPES.map((type) => {
    const found = events.find((event) => event.type === type);
    if (found === undefined) throw new Error(`The protocol has no event "${type}" to show in a stream.`);
    return { ...found, example: full.get(found.model) as { seq?: number } };
  });
  switch (mediaType) {
    case "text/event-stream":
      return shown
        .map(({ type, durable, example }) =>
          [...(durable ? [`id: ${example.seq}`] : []), `event: ${type}`, `data: ${JSON.stringify(example)}`].join("\n"),
        )
        .join("\n\n");
    case "application/x-ndjson":
      return shown
        .filter(({ durable }) => durable)
        .map(({ example }) => JSON.stringify(example))
        .join("\n");
    default:
      return "";
  }
}
