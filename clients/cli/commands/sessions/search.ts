import { setTimeout as delay } from "node:timers/promises";
import type { MarkedText, RestClient, SearchHit, SearchPage } from "#sdk";
import { wrapLines } from "../../../../packages/strings/wrap-text.ts";
import { localMinute } from "../../../shared/local-time.ts";
import { relaxedText } from "../../../shared/search-text.ts";
import type { Options } from "../../arguments.ts";
import { command } from "../../command.ts";
import type { OptionValues } from "../../command-line.ts";
import { UsageError } from "../../errors.ts";
import { memberNames, type NameOf } from "../../format/member-names.ts";
import { readTime } from "../../options/time-option.ts";
import { styleOf } from "../../output.ts";
import { shortId } from "../../session-reference.ts";
import { harmless, type Style, utcMinute } from "../../style.ts";

type Request = Parameters<RestClient["search"]["find"]>[0];

const DEFAULT_LIMIT = 10;
const MAX_PAGE = 200;
/** Number of times that the command asks again while the gateway builds its index, and the time in between, in ms. */
const ATTEMPTS = 120;
const PAUSE_MS = 500;
const ORIGINS = { message: "message from", tool_call: "tool call of", file_change: "changed by" } as const;

const SEARCH_OPTIONS = {
  type: {
    value: "TYPE",
    about: "only results of this kind",
    choices: ["session", "message", "file", "skill", "automation", "setting", "entry"],
  },
  activity: { value: "KIND", about: "only tool calls, or only changed files", choices: ["tool_call", "file_change"] },
  session: { value: "ID", about: "only in this session", isSession: true },
  agent: { value: "AGENT", about: "only in sessions and automations of this agent" },
  project: { value: "ID", about: "only in sessions and automations of this project" },
  user: { value: "USER", about: "only what this user wrote or created" },
  from: { value: "TIME", about: "earliest time, for example 2030-01-31 or 24h ago as 24h" },
  to: { value: "TIME", about: "time before which the results lie" },
  limit: { value: "COUNT", about: "maximum number of results (default: 10)", isCount: true },
} as const satisfies Options;

export const COMMANDS = [
  command({
    name: "search",
    about: "find sessions, messages, commands, files, skills, automations and settings",
    details:
      "All words have to occur, also in other forms or as parts of longer ones. For exact words, pass double quotes: '\"exit code 1\"'. On a terminal, a query without matches is relaxed. Piped times are UTC.",
    example: "diminuendo search failed deploy --type message --from 7d",
    arguments: [{ name: "WORDS", isRest: true }],
    options: SEARCH_OPTIONS,
    async run({ args, options, rest }) {
      const { limit = DEFAULT_LIMIT } = options;
      // Scripts rely on empty results.
      const relax = process.stdout.isTTY && !options.json;
      const request = { ...searchRequest(args, options, Date.now()), ...(relax && { relax }), limit: Math.min(limit, MAX_PAGE) };
      const page = await completePage(rest, request);
      const hits = [...page.items];
      if (hits.length < limit && page.nextCursor !== null) {
        for await (const hit of rest.search.find({ ...request, cursor: page.nextCursor })) if (hits.push(hit) === limit) break;
      }
      const warning = page.complete ? {} : { warning: "The index is not complete yet. Search again later for more results." };
      if (hits.length === 0) return { json: hits, note: "Nothing found.", ...warning };
      const nameOf = await memberNames(
        rest,
        hits.map(({ userId }) => userId),
      );
      const text = hits.map((hit) => wrapLines(hitLines(hit, styleOf(process.stdout), nameOf), process.stdout.columns)).join("\n\n");
      const total = `${page.total}${page.truncated ? "+" : ""}`;
      const footer = page.total > hits.length ? { footer: `\n${hits.length} of ${total} results. Show more with --limit.` } : {};
      const note = page.relaxedQuery === undefined ? {} : { note: `${harmless(relaxedText(page.relaxedQuery))}\n` };
      return { json: hits, text, ...note, ...footer, ...warning };
    },
  }),
];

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
function searchRequest(words: readonly string[], options: OptionValues<typeof SEARCH_OPTIONS>, now: number): Request {
  const q = words.join(" ").trim();
  if (q === "") throw new UsageError("WORDS must not be empty.");
  const filters = {
    type: options.type,
    activity: options.activity,
    sessionId: options.session,
    agentType: options.agent,
    projectId: options.project,
    userId: options.user,
    from: readTime("from", options.from, now),
    to: readTime("to", options.to, now),
  };
  return { q, ...Object.fromEntries(Object.entries(filters).filter(([, value]) => value !== undefined)) };
}

function hitLines(
  { type, subject, sessionId, title, snippet, time, role, activity, userId, matchedBy }: SearchHit,
  style: Style,
  nameOf: NameOf,
): string {
  const safe = (text: string) => harmless(text).replace(/\s/g, " ");
  const marked = (pieces: readonly MarkedText[], isTitle: boolean) =>
    pieces.map(({ text, marked }) => (marked ? style("yellow", safe(text)) : isTitle ? style("bold", safe(text)) : safe(text))).join("");
  const kind = role === undefined ? type : `${ORIGINS[activity ?? "message"]} ${role === "agent" ? "the agent" : nameOf(userId ?? "")}`;
  const [when, id] = process.stdout.isTTY ? [localMinute(time), sessionId && shortId(sessionId)] : [utcMinute(time), sessionId];
  const facts = [kind, when, id ?? subject, ...(matchedBy === "meaning" ? ["similar"] : [])];
  const heading = `${marked(title, true)}  ${style("dim", safe(facts.join(" · ")))}`;
  return snippet.length === 0 ? heading : `${heading}\n  ${marked(snippet, false)}`;
}
