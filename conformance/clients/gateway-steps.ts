import { expand, greeting, placed, snapshot } from "./events.ts";
import { firstMismatch, show } from "./pattern.ts";
import type { Json } from "./protocol.ts";
import type { AcceptRules, Step } from "./scenario.ts";
import type { ScenarioRun } from "./scenario-run.ts";
import { ServedLog } from "./served-log.ts";

/** Runs a step that concerns the gateway. Returns false for any other step. */
export async function runGatewayStep(run: ScenarioRun, step: Step): Promise<boolean> {
  if ("accept" in step) await accept(run, step.accept);
  else if ("refuse" in step) run.gateway.reject(await run.gateway.nextUpgrade(), step.refuse);
  else if ("greet" in step) send(run, greeting(run.fill(step.greet)));
  else if ("expect" in step) await expect(run, step);
  else if ("expectAll" in step) await expectAll(run, step.expectAll);
  else if ("reply" in step) send(run, [{ ...run.fill(step.with), ref: namedMessage(run, step.reply)["ref"] }]);
  else if ("snapshot" in step) answerJoin(run, step.snapshot, run.fill(step.with ?? {}));
  else if ("send" in step) send(run, expand(run.fill(step.send)) as Json[]);
  else if ("serve" in step) serve(run, step.serve);
  else if ("append" in step) servedLog(run).append(expand(run.fill(step.append)) as Json[]);
  else if ("text" in step) run.connection.write(step.text);
  else if ("binary" in step) run.connection.writeBinary(step.binary);
  else if ("closed" in step) await run.connection.closed();
  else if ("drop" in step) lose(run, () => run.connection.drop());
  else if ("close" in step) lose(run, () => run.connection.close(step.close));
  else return false;
  return true;
}

async function accept(run: ScenarioRun, { atLeastMs = 0, atMostMs = Number.POSITIVE_INFINITY, ...headers }: AcceptRules): Promise<void> {
  const upgrade = await run.gateway.nextUpgrade();
  const after = performance.now() - run.lostAt;
  // Timers of two processes may differ by the rounding of each, less than 1 ms.
  if (after < atLeastMs - 1) throw new Error(`the client reconnected after ${Math.round(after)} ms, expected at least ${atLeastMs}`);
  if (after > atMostMs) throw new Error(`the client reconnected after ${Math.round(after)} ms, expected at most ${atMostMs}`);
  const { authorization, "sec-websocket-protocol": subprotocol } = upgrade.request.headers;
  run.match(headers, { ...(authorization && { authorization }), ...(subprotocol && { subprotocol }) }, "the upgrade");
  const connection = await run.gateway.accept(upgrade);
  run.connection = connection;
}

async function expect(run: ScenarioRun, { expect: pattern, as, after, atLeastMs = 0 }: Extract<Step, { expect: unknown }>): Promise<void> {
  const received = await run.connection.next();
  run.match(pattern, received.message, "the message");
  const since = after === undefined ? undefined : run.times.get(after);
  if (since !== undefined && received.at - since < atLeastMs) {
    throw new Error(`the message arrived ${Math.round(received.at - since)} ms after ${after}, expected at least ${atLeastMs}`);
  }
  run.remember(as, received);
}

async function expectAll(run: ScenarioRun, patterns: readonly { readonly is: unknown; readonly as: string }[]): Promise<void> {
  const remaining = [...patterns];
  while (remaining.length > 0) {
    const received = await run.connection.next();
    const index = remaining.findIndex(({ is }) => firstMismatch(run.fill(is), received.message) === null);
    const [found] = index < 0 ? [] : remaining.splice(index, 1);
    if (found === undefined) throw new Error(`unexpected message: ${show(received.message)}`);
    run.remember(found.as, received);
  }
}

function answerJoin(run: ScenarioRun, name: string, fields: Json): void {
  const message = namedMessage(run, name);
  send(run, [{ ...snapshot(message, fields), ref: message["ref"] }]);
}

function serve(run: ScenarioRun, events: readonly unknown[]): void {
  run.gateway.log = new ServedLog();
  run.gateway.log.append(expand(run.fill(events)) as Json[]);
}

function servedLog({ gateway }: ScenarioRun): ServedLog {
  if (gateway.log === null) throw new Error("the gateway serves no log yet");
  return gateway.log;
}

function send({ connection }: ScenarioRun, events: readonly Json[]): void {
  for (const event of events) connection.write(JSON.stringify(placed(event)));
}

function namedMessage(run: ScenarioRun, name: string): Json {
  const message = run.names.get(name);
  if (message === undefined) throw new Error(`unknown message name ${name}`);
  return message as Json;
}

function lose(run: ScenarioRun, end: () => void): void {
  run.lostAt = performance.now();
  end();
}
