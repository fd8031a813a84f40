import { setTimeout as sleep } from "node:timers/promises";
import type { Driver } from "../driver.ts";
import { show } from "../pattern.ts";
import type { Outcome } from "../protocol.ts";
import type { Expectation, TransportFailure } from "./failure-table.ts";
import { FaultyProxy } from "./faulty-proxy.ts";
import type { RealGateway } from "./real-gateway.ts";

/** Options of the actions without a time limit. No limit ends them, and no request is repeated because its response is slow. */
const LONG_TIMEOUTS = { requestTimeoutMs: 600_000, handshakeTimeoutMs: 600_000, probeAfterMs: 600_000 };
const DELAYS = { minDelayMs: 50, maxDelayMs: 5000 };
/** Time by which the driver's clock may pass a time limit, in ms. It is below the SDKs' other limits, which must not end the action. */
const SLACK_MS = 6000;
/** Step by which the clock advances after the limit, for the last timers of an SDK, and the real time between two steps. In ms. */
const [STEP_MS, STEP_PAUSE_MS] = [10, 5];
const TEXT = "Hello";

/** An action with its own clients and proxy. */
interface Cell {
  readonly action: string;
  readonly expected: Expectation;
  readonly proxy: FaultyProxy;
}

/** Runs a row. Returns a description of the actions that went wrong, or null on success. */
export async function runFailure(row: TransportFailure, gateway: Pick<RealGateway, "session">, driver: Driver): Promise<string | null> {
  const cells: Cell[] = [];
  try {
    const { port, sessionId } = await gateway.session();
    const { path = "", tokenHangs, buffers, handshakeTimeoutMs } = row;
    for (const expected of row.expect) {
      const limits = expected.timeLimitMs === undefined ? LONG_TIMEOUTS : { requestTimeoutMs: expected.timeLimitMs };
      const options = { ...DELAYS, ...limits, ...(handshakeTimeoutMs === undefined ? {} : { handshakeTimeoutMs }) };
      for (const action of expected.actions.filter((one) => driver.has(one))) {
        const proxy = new FaultyProxy(port, row.proxy, action === "resume");
        cells.push({ action, expected, proxy });
        driver.send("application", { as: action, url: `${await proxy.listen()}${path}`, options, tokenHangs, buffers });
      }
    }
    await driver.settle();
    const judge = async (cell: Cell) => {
      const problem = await runCell(row, cell, driver, sessionId).catch((error: Error) => error.message);
      return problem === null ? [] : [`${cell.action}: ${problem}`];
    };
    const { timed = [], untimed = [] } = Object.groupBy(cells, ({ expected }) =>
      expected.timeLimitMs === undefined ? "untimed" : "timed",
    );
    const found = await Promise.all(untimed.map(judge));
    if (timed.length > 0) found.push(...(await runOnStoppedClock(timed, driver, judge)));
    const problems = found.flat();
    return problems.length > 0 ? problems.join("\n        ") : await driver.finish();
  } catch (error) {
    return (error as Error).message;
  } finally {
    for (const { proxy } of cells) proxy.close();
  }
}

/** Runs actions whose time limit passes only when each has met its fault, so that the speed of the machine does not matter. */
async function runOnStoppedClock(cells: readonly Cell[], driver: Driver, judge: (cell: Cell) => Promise<string[]>): Promise<string[][]> {
  if ("error" in (await driver.outcomeOf(driver.send("stop_clock", {}), "stop_clock"))) return Promise.all(cells.map(judge));
  const advance = (ms: number) => driver.outcomeOf(driver.send("advance_clock", { ms }), "advance_clock");
  const results = cells.map(judge);
  await Promise.all(
    cells.map(({ action, proxy }, index) => Promise.race([results[index], driver.take(action, "listener", 1), proxy.holding])),
  );
  await advance(Math.max(...cells.map(({ expected }) => expected.timeLimitMs ?? 0)));
  const all = Promise.all(results);
  for (let passedMs = 0; passedMs < SLACK_MS; passedMs += STEP_MS) {
    await advance(STEP_MS);
    if (await Promise.race([all, sleep(STEP_PAUSE_MS)])) break;
  }
  return all;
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
  const problem = outcomeMismatch(expected, outcome);
  if (problem !== null) return problem;
  if (ms < (expected.atLeastMs ?? 0)) return `took ${ms} ms, expected at least ${expected.atLeastMs}`;
  if (proxy.requests !== (expected.requests ?? proxy.requests)) return `sent ${proxy.requests} requests, expected ${expected.requests}`;
  // Only that one call may fail. A wrong path and a hanging token function last, however, and a stopped clock allows no retry.
  if (expected.fails === undefined || (abortAfterMs ?? expected.timeLimitMs ?? row.path) !== undefined) return null;
  proxy.repair({ cutsStream: action === "resume" });
  const next = await use({ text: TEXT });
  return "error" in next ? `the next call failed as well: ${show(next.error)}` : null;
}

/** Describes how an outcome differs from the expected one; returns null if it does not. Pure. */
function outcomeMismatch({ fails, code, says }: Expectation, outcome: Outcome): string | null {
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
