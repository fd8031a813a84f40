import { expect, test } from "vitest";
import { LeftClusterError, StorageError } from "../../../packages/event-log/storage-error.ts";
import { testLog } from "../observability/testing/test-log.ts";
import { toGatewayError } from "./report-error.ts";

test.each([
  ["Nothing was changed", new StorageError("full", "/secret"), "INTERNAL", { retryAfterMs: 5000 }, ["disk is full"]],
  ["do not retry", new StorageError("delayed", "/secret"), "INTERNAL", {}, ["disk is full"]],
  ["cannot reach its database", new StorageError("away", "/secret"), "INTERNAL", { retryAfterMs: 5000 }, ["request failed"]],
  ["has shut down", new LeftClusterError(), "OUTCOME_UNKNOWN", {}, []],
  ["Internal error", new StorageError("corrupt", "/secret"), "INTERNAL", {}, ["request failed"]],
])("a client is told %j, and not the cause", (text, cause, code, data, logged) => {
  const lines: string[] = [];
  const error = toGatewayError(cause, () => testLog(({ msg }) => lines.push(msg)));
  expect([error.code, error.message, error.data, lines]).toEqual([code, expect.stringContaining(text), data, logged]);
  expect(error.message).not.toContain("secret");
});
