import type { NewLanding, NewSession } from "#sdk";
import { landOrDelete } from "../../../shared/job-plan.ts";
import { limitsText, readerText } from "../../../shared/job-terms.ts";
import { hasTerminal } from "../../confirmation.ts";
import { UsageError } from "../../errors.ts";
import type { Clients } from "../../gateway/clients.ts";
import { noteMissingSandbox } from "../../options/agent-settings.ts";
import { withLogin } from "../../options/commit-options.ts";
import { printMessage, type Result } from "../../output.ts";
import { shortId } from "../../session-reference.ts";
import { offerConsent } from "./consent.ts";
import { startAndFollow } from "./follow.ts";
import { followAdvice } from "./report.ts";

/** Starts a landing that begins with its task, and follows it. @param target ID of a session, or the request for a new one */
export async function runTask(
  { rest, gateway }: Pick<Clients, "rest" | "gateway">,
  target: string | NewSession,
  body: NewLanding,
  detaches: boolean,
): Promise<Result> {
  const isNew = typeof target !== "string";
  if (isNew && (target.source ?? target.repository ?? target.projectId) === undefined)
    throw new UsageError("--land requires a repository. Name it with --source, as in: --source .");
  const named = isNew ? target.source?.repositoryId : undefined;
  if (named !== undefined) await offerConsent(rest, named, hasTerminal());
  const { body: session } = await (isNew ? rest.sessions.create({ body: target }) : rest.sessions.read({ sessionId: target }));
  const sessionId = session.id;
  const land = async () => {
    if (named === undefined && session.source !== undefined) await offerConsent(rest, session.source.repositoryId, hasTerminal());
    return withLogin(rest, sessionId, () => rest.landings.create({ sessionId, body }));
  };
  const started = await (isNew ? landOrDelete(rest, sessionId, land) : land());
  printMessage(`${readerText(started.body.reviewer)} ${limitsText(body)}`);
  await noteMissingSandbox(rest, [isNew ? target : session], body.permissions === "allow");
  if (detaches) return { json: { sessionId, landingId: started.body.id }, text: sessionId, footer: followAdvice(body.job) };
  printMessage(`Session ${shortId(sessionId)}. Ctrl-C ends only the wait.`);
  return startAndFollow({ rest, gateway }, [sessionId], async () => started, true);
}
