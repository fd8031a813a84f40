import { expect, test } from "vitest";
import { submoduleUrl } from "./submodule-servers.ts";

test.each([
  ["https://git.invalid/acme/shop.git", "../lib.git", "https://git.invalid/acme/lib.git"],
  ["https://git.invalid/acme/shop/", "./../../other/lib", "https://git.invalid/other/lib"],
  ["git@git.invalid:acme/shop.git", "../../other/lib.git", "git@git.invalid:other/lib.git"],
  ["/srv/shop.git", "./lib", "/srv/shop.git/lib"],
  ["/srv/shop.git", "git@git.invalid:lib", "git@git.invalid:lib"],
])("a submodule of %s with the URL %s comes from %s", (outer, url, expected) => {
  expect(submoduleUrl(outer, url)).toBe(expected);
});
