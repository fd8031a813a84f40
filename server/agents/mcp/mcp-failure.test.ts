import { expect, test } from "vitest";
import { McpTokenError } from "./authorized-fetch.ts";
import { isDenial } from "./mcp-failure.ts";

test("only missing or rejected credentials are a denial", () => {
  const failure = (fields: object) => Object.assign(new Error("Failed."), fields);
  const denials = [failure({ status: 401 }), failure({ code: 403 }), new McpTokenError({ reason: "Connect.", needsConnection: true })];
  const others = [failure({ status: 503 }), failure({ code: "ECONNREFUSED" }), new McpTokenError({ reason: "Retry." }), undefined];
  expect([...denials, ...others].filter(isDenial)).toEqual(denials);
});
