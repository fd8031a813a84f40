import { expect, test } from "vitest";
import { CONFIG_SCOPE_NEEDS } from "../../../generated/gateway/access-tables.ts";
import { useGateway } from "../fixtures/shared-gateway.ts";
import { Page } from "./page.ts";

const PAGE = await Page.read("docs/guides/settings.md");

test("the program and the shell commands run as written", async () => {
  const { url } = await useGateway();
  expect(await PAGE.runProgram("ConfigClient", url)).toBe("theme dark\ntheme light\n");
  const { stdout } = await PAGE.runShell("/me/preferences", url);
  expect(stdout).toMatch(/^\{"preferences":\{"theme":"dark"\}\}HTTP\/1\.1 200 OK/);
  expect(stdout).toMatch(/^etag: ".+"/im);
});

test("the table lists the permissions of every scope", () => {
  const listed = PAGE.rows().map(([scope, , read, write]) => [scope, read, write]);
  const needed = Object.entries(CONFIG_SCOPE_NEEDS).map(([scope, permissions]) => [scope, ...permissions].map((name) => `\`${name}\``));
  expect(listed).toEqual(needed);
});
