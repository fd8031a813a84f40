import type { TurnStarted } from "#sdk";
import { isEnd } from "#sdk/gateway/turn";
import { rest } from "../gateway/rest.ts";
import { screenLines } from "./terminal-lines.ts";

/** Maximum number of events in a request. */
const PAGE = 200;
/** Number of characters that are read before they leave the memory of the page. */
const PART = 1_000_000;

/** Returns everything that a terminal has written in a turn so far, as it stands on its screen. @throws GatewayError */
export async function readOutput({ sessionId, turnId, seq }: TurnStarted, terminalId: string): Promise<Blob> {
  const parts: Blob[] = [];
  let output = "";
  for await (const event of rest.sessions.events({ sessionId, afterSeq: seq, limit: PAGE })) {
    if (event.type === "terminal.stream" && event.terminalId === terminalId) output += event.data;
    else if (event.type === "terminal.complete" && event.terminalId === terminalId) break;
    else if (isEnd(event) && event.turnId === turnId) break;
    if (output.length < PART) continue;
    const end = output.lastIndexOf("\n") + 1;
    parts.push(new Blob([screenText(output.slice(0, end))]));
    output = output.slice(end);
  }
  return new Blob([...parts, screenText(output)], { type: "text/plain" });
}

function screenText(output: string): string {
  return screenLines(output)
    .map((line) => `${line}\n`)
    .join("");
}
