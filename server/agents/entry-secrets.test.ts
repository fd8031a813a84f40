import { expect, test } from "vitest";
import { secretVariables } from "./entry-secrets.ts";

const GATEWAY = { OPENAI_API_KEY: "a", AWS_ACCESS_KEY_ID: "b", GIT_AUTHOR_NAME: "Ada", OTHER_TOKEN: "c" };

test("the secrets of an entry are those of its variables whose names say so", () => {
  const passEnv = ["OPENAI_API_KEY", "AWS_ACCESS_KEY_ID", "GIT_AUTHOR_NAME", "MISSING_TOKEN"];
  const env = { NODE_ENV: "production", DB_PASSWORD: "d" };
  expect(secretVariables({ runtime: "acp", command: "agent", env, passEnv }, GATEWAY)).toEqual(["d", "a", "b"]);
  expect(secretVariables({ runtime: "ensemble", api: "openai", model: "m", apiKey: "OTHER_TOKEN" }, GATEWAY)).toEqual(["c"]);
  expect(secretVariables({ runtime: "demo", script: "echo" }, GATEWAY)).toEqual([]);
});
