import { expect, test } from "vitest";
import { isForCheckout } from "./npm-purpose.ts";

test.each([
  ["npm ci", { npm_command: "ci", npm_config_local_prefix: "/checkout" }, true],
  ["npm run prepare", { npm_command: "run", npm_config_local_prefix: "/checkout" }, true],
  ["npm link", { npm_command: "link", npm_config_local_prefix: "/checkout" }, true],
  ["npm pack", { npm_command: "pack", npm_config_local_prefix: "/checkout" }, false],
  ["npm install GIT-URL", { npm_command: "install", npm_config_local_prefix: "/project" }, false],
  ["npm install -g --install-links .", { npm_command: "install", npm_config_local_prefix: "/checkout", npm_config_global: "true" }, false],
  ["another package manager", {}, false],
])("%s with %j prepares the checkout: %s", (_, env, expected) => {
  expect(isForCheckout(env, "/checkout/")).toBe(expected);
});
