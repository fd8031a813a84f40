import { stripTypeScriptTypes } from "node:module";
import { expect, test } from "vitest";
import { checkPermission } from "../../server/core/request/authorize.ts";
import type { Membership } from "../../server/core/request/membership.ts";
import * as recorder from "./denial-recorder.ts";
import { DenialSites, untestedDenials } from "./denials.ts";

const GUARDS = `export function requireAdmin(user: string): void {
  if (user === "") throw failure("INVALID_MESSAGE");
  if (user !== "admin") throw failure("FORBIDDEN");
}
export function checkName(name: string): boolean {
  return name === "FORBIDDEN";
}`;
const HANDLER = `class Handler {
  /** Calls requireAdmin(user). */
  async remove(user: string) {
    await this.#checkOwner(await user);
    return checkName(user);
  }
  async #checkOwner(user: string) {
    if (user !== "owner") requireAdmin(user);
  }
}`;
const sources = new Map(Object.entries({ "handler.ts": HANDLER, "guards.ts": GUARDS }));
const sites = new DenialSites(sources);

test("finds denials, and the calls of guards and of their wrappers", () => {
  expect([...sites.list().keys()]).toEqual(["handler.ts:4", "handler.ts:8", "guards.ts:3"]);
});

test.each([
  ["owner", false, []],
  ["admin", false, []],
  ["", "INVALID_MESSAGE", []],
  ["guest", "FORBIDDEN", ["guards.ts:3", "handler.ts:4", "handler.ts:8"]],
])("records only the sites that deny access: %j", async (user, outcome, recorded) => {
  const code = [...sources].map(([path, source]) => stripTypeScriptTypes(sites.instrument(path, source))).join("\n");
  const create = new Function("$denials", "failure", `${code.replaceAll("export ", "")}; return new Handler();`);
  const handler = create(recorder, (code: string) => ({ code })) as { remove(user: string): Promise<boolean> };
  expect(await handler.remove(user).catch((error: { code: string }) => error.code)).toBe(outcome);
  expect(recorder.takeDenials()).toEqual(recorded);
});

test("lists a site of the gateway until it has rejected", () => {
  const site = expect.stringMatching(/^server\/core\/request\/authorize\.ts:\d+ {2}else if .*No permission allows/);
  expect(untestedDenials([])).toContainEqual(site);
  expect(() => checkPermission({ permission: null, isPublic: false, sessionScoped: false }, {}, {} as Membership)).toThrow("No permission");
  expect(untestedDenials(recorder.takeDenials())).not.toContainEqual(site);
});
