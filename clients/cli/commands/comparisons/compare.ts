import type { Comparison } from "#sdk";
import { command } from "../../command.ts";
import { CommandError } from "../../errors.ts";
import { EXIT } from "../../exit-codes.ts";
import { formatChangedFiles, formatDiff, formatTotals } from "../../format/changed-files.ts";
import type { Clients } from "../../gateway/clients.ts";
import { DETACH_OPTION } from "../../options/shared-options.ts";
import { listing, printable, type Result, styleOf } from "../../output.ts";
import { shortId } from "../../session-reference.ts";
import { harmless, oneLine } from "../../style.ts";
import { PROMPT_HELP } from "../sessions/piped-input.ts";
import { comparisonResult, followComparison } from "./follow.ts";
import { BASE, findAttempt, findComparison, findSide } from "./references.ts";
import { formatEstimate, formatRun } from "./report.ts";
import { PLAN_OPTIONS, planComparison, START_OPTIONS, startComparison } from "./start.ts";

const NAME_LENGTH = 60;
const COMPARISON = { name: "COMPARISON" } as const;
const ATTEMPT = { name: "ATTEMPT" } as const;
const ATTEMPT_HELP = "An attempt is given by its letter, its name or its session.";

export const COMMANDS = [
  command({
    name: "compare estimate",
    about: "show the credits and the test runs that a comparison needs",
    example: "diminuendo compare estimate --agent coding-agent --agent echo",
    options: PLAN_OPTIONS,
    async run({ options, rest }) {
      const { estimate } = await planComparison(rest, options);
      return { json: estimate, text: formatEstimate(estimate), ...(estimate.hint !== undefined && { footer: harmless(estimate.hint) }) };
    },
  }),
  command({
    name: "compare start",
    about: "give one task to several agents, and let their attempts test each other",
    details: `${PROMPT_HELP} It exits with 1 if no attempt completes, and with 5 if the comparison is stopped.`,
    example: 'diminuendo compare start "Fix the login" --source . --agent claude,model=opus --agent codex',
    arguments: [{ name: "PROMPT", isOptional: true }],
    options: { ...START_OPTIONS, ...DETACH_OPTION },
    async run({ args: [prompt], options, rest, gateway }) {
      const comparison = await startComparison(rest, prompt, options);
      return comparison === null ? { exitCode: EXIT.failed } : resultOfRound({ rest, gateway }, comparison, options);
    },
  }),
  command({
    name: "compare list",
    about: "list comparisons, newest first",
    example: "diminuendo compare list --state ready",
    options: {
      session: { value: "ID", about: "only those that began in this session, or have it as an attempt", isSession: true },
      state: { value: "STATE", about: "only those in this state", choices: ["running", "testing", "ready", "stopped", "kept"] },
    },
    async run({ options: { session: sessionId, state }, rest }) {
      const found = await Array.fromAsync(
        rest.comparisons.list({ ...(sessionId !== undefined && { sessionId }), ...(state && { state }) }),
      );
      const rowOf = (each: Comparison) => [
        shortId(each.id),
        each.state,
        each.attempts.map(({ agentType }) => agentType).join(", "),
        oneLine(each.name, NAME_LENGTH),
      ];
      return listing(found, ["ID", "STATE", "AGENTS", "TASK"], rowOf, "No comparisons. Start one with: diminuendo compare start");
    },
  }),
  command({
    name: "compare show",
    about: "show the attempts of a comparison, and their results on each other's tests",
    example: "diminuendo compare show $ID --wait",
    arguments: [COMPARISON],
    options: { wait: { about: "show the progress until the results are complete" } },
    async run({ args: [given], options, rest }) {
      const comparison = await findComparison(rest, given);
      return options.wait ? followComparison(rest, comparison) : comparisonResult(comparison);
    },
  }),
  command({
    name: "compare output",
    about: "print the output of one attempt's code on another's tests",
    details: `CODE and TESTS are attempts, or base for the files before the task. ${ATTEMPT_HELP}`,
    example: "diminuendo compare output $ID B A",
    arguments: [COMPARISON, { name: "CODE" }, { name: "TESTS" }],
    async run({ args: [given, code, tests], rest }) {
      const comparison = await findComparison(rest, given);
      const row = findSide(comparison, code) === BASE ? comparison.base : findAttempt(comparison, code);
      const column = findSide(comparison, tests);
      const cell = row.tests.find(({ of }) => of === column);
      if (cell === undefined)
        throw new CommandError(harmless(comparison.hint ?? `The code of ${code} has no run with the tests of ${tests}.`));
      const { body: run } = await rest.comparisons.readRun({ comparisonId: comparison.id, runId: cell.id });
      return { json: run, ...(run.output !== "" && { text: printable(run.output).replace(/\n$/, "") }), footer: formatRun(run) };
    },
  }),
  command({
    name: "compare diff",
    about: "show the difference between two attempts",
    details: `FROM and TO are attempts, or base for the files before the task. ${ATTEMPT_HELP}`,
    example: "diminuendo compare diff $ID A B",
    arguments: [COMPARISON, { name: "FROM" }, { name: "TO" }],
    options: { stat: { about: "only list the files" } },
    async run({ args: [given, from, to], options, rest }) {
      const comparison = await findComparison(rest, given);
      const sides = { comparisonId: comparison.id, from: findSide(comparison, from), to: findSide(comparison, to) };
      const { items, totals, nextCursor: cursor } = (await rest.comparisons.changes(sides)).body;
      const files = cursor === null ? items : items.concat(await Array.fromAsync(rest.comparisons.changes({ ...sides, cursor })));
      if (files.length === 0) return { json: files, note: "The files are the same." };
      const footer = formatTotals(totals);
      if (options.stat) return { json: files, text: formatChangedFiles(files), footer };
      const diffs = [];
      for (const file of files) {
        const { path, oldPath } = file;
        diffs.push({ ...file, ...(await rest.comparisons.diff({ ...sides, path, ...(oldPath !== undefined && { oldPath }) })).body });
      }
      return { json: diffs, text: diffs.map((diff) => formatDiff(diff, styleOf(process.stdout))).join("\n"), footer };
    },
  }),
  command({
    name: "compare feedback",
    about: "send failed tests to an attempt as its next prompt, and compare again",
    details: ATTEMPT_HELP,
    example: "diminuendo compare feedback $ID B",
    arguments: [COMPARISON, ATTEMPT],
    options: DETACH_OPTION,
    async run({ args: [given, attempt], options, rest, gateway }) {
      const comparison = await findComparison(rest, given);
      const { sessionId } = findAttempt(comparison, attempt);
      const { body } = await rest.comparisons.feedback({ comparisonId: comparison.id, body: { sessionId } });
      return resultOfRound({ rest, gateway }, body, options);
    },
  }),
  command({
    name: "compare retest",
    about: "compare again, with the attempts' present files and the present test command",
    example: "diminuendo compare retest $ID",
    arguments: [COMPARISON],
    options: DETACH_OPTION,
    async run({ args: [given], options, rest, gateway }) {
      const { body } = await rest.comparisons.retest({ comparisonId: (await findComparison(rest, given)).id });
      return resultOfRound({ rest, gateway }, body, options);
    },
  }),
  command({
    name: "compare keep",
    about: "keep an attempt, archive the others, and print the ID of its session",
    details: ATTEMPT_HELP,
    example: "diminuendo compare keep $ID A",
    arguments: [COMPARISON, ATTEMPT],
    async run({ args: [given, attempt], rest }) {
      const comparison = await findComparison(rest, given);
      const { sessionId, name } = findAttempt(comparison, attempt);
      const { body } = await rest.comparisons.keep({ comparisonId: comparison.id, body: { sessionId } });
      // The response does not say whether the others are archived yet.
      const note = `Kept ${oneLine(name, NAME_LENGTH)}. Review it with: diminuendo sessions changes ${shortId(sessionId)}`;
      return { json: body, note, text: sessionId };
    },
  }),
  command({
    name: "compare stop",
    about: "stop the attempts and the test runs of a comparison",
    example: "diminuendo compare stop $ID",
    arguments: [COMPARISON],
    async run({ args: [given], rest }) {
      const { body } = await rest.comparisons.stop({ comparisonId: (await findComparison(rest, given)).id });
      return { json: body, note: body.state === "stopped" ? "Stopped the comparison." : "The comparison has already ended." };
    },
  }),
];

async function resultOfRound(
  clients: Pick<Clients, "rest" | "gateway">,
  comparison: Comparison,
  { detach }: { detach: boolean },
): Promise<Result> {
  return detach ? { json: comparison, text: comparison.id } : followComparison(clients.rest, comparison);
}
