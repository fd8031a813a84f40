import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { AgUiMessage, Media } from "../../../generated/gateway/types.ts";
import { storedId, toPart } from "./content.ts";
import type { Message } from "./messages.ts";
import { isInstruction, toolResults } from "./run-input.ts";

/**
 * Converts the messages of a log to a snapshot. It keeps the client's instructions, IDs and results of front-end tools, which the client
 * would otherwise remove or reorder. The newest files are embedded, because a page cannot show one whose address needs a token.
 */
export async function toSnapshot(
  messages: readonly Message[],
  given: readonly AgUiMessage[],
  frontEndCalls: ReadonlySet<string>,
  read: (url: string) => Promise<Buffer | null>,
): Promise<AgUiMessage[]> {
  const results = toolResults(given);
  const ids = new Map(given.map(({ id }) => [storedId(id), id]));
  let room: number = LIMITS.eventsPageBytes;
  const embedded = async (file: Media): Promise<Media> => {
    const { data, url, size = Number.POSITIVE_INFINITY } = file;
    if (data !== undefined || url === undefined || size > room) return file;
    room -= size;
    const bytes = await read(url);
    return bytes === null ? file : { ...file, data: bytes.toString("base64") };
  };
  const convert = async (message: Message): Promise<AgUiMessage> => {
    if (message.role === "tool" && frontEndCalls.has(message.toolCallId)) {
      const own = results.get(message.toolCallId);
      results.delete(message.toolCallId);
      return own ?? message;
    }
    if (message.role !== "user") return message;
    const { id, role, content: text, files = [] } = message;
    const parts = (await Promise.all(files.map(embedded))).map(toPart);
    return { id: ids.get(id) ?? id, role, content: parts.length === 0 ? text : [{ type: "text", text }, ...parts] };
  };
  const newestFirst: AgUiMessage[] = [];
  for (const message of messages.toReversed()) newestFirst.push(await convert(message));
  // The agent may not have reported the result that this run has delivered.
  const last = messages.findLast((message) => "toolCalls" in message)?.toolCalls[0].id ?? "";
  const delivered = frontEndCalls.has(last) ? results.get(last) : undefined;
  return [...given.filter(isInstruction), ...newestFirst.reverse(), ...(delivered === undefined ? [] : [delivered])];
}
