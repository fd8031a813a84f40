import type { JsonSchema, ProtocolModel, ResponseModel } from "@diminuendo/typespec-protocol/model";
import { EVENT_STREAM } from "../emit/operations.ts";
import { type Examples, typeName } from "../examples.ts";
import { firstSentence, table } from "./markdown.ts";
import { toEvent, toType } from "./page-links.ts";

/** The fields from which a server-sent event gets its name and its ID. */
interface StreamedEvent {
  type?: string;
  seq?: number;
  sequence?: number;
  id?: string;
}

/** Types in the sample of a stream that has them, in order. Other streams show their first two. */
const TURN = ["TextDelta", "TurnComplete"];

/** Lists the server-sent events of a response. Empty if it has none. */
export function eventTable(protocol: ProtocolModel, { content, events }: ResponseModel): string {
  const rows = (EVENT_STREAM in content ? typesOf(protocol, events) : []).map((name) => {
    const event = protocol.events.find(({ model }) => model === name);
    return [event === undefined ? toType(name) : toEvent(event.type), firstSentence(protocol.$defs[name]?.description ?? "")];
  });
  return table(["event of the stream", "meaning"], rows);
}

/** Returns an excerpt of a stream, built from the examples of its events. Empty for an untyped stream. */
export function streamSample(protocol: ProtocolModel, events: JsonSchema | undefined, mediaType: string, full: Examples): string {
  const types = typesOf(protocol, events);
  const shown = (TURN.every((name) => types.includes(name)) ? TURN : types)
    .flatMap((name) => exampleOf(protocol, name, full) ?? [])
    .slice(0, 2);
  if (mediaType === "application/x-ndjson") return shown.map((event) => JSON.stringify(event)).join("\n");
  // Streams of other protocols, such as AG-UI, do not name their events.
  const isNamed = protocol.events.some(({ model }) => types.includes(model));
  return mediaType === EVENT_STREAM
    ? shown.map((event) => `${isNamed ? headOf(event) : ""}data: ${JSON.stringify(event)}`).join("\n\n")
    : "";
}

function headOf({ type, seq, sequence, id }: StreamedEvent): string {
  const position = sequence === undefined ? seq : `${sequence}:${id}`;
  return `${position === undefined ? "" : `id: ${position}\n`}event: ${type}\n`;
}

/** Returns the example of a type, or else the first item of a page of it. */
function exampleOf({ $defs }: ProtocolModel, name: string, full: Examples): StreamedEvent | undefined {
  const page = Object.keys($defs).find((other) => typeName($defs[other]?.properties?.["items"]?.items ?? null) === name);
  return (full.get(name) ?? (full.get(page ?? "") as { items: unknown[] } | undefined)?.items[0]) as StreamedEvent | undefined;
}

function typesOf({ $defs }: ProtocolModel, events: JsonSchema | undefined): string[] {
  return events === undefined ? [] : ($defs[typeName(events)]?.anyOf ?? [events]).map(typeName);
}
