import type { Finding, RestClient, Review } from "#sdk";
import { describeReview, isReviewRunning } from "#sdk/view/review-text";
import { command } from "../../command.ts";
import { hasTerminal, isConfirmed } from "../../confirmation.ts";
import { CommandError, UsageError } from "../../errors.ts";
import { EXIT } from "../../exit-codes.ts";
import type { Clients } from "../../gateway/clients.ts";
import { follow } from "../../gateway/follow.ts";
import { readSettings, SETTING_OPTIONS } from "../../options/agent-settings.ts";
import { DETACH_OPTION, SESSION } from "../../options/shared-options.ts";
import { listing, type Result } from "../../output.ts";
import { shortId } from "../../session-reference.ts";
import { findingResult, formatEstimate, reviewResult } from "./report.ts";

const OF_REVIEW = {
  review: { value: "ID", about: "review of the session (default: the running one, else the newest)" },
} as const;

export const COMMANDS = [
  command({
    name: "review",
    about: "let another agent review the changes of a session, and test its findings",
    details:
      "It exits with 0 whatever is found, with 1 if the review fails, and with 5 if it is stopped. diminuendo reviews --help lists the next steps.",
    example: 'diminuendo review $ID --agent codex --note "Look at the rounding"',
    arguments: [SESSION],
    options: {
      agent: { value: "TYPE", about: "reviewer (default: that of the repository, else another agent than the author)" },
      ...SETTING_OPTIONS,
      note: { value: "TEXT", about: "further instructions for the reviewer" },
      permissions: {
        value: "ANSWER",
        about: "allow, reject or ask for its permission requests (default: allow if you may approve them)",
        choices: ["allow", "reject", "ask"],
      },
      "max-cost": { value: "CREDITS", about: "credits beyond which the reviewer is stopped" },
      estimate: { about: "only show the estimate" },
      yes: { short: "y", about: "do not ask before starting; only a terminal is asked" },
      ...DETACH_OPTION,
    },
    async run({ args: [sessionId], options, rest }) {
      const { agent, note: text, permissions, "max-cost": maxCost } = options;
      const chosen = {
        ...readSettings(options),
        ...(text && { text }),
        ...(permissions && { permissions }),
        ...(maxCost !== undefined && { maxCost }),
      };
      const { body: estimate } = await rest.reviews.estimate({ sessionId, ...(agent !== undefined && { agentType: agent }) });
      if (options.estimate) return { json: estimate, text: formatEstimate(estimate, permissions) };
      if (estimate.changes.files === 0) throw new CommandError("The session has no changes to review.");
      process.stderr.write(`${formatEstimate(estimate, permissions)}\n`);
      if (!options.yes && hasTerminal() && !(await isConfirmed("Start?"))) return { exitCode: EXIT.failed };
      const { body } = await rest.reviews.create({ sessionId, body: { agentType: estimate.agentType, ...chosen } });
      return followReview(rest, body, options);
    },
  }),
  command({
    name: "reviews list",
    about: "list the reviews of a session, newest first",
    example: "diminuendo reviews list $ID",
    arguments: [SESSION],
    async run({ args: [sessionId], rest }) {
      const rowOf = (each: Review) => [shortId(each.id), each.agentType, each.isAutomatic ? "yes" : "no", describeReview(each)];
      return listing(
        await Array.fromAsync(rest.reviews.list({ sessionId })),
        ["ID", "REVIEWER", "AUTOMATIC", "RESULT"],
        rowOf,
        noReviews(sessionId),
      );
    },
  }),
  command({
    name: "reviews show",
    about: "show the findings of a review, or one with its test and the outputs",
    example: "diminuendo reviews show $ID 1",
    arguments: [SESSION, { name: "FINDING", isOptional: true }],
    options: { wait: { about: "show the progress until the results are complete" }, ...OF_REVIEW },
    async run({ args: [sessionId, number], options, rest }) {
      if (options.wait && number !== "") throw new UsageError("Give either FINDING or --wait, not both.");
      const review = await findReview(rest, sessionId, options.review);
      if (number !== "") return findingResult(findFinding(review, number));
      return options.wait ? followReview(rest, review, options) : reviewResult(review, options.review !== undefined);
    },
  }),
  command({
    name: "reviews send",
    about: "send findings to the author, and run their tests again after its turn",
    details: "Without FINDING, it sends the reproduced ones that are neither dismissed nor fixed.",
    example: "diminuendo reviews send $ID 1 3",
    arguments: [SESSION, { name: "FINDING", isOptional: true, isRest: true }],
    options: { note: { value: "TEXT", about: "text before the findings in the prompt" }, ...DETACH_OPTION, ...OF_REVIEW },
    async run({ args: [sessionId, ...given], options, rest }) {
      const review = await findReview(rest, sessionId, options.review);
      const numbers = given.filter(Boolean).map((text) => findFinding(review, text).number);
      const body = { ...(numbers.length > 0 && { numbers }), ...(options.note && { text: options.note }) };
      return followReview(rest, (await rest.reviews.send({ sessionId, reviewId: review.id, body })).body, options);
    },
  }),
  command({
    name: "reviews dismiss",
    about: "dismiss findings, which later reviewers are asked not to repeat",
    example: "diminuendo reviews dismiss $ID 2",
    arguments: [SESSION, { name: "FINDING", isRest: true }],
    options: { undo: { about: "open them again" }, ...OF_REVIEW },
    async run({ args: [sessionId, ...given], options, rest }) {
      const review = await findReview(rest, sessionId, options.review);
      const numbers = given.map((text) => findFinding(review, text).number);
      const { body } = await rest.reviews.dismiss({ sessionId, reviewId: review.id, body: { numbers, dismissed: !options.undo } });
      return { json: body, note: `${options.undo ? "Opened again" : "Dismissed"}: ${numbers.join(", ")}.` };
    },
  }),
  command({
    name: "reviews retest",
    about: "run the tests of the reproduced findings on the present files",
    example: "diminuendo reviews retest $ID",
    arguments: [SESSION],
    options: { ...DETACH_OPTION, ...OF_REVIEW },
    async run({ args: [sessionId], options, rest }) {
      const { id: reviewId } = await findReview(rest, sessionId, options.review);
      return followReview(rest, (await rest.reviews.retest({ sessionId, reviewId })).body, options);
    },
  }),
  command({
    name: "reviews stop",
    about: "stop the reviewer, the test runs and the author's work on the findings",
    example: "diminuendo reviews stop $ID",
    arguments: [SESSION],
    options: OF_REVIEW,
    async run({ args: [sessionId], options, rest }) {
      const review = await findReview(rest, sessionId, options.review);
      const { body } = await rest.reviews.stop({ sessionId, reviewId: review.id });
      return { json: body, note: isReviewRunning(review) ? "Stopped the review." : "The review has already ended." };
    },
  }),
];

function noReviews(sessionId: string): string {
  return `The session has no reviews. Start one with: diminuendo review ${shortId(sessionId)}`;
}

/** Returns the review whose ID has a prefix; without one, the running or the newest review. @throws CommandError */
async function findReview(rest: RestClient, sessionId: string, prefix = ""): Promise<Review> {
  const all = (await Array.fromAsync(rest.reviews.list({ sessionId }))).filter(({ id }) => id.startsWith(prefix.toLowerCase()));
  if (prefix !== "" && all.length !== 1)
    throw new CommandError(`${prefix} names ${all.length} reviews. List them with: diminuendo reviews list ${shortId(sessionId)}`);
  const found = all.find(isReviewRunning) ?? all[0];
  if (found === undefined) throw new CommandError(noReviews(sessionId));
  return found;
}

function findFinding({ findings }: Review, text: string): Finding {
  const found = findings.find(({ number }) => String(number) === text);
  if (found === undefined) throw new UsageError(`The review has no finding with the number ${text}.`);
  return found;
}

async function followReview(
  rest: Clients["rest"],
  first: Review,
  options: { readonly detach?: boolean; readonly review?: string | undefined },
): Promise<Result> {
  const { id: reviewId, sessionId } = first;
  if (options.detach) return { json: first, text: reviewId };
  const review = await follow<Review>((waiting) => rest.reviews.wait({ sessionId, reviewId }, waiting), {
    progressOf: describeReview,
    notesOf: ({ state, reviewerSessionId = "" }) => [
      `The review continues after Ctrl-C. Stop it with: diminuendo reviews stop ${shortId(sessionId)}`,
      ...(state === "waiting" ? [`The reviewer needs an answer: diminuendo chat --session ${shortId(reviewerSessionId)}`] : []),
      ...(state === "fixing" ? [`Follow the author, and answer its requests, with: diminuendo chat --session ${shortId(sessionId)}`] : []),
    ],
  });
  const exitCode = review.state === "ready" ? EXIT.done : review.state === "stopped" ? EXIT.unfinished : EXIT.failed;
  return { ...reviewResult(review, options.review !== undefined), exitCode };
}
