import { expect, test } from "vitest";
import { checkDevKeyHost } from "./dev-keys.ts";

const check = (key: string, host: string) => () => checkDevKeyHost({ authorization: `Bearer ${key}`, host }, ["localhost", "node1"]);

test("development keys are valid for addresses and the node's own names only", () => {
  for (const host of ["localhost:4100", "127.0.0.1:4100", "[::1]:4100", "NODE1"]) expect(check("dev", host)).not.toThrow();
  for (const key of ["dev", "dev-agent"]) expect(check(key, "localhost.news.example:4100")).toThrow("CONCORDANCE_API_KEY");
  expect(check("secret", "store.example")).not.toThrow();
});
