import { expand, placed, SESSION_ID, snapshot } from "./events.ts";
import type { Json } from "./protocol.ts";
import type { Step } from "./scenario.ts";
import type { ScenarioRun } from "./scenario-run.ts";

const ENTRY = {
  specversion: "1.0",
  source: "/tenants/t",
  type: "session.created",
  subject: "sessions/11111111-1111-4111-8111-111111111111",
  time: "2026-01-01T00:00:00.000Z",
  data: { agentType: "echo" },
  actor: "user:u",
};

/** Runs a step that concerns server-sent events. Returns false for any other step. */
export async function runStreamStep(run: ScenarioRun, step: Step): Promise<boolean> {
  if ("stream" in step) await open(run, step.stream);
  else if ("problem" in step) (await run.gateway.streams.next()).reject(step.problem);
  else if ("entries" in step) for (const entry of step.entries) run.stream.write(entryEvent(entry));
  else if ("events" in step) run.stream.write((expand(run.fill(step.events)) as Json[]).map(sessionEvent).join(""));
  else if ("position" in step) run.stream.write(`id: ${entryPosition(step.position)}\n\n`);
  else if ("sse" in step) run.stream.write(step.sse);
  else if ("end" in step) run.stream.end();
  else if ("hangUp" in step) run.stream.drop();
  else if ("hungUp" in step) await run.stream.gone();
  else return false;
  return true;
}

/** Waits for a request whose parameters match, and begins its stream. */
async function open(run: ScenarioRun, pattern: unknown): Promise<void> {
  const stream = await run.gateway.streams.next();
  run.match(pattern, stream.parameters, "the request for the stream");
  stream.begin();
  run.stream = stream;
}

/** Completes an event of a session, and formats it as a server-sent event. */
function sessionEvent(given: Json): string {
  const event =
    "replayFrom" in given ? snapshot({ sessionId: SESSION_ID, afterSeq: Number(given["replayFrom"]) - 1 }, given) : placed(given);
  return `${"ts" in event ? `id: ${event["seq"]}\n` : ""}event: ${event["type"]}\ndata: ${JSON.stringify(event)}\n\n`;
}

/** Formats an entry with a number, or with further fields, as a server-sent event. */
function entryEvent(given: number | Json): string {
  const fields = typeof given === "number" ? { sequence: given } : given;
  const entry = { ...ENTRY, id: entryId(Number(fields["sequence"])), ...fields };
  return `id: ${entryPosition(Number(fields["sequence"]))}\nevent: ${entry.type}\ndata: ${JSON.stringify(entry)}\n\n`;
}

function entryPosition(sequence: number): string {
  return sequence === 0 ? "0" : `${sequence}:${entryId(sequence)}`;
}

function entryId(sequence: number): string {
  return `44444444-4444-7444-8444-${String(sequence).padStart(12, "0")}`;
}
