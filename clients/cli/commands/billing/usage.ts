import { roundedAmount } from "../../../shared/cost-text.ts";
import type { Options } from "../../arguments.ts";
import { command } from "../../command.ts";
import { listing } from "../../output.ts";
import { oneLine } from "../../style.ts";

const NAME_LENGTH = 60;

const DAY_OPTIONS = {
  from: { value: "DAY", about: "first day, for example 2030-01-31" },
  to: { value: "DAY", about: "last day" },
} as const satisfies Options;

export const COMMANDS = [
  command({
    name: "usage",
    about: "show the tokens and credits that turns have used",
    example: "diminuendo usage --by user --from 2030-01-01",
    details: "Days are in UTC. Without the permission billing:read, it shows your own turns only.",
    options: {
      by: {
        value: "GROUP",
        about: "day, session, user, project, agent or model (default: day)",
        choices: ["day", "session", "user", "project", "agent", "model"],
      },
      own: { about: "only the turns that you have started" },
      ...DAY_OPTIONS,
    },
    async run({ options, rest }) {
      const { by = "day", from, to } = options;
      const query = { by, limit: 200, ...(from === undefined ? {} : { from }), ...(to === undefined ? {} : { to }) };
      const ofTenant = options.own ? null : await Array.fromAsync(rest.billing.usage(query)).catch(nullIfForbidden);
      const found = ofTenant ?? (await Array.fromAsync(rest.billing.ownUsage(query)));
      const hasUncharged = found.some(({ unchargedCredits }) => unchargedCredits !== undefined);
      const hasWrites = found.some(({ cacheWriteTokens }) => cacheWriteTokens !== undefined);
      const tokens = ["TOKENS IN", "CACHED", ...(hasWrites ? ["CACHE WRITES"] : []), "TOKENS OUT"];
      const headings = [by.toUpperCase(), "TURNS", ...tokens, "CREDITS", ...(hasUncharged ? ["UNCHARGED"] : [])];
      const table = listing(
        found,
        headings,
        ({ key, name, turns, inputTokens, cachedInputTokens, cacheWriteTokens = 0, outputTokens, credits, unchargedCredits = "0" }) => [
          oneLine(name ?? key, NAME_LENGTH) || "-",
          ...[turns, inputTokens, cachedInputTokens, ...(hasWrites ? [cacheWriteTokens] : []), outputTokens].map(String),
          roundedAmount(credits),
          ...(hasUncharged ? [roundedAmount(unchargedCredits)] : []),
        ],
      );
      return ofTenant === null && !options.own ? { ...table, note: "These are your own turns. Those of others need billing:read." } : table;
    },
  }),
];

function nullIfForbidden(error: unknown): null {
  if ((error as { code?: unknown }).code === "FORBIDDEN") return null;
  throw error;
}
