import { expect, test } from "vitest";
import { stub } from "../core/request/testing/access-checks.ts";
import { healthModule } from "./health-module.ts";

test("a single gateway is ready only once its accounts have started, and stays so while they restart", async () => {
  const identity = { hasStarted: false };
  const verifier = { check: () => Promise.reject(new Error("The identity process is not running.")) };
  const passing = { check: async () => undefined };
  const parts = { catalogues: { operator: { modelEndpoints: () => [] } }, eventLog: {} };
  const { operations } = healthModule(
    stub({ storage: passing, modules: [], logger: { warn: () => undefined } }),
    stub({ parts, settings: { configStore: passing }, verifier, identity }),
  ).operations;
  const status = async () => (await operations.ready({}, stub({}))).status;
  expect(await status()).toBe(503);
  identity.hasStarted = true;
  expect(await status()).toBe(200);
});
