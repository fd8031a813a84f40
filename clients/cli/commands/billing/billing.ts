import type { LedgerEntry } from "#sdk";
import { roundedAmount, roundedBalance } from "../../../shared/cost-text.ts";
import { command } from "../../command.ts";
import { UsageError } from "../../errors.ts";
import { memberNames } from "../../format/member-names.ts";
import { listing, printBody } from "../../output.ts";
import { oneLine, utcSecond } from "../../style.ts";

const DEFAULT_LIMIT = 50;
const PAGE = 200;
const NOTE_LENGTH = 60;

export const COMMANDS = [
  command({
    name: "billing balance",
    about: "show the credits of the tenant",
    example: "diminuendo billing balance",
    async run({ rest }) {
      const { body } = await rest.billing.balance();
      const text = `${roundedBalance(body.available)} credits, and ${roundedAmount(body.reserved)} reserved for turns that run or wait`;
      if (body.charged) return { json: body, text };
      return { json: body, text: "Turns are not charged, because the tenant was never granted credits. Limits apply all the same." };
    },
  }),
  command({
    name: "billing ledger",
    about: "list the credits that were granted and spent, newest first",
    example: "diminuendo billing ledger --limit 10",
    options: {
      limit: { value: "COUNT", about: "maximum number of entries (default: 50)", isCount: true },
      csv: { about: "print all entries as CSV, the oldest first, with reservations" },
    },
    /** Prints grants and spending. Reservations are only in the CSV: they cancel out. */
    async run({ options, rest }) {
      if (options.csv) {
        if (options.json || options.limit !== undefined) throw new UsageError("--csv prints all entries. Omit --json and --limit.");
        await printBody((await rest.billing.export()).body);
        return {};
      }
      const { limit = DEFAULT_LIMIT } = options;
      const found: LedgerEntry[] = [];
      for await (const entry of rest.billing.ledger({ limit: PAGE })) {
        if (entry.kind === "grant" || entry.kind === "spending") found.push(entry);
        if (found.length === limit) break;
      }
      const nameOf = await memberNames(
        rest,
        found.map(({ userId }) => userId),
      );
      return listing(
        found,
        ["TIME (UTC)", "KIND", "CREDITS", "USER", "FOR"],
        ({ createdAt, kind, amount, userId = "", sessionId = "", note = "" }) => [
          utcSecond(createdAt),
          kind,
          roundedAmount(amount),
          nameOf(userId),
          oneLine(note === "" ? sessionId : note, NOTE_LENGTH),
        ],
      );
    },
  }),
  command({
    name: "billing grant",
    about: "grant credits to the tenant",
    example: 'diminuendo billing grant 250 --note "Invoice 42"',
    details: "Only operators of the gateway may do this, unless it was started with CREDIT_GRANTS=tenant.",
    arguments: [{ name: "CREDITS" }],
    options: { note: { value: "TEXT", about: "reason of the grant" } },
    async run({ args: [amount], options, rest }) {
      const { note } = options;
      const { body } = await rest.billing.grant({ body: { amount, ...(note === undefined ? {} : { note }) } });
      return { json: body, note: `Granted ${body.amount} credits.` };
    },
  }),
];
