import { expect, test } from "vitest";
import { testLog } from "../../core/observability/testing/test-log.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { replayFailure } from "./replay-failure.ts";

test.each([
  ["an error", new Error("secret"), null, "INTERNAL", ["replay failed"]],
  ["an error with a code", new GatewayError("CONFLICT", "secret"), null, "INTERNAL", ["replay failed"]],
  ["a deletion", new Error("secret"), Promise.resolve(), "SESSION_NOT_FOUND", []],
])("a replay that ends through %s tells the client no cause", async (_name, error, deletion, code, logged) => {
  const lines: string[] = [];
  const logger = testLog(({ msg }) => lines.push(msg));
  const failure = await replayFailure(error, { record: { id: "one" }, log: { committedSeq: 1 }, deletion }, logger);
  expect([failure.code, lines]).toEqual([code, logged]);
  expect(failure.message).not.toContain("secret");
});
