import { expect, test } from "vitest";
import type { GatewayLink } from "../gateway-link.ts";
import type { Accounts } from "../store/account-store.ts";
import { BackchannelLogout } from "./backchannel-logout.ts";
import { SsoRegistry } from "./sso-registry.ts";

test("logouts read the providers only after a read has failed, and concurrent sign-ins share a read", async () => {
  let reads = 0;
  const ask = async () => {
    if (++reads === 1) throw new Error("busy");
    return { providers: [], unreadable: [], offered: [] };
  };
  const accounts = { query: async () => [] } as unknown as Accounts;
  const registry = new SsoRegistry(accounts, { ask } as unknown as GatewayLink, []);
  const logout = new BackchannelLogout(accounts, registry, () => Promise.reject(new Error("no provider")));
  await expect(registry.refresh()).rejects.toThrow("busy");
  for (const id of ["main.a", "main.b", "main.c"]) {
    expect(await logout.handle(new Request(`http://localhost/auth/sso/logout/${id}`, { method: "POST" }))).toMatchObject({ status: 400 });
  }
  expect(reads).toBe(2);
  await Promise.all(Array.from({ length: 50 }, () => registry.refresh()));
  expect(reads).toBe(4);
});
