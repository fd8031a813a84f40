import { expect, onTestFinished, test, vi } from "vitest";
import { MIN_TIMEOUT_MS } from "./owner-search.ts";
import { RelayFailures } from "./relay-failures.ts";

function given() {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const gateways = { others: [{ id: "owner", address: "http://127.0.0.1:1" }] };
  const failures = new RelayFailures(gateways, MIN_TIMEOUT_MS);
  const warn = vi.fn();
  return { gateways, warn, report: (error: Error) => failures.report("owner", error, { warn }) };
}

const failure = (code: string) => Object.assign(new Error(code), { code });

test("the requests to an owner that is lost are not logged", () => {
  const { gateways, warn, report } = given();
  for (const code of ["ECONNRESET", "EPIPE", "ECONNREFUSED"]) report(failure(code));
  gateways.others = [];
  report(new Error("The relayed request was aborted."));
  vi.runAllTimers();
  expect(warn).not.toHaveBeenCalled();
});

test("an owner that refuses connections and stays in the cluster is logged once for each period", () => {
  const { warn, report } = given();
  for (const period of [1, 2]) {
    for (let count = 0; count < 100; count++) report(failure("ECONNREFUSED"));
    vi.advanceTimersByTime(MIN_TIMEOUT_MS);
    expect(warn).toHaveBeenCalledTimes(period);
  }
});

test("any other failure is logged at once", () => {
  const { warn, report } = given();
  const error = new Error("The peer port answered with the status 401.");
  report(failure("ECONNRESET"));
  report(error);
  expect(warn.mock.calls).toEqual([[{ error, owner: "owner" }, "relaying a request failed"]]);
});
