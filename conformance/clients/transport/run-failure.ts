import { ConditionWaiter } from "../condition-waiter.ts";
import { Driver } from "../driver.ts";
import { show } from "../pattern.ts";
import type { Outcome } from "../protocol.ts";
import type { Expectation, TransportFailure } from "./failure-table.ts";
import { FaultyProxy } from "./faulty-proxy.ts";
import type { RealGateway } from "./real-gateway.ts";

const TIME_LIMIT_MS = 30_000;
const DELAYS = { minDelayMs: 50, maxDelayMs: 5000 };
/** Time by which a slow machine may exceed a time limit, in ms. It is below the SDKs' other limits, which must not end the action. */
const SLACK_MS = 6000;
const TEXT = "Hello";

/** An action with its own clients and proxy. */
interface Cell {
  readonly action: string;
  readonly expected: Expectation;
  readonly proxy: FaultyProxy;
}

/** Runs a row. Returns a description of the actions that went wrong, or null on success. */
export async function runFailure(
  row: TransportFailure,
  gateway: RealGateway,
  command: readonly string[],
  timeoutMs: number,
): Promise<string | null> {
  const problems = await runActions(row, gateway, command, timeoutMs);
  if (problems === null || row.expect.every(({ timeLimitMs }) => timeLimitMs === undefined)) return problems;
  // On a busy machine, a short time limit may end before the first attempt, and so before there is a cause to name.
  const expect = row.expect.map((cell) => (cell.timeLimitMs === undefined ? cell : { ...cell, timeLimitMs: cell.timeLimitMs * 4 }));
  return runActions({ ...row, expect }, gateway, command, timeoutMs);
}

/** Runs all actions of a row together. */
async function runActions(
  row: TransportFailure,
  gateway: RealGateway,
  command: readonly string[],
  timeoutMs: number,
): Promise<string | null> {
  const driver = new Driver(command, new ConditionWaiter(timeoutMs));
  const cells: Cell[] = [];
  try {
    const [{ port, sessionId }] = await Promise.all([gateway.session(), driver.ready()]);
    const { path = "", tokenHangs, buffers, handshakeTimeoutMs } = row;
    for (const expected of row.expect) {
      for (const action of expected.actions) {
        const proxy = new FaultyProxy(port, row.proxy, action === "resume");
        cells.push({ action, expected, proxy });
        const url = `${await proxy.listen()}${path}`;
        const options = { ...DELAYS, handshakeTimeoutMs, requestTimeoutMs: expected.timeLimitMs ?? TIME_LIMIT_MS };
        driver.send("application", { as: action, url, options, tokenHangs, buffers });
      }
    }
    await driver.settle();
    const judge = (cell: Cell) => runCell(row, cell, driver, sessionId).catch((error: Error) => error.message);
    const found = await Promise.all(cells.map(judge));
    const problems = found.flatMap((problem, index) => (problem === null ? [] : [`${cells[index]?.action}: ${problem}`]));
    if (problems.length > 0) return problems.join("\n        ");
    return await driver.end();
  } catch (error) {
    return (error as Error).message;
  } finally {
    driver.kill();
    for (const { proxy } of cells) proxy.close();
  }
}

async function runCell(
  row: TransportFailure,
  { action, expected, proxy }: Cell,
  driver: Driver,
  sessionId: string,
): Promise<string | null> {
  const use = (parameters: object) =>
    driver.outcomeOf(driver.send("use", { application: action, action, sessionId, ...parameters }), "the action");
  const { text = TEXT, streams, abortAfterMs } = row;
  const start = performance.now();
  const outcome = await use({ text, streams, abortAfterMs });
  const ms = Math.round(performance.now() - start);
  const limitMs = abortAfterMs ?? expected.timeLimitMs;
  const problem = departureOf(expected, outcome);
  if (problem !== null) return problem;
  if (ms > (limitMs ?? Number.POSITIVE_INFINITY) + SLACK_MS) return `took ${ms} ms with a limit of ${limitMs}`;
  if (ms < (expected.atLeastMs ?? 0)) return `took ${ms} ms, expected at least ${expected.atLeastMs}`;
  if (proxy.requests !== (expected.requests ?? proxy.requests)) return `sent ${proxy.requests} requests, expected ${expected.requests}`;
  // Only that one call may fail. A wrong path lasts, however, and a slow machine may miss a short time limit.
  if (expected.fails === undefined || limitMs !== undefined || row.path !== undefined) return null;
  proxy.repair({ cutsStream: action === "resume" });
  const next = await use({ text: TEXT });
  return "error" in next ? `the next call failed as well: ${show(next.error)}` : null;
}

/** Describes how an outcome differs from the expected one; returns null if it does not. Pure. */
function departureOf({ fails, code, says }: Expectation, outcome: Outcome): string | null {
  const pattern = new RegExp(says ?? "");
  if ("error" in outcome) {
    const { error } = outcome;
    const isRight = fails?.includes(error.class) === true && pattern.test(error.message) && (code === undefined || code === error["code"]);
    return isRight ? null : `failed with ${show(error)}, expected ${fails === undefined ? "a success" : show({ fails, code, says })}`;
  }
  if (fails !== undefined) return `succeeded, expected ${show(fails)}`;
  const { reported } = outcome.result as { readonly reported: readonly string[] };
  const isReported = says === undefined ? reported.length === 0 : reported.some((message) => pattern.test(message));
  return isReported ? null : `reported the failed attempts ${show(reported)}, expected ${says ?? "none"}`;
}
