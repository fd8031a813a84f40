import { setTimeout as delay } from "node:timers/promises";
import type { MarkedText, RestClient, SearchHit, SearchPage } from "../../typescript/src/index.ts";
import { UsageError } from "../arguments.ts";
import type { CommandLine } from "../command-line.ts";
import { EXIT, type ExitCode } from "../exit-codes.ts";
import { print, printJson, styleOf } from "../output.ts";
import { harmless, type Style } from "../style.ts";
import { timeOf } from "../time-option.ts";
import { restClient } from "./rest-client.ts";

type Request = Parameters<RestClient["search"]["find"]>[0];

const DEFAULT_LIMIT = 10;
const MAX_PAGE = 200;
/** Number of times that the command asks again while the gateway builds its index, and the time in between, in ms. */
const ATTEMPTS = 120;
const PAUSE_MS = 500;

export async function search(line: CommandLine): Promise<ExitCode> {
  const limit = line.count("limit") ?? DEFAULT_LIMIT;
  const request = { ...requestOf(line, Date.now()), limit: Math.min(limit, MAX_PAGE) };
  const rest = restClient(line);
  const page = await completePage(rest, request);
  const hits = [...page.items];
  if (hits.length < limit && page.nextCursor !== null) {
    for await (const hit of rest.search.find({ ...request, cursor: page.nextCursor })) if (hits.push(hit) === limit) break;
  }
  if (line.has("json")) printJson(hits);
  else if (hits.length === 0) process.stderr.write("Nothing found.\n");
  else {
    print(hits.map((hit) => linesOf(hit, styleOf(process.stdout))).join("\n\n"));
    const total = `${page.total}${page.truncated ? "+" : ""}`;
    if (page.total > hits.length) process.stderr.write(`\n${hits.length} of ${total} results. Show more with --limit.\n`);
  }
  if (!page.complete) process.stderr.write("The index is not complete yet. Search again later for more results.\n");
  return EXIT.done;
}

/** Returns the first page. Waits a while if the index is being built. */
async function completePage(rest: RestClient, request: Request): Promise<SearchPage> {
  for (let attempt = 1; ; attempt++) {
    const { body } = await rest.search.find(request);
    if (body.complete || attempt === ATTEMPTS) return body;
    if (attempt === 2 && process.stderr.isTTY) process.stderr.write("Waiting for the gateway to build its index …\n");
    await delay(PAUSE_MS);
  }
}

/** @throws UsageError */
function requestOf(line: CommandLine, now: number): Request {
  const q = line.argumentsFrom(0).join(" ").trim();
  if (q === "") throw new UsageError("WORDS must not be empty.");
  const filters = {
    type: line.text("type"),
    sessionId: line.text("session"),
    agentType: line.text("agent"),
    projectId: line.text("project"),
    userId: line.text("user"),
    from: timeOf("from", line.text("from"), now),
    to: timeOf("to", line.text("to"), now),
  };
  return { q, ...Object.fromEntries(Object.entries(filters).filter(([, value]) => value !== undefined)) };
}

function linesOf({ type, subject, sessionId, title, snippet, time, role, userId, matchedBy }: SearchHit, style: Style): string {
  const safe = (text: string) => harmless(text).replace(/\s/g, " ");
  const marked = (pieces: readonly MarkedText[], isTitle: boolean) =>
    pieces.map(({ text, marked }) => (marked ? style("yellow", safe(text)) : isTitle ? style("bold", safe(text)) : safe(text))).join("");
  const kind = role === undefined ? type : `message from ${role === "agent" ? "the agent" : userId}`;
  const facts = [kind, time.slice(0, 16).replace("T", " "), sessionId ?? subject, ...(matchedBy === "meaning" ? ["similar"] : [])];
  const heading = `${marked(title, true)}  ${style("dim", safe(facts.join(" · ")))}`;
  return snippet.length === 0 ? heading : `${heading}\n  ${marked(snippet, false)}`;
}
