import { expect, test } from "vitest";
import { findRoute } from "./router.ts";

test("a namespace with a plain slash gets an example that works", () => {
  const example = "/api/v1/kv/tenant:acme%2Fsettings/theme";
  expect(() => findRoute("PUT", decodeURIComponent(example))).toThrow(example);
  expect(findRoute("PUT", example).parameters).toEqual({ namespace: "tenant:acme/settings", key: "theme" });
  expect(() => findRoute("GET", "/elsewhere")).toThrow(/exist\.$/);
});
