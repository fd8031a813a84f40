import { expect, test } from "vitest";
import { checkDevKeyHost, Keys } from "./keys.ts";

const keys = new Keys({ apiKey: "full", agentKey: "reads", peerKey: "peers" });

test.each([
  ["Bearer full", "write"],
  ["bearer   full", "write"],
  ["Bearer reads", "read"],
  ["Bearer peers", null],
  ["Bearer ful", null],
  ["Bearer full2", null],
  ["Bearer ", null],
  ["full", null],
  ["Basic full", null],
  [undefined, null],
])("%j grants %j", (authorization, grant) => {
  expect(keys.grantOf(authorization)).toBe(grant);
});

test("only the peer key authenticates a peer", () => {
  expect(["Bearer peers", "Bearer full", "Bearer reads", undefined].map((header) => keys.isPeer(header))).toEqual([
    true,
    false,
    false,
    false,
  ]);
});

test("without an agent key there is no read-only access", () => {
  const none = new Keys({ apiKey: "full", agentKey: null, peerKey: "full" });
  expect([none.grantOf("Bearer null"), none.grantOf("Bearer "), none.grantOf("Bearer full")]).toEqual([null, null, "write"]);
});

test("keys of any length are compared completely", () => {
  const letters = "é0123456789".repeat(30);
  for (const length of [1, 63, 126, 127, 128, 129, 300]) {
    const apiKey = letters.slice(0, length);
    const only = new Keys({ apiKey, agentKey: null, peerKey: "peers" });
    expect(only.grantOf(`Bearer ${apiKey}`)).toBe("write");
    for (const other of [`${apiKey}0`, `${apiKey}\u0001`, `x${apiKey.slice(1)}`, `${apiKey.slice(0, -1)}x`]) {
      expect(only.grantOf(`Bearer ${other}`)).toBeNull();
    }
  }
});

const check = (key: string, host: string) => () => checkDevKeyHost({ authorization: `Bearer ${key}`, host }, ["localhost", "node1"]);

test("development keys are valid for addresses and the node's own names only", () => {
  for (const host of ["localhost:4100", "127.0.0.1:4100", "[::1]:4100", "NODE1"]) expect(check("dev", host)).not.toThrow();
  for (const key of ["dev", "dev-agent"]) expect(check(key, "localhost.news.example:4100")).toThrow("CONCORDANCE_API_KEY");
  expect(check("secret", "store.example")).not.toThrow();
});
