import { StringDecoder } from "node:string_decoder";

const EVENT_END = "\n\n";

/** Regroups the bytes of server-sent events, so that each text ends with an event. Drops an incomplete last event. */
export async function* wholeEvents(chunks: AsyncIterable<Buffer>): AsyncGenerator<string> {
  const decoder = new StringDecoder("utf8");
  let incomplete = "";
  let lastCharacter = "";
  for await (const chunk of chunks) {
    const text = decoder.write(chunk);
    // Search the new text only, because a large event arrives in many chunks.
    const found = `${lastCharacter}${text}`.lastIndexOf(EVENT_END);
    if (found === -1) {
      incomplete += text;
    } else {
      const end = found + EVENT_END.length - lastCharacter.length;
      yield incomplete + text.slice(0, end);
      incomplete = text.slice(end);
    }
    lastCharacter = text.at(-1) ?? lastCharacter;
  }
}
