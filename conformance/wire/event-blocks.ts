import type { JsonObject } from "../trace/format.ts";
import { jsonOrText } from "./body.ts";

/** Parses server-sent events from a stream of text. Skips comments (keep-alives) and blocks that have only an `id`: clients receive no event for these. */
export class EventStreamParser {
  #text = "";

  /** Returns the events completed by this chunk, each as `{id, event, retry, data}` with the fields that it has. */
  read(text: string): { frame: JsonObject; bytes: number }[] {
    this.#text += text;
    const blocks = this.#text.split("\n\n");
    this.#text = blocks.pop() ?? "";
    return blocks.flatMap((block) => {
      const frame = parseEventBlock(block);
      return frame === null ? [] : [{ frame, bytes: Buffer.byteLength(block) }];
    });
  }
}

function parseEventBlock(block: string): JsonObject | null {
  const fields = new Map<string, string>();
  for (const line of block.split("\n")) {
    const [, name = "", value = ""] = /^(\w+): ?(.*)$/.exec(line) ?? [];
    if (name !== "") fields.set(name, fields.has(name) ? `${fields.get(name)}\n${value}` : value);
  }
  if (fields.size === 0 || (fields.size === 1 && fields.has("id"))) return null;
  const data = fields.get("data");
  return Object.fromEntries([
    ...["id", "event", "retry"].flatMap((name) => (fields.has(name) ? [[name, fields.get(name) ?? ""]] : [])),
    ...(data === undefined ? [] : [["data", jsonOrText(Buffer.from(data))]]),
  ]);
}
