import { readFile } from "node:fs/promises";
import { expect, test } from "vitest";
import type { DurableEvent, Session } from "../generated/types.ts";
import { advance } from "./advance.ts";
import { EMPTY_VIEW, type TurnItem } from "./session-view.ts";

/** Folders of `scripts/compatibility/released/` with logs that gateways have written. */
const RELEASES = ["0.1.0", "registry-10"];

interface Recorded {
  readonly session?: Session;
  readonly events: readonly DurableEvent[];
}

/** A turn of `coding-agent` after it has looked at the workspace. */
const CODING = [
  "edit: completed",
  "text",
  "execute: completed, 1 terminal",
  "permission_requested: approval_resolved",
  "text",
  "question_requested: question_answered",
  "edit: completed",
  "text",
];

function inWords(item: TurnItem): string {
  if (item.type === "request") return `${item.request?.type}: ${item.answer?.type}`;
  if (item.type !== "tool") return item.type;
  return `${item.kind}: ${item.status}${item.terminals.length === 0 ? "" : `, ${item.terminals.length} terminal`}`;
}

test.each(RELEASES)("recorded turns of each built-in agent have the items that people saw (%s)", async (release) => {
  const file = new URL(`../../../../scripts/compatibility/released/${release}/expected.json`, import.meta.url);
  const { sessions } = JSON.parse(await readFile(file, "utf8")) as { sessions: Record<string, Recorded> };
  const itemsOf = (agent: string) =>
    Object.values(sessions)
      .filter(({ session }) => session?.agentType === agent)
      .flatMap(({ events }) => advance(EMPTY_VIEW, events).turns.map(({ items }) => items.map(inWords)));
  const echoed = itemsOf("echo");
  expect(echoed.length).toBeGreaterThanOrEqual(3);
  for (const items of echoed) expect(items).toEqual(["text"]);
  expect(itemsOf("coding-agent")).toEqual([
    ["thought", "text", "read: completed", ...CODING],
    // The second time it also reads the program that is there.
    ["thought", "text", "read: completed", "read: completed", ...CODING],
  ]);
});
