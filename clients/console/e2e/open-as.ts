import type { Person } from "../../../server/test/fixtures/identity-gateway.ts";
import { useBrowser } from "../../testing/browser.ts";
import { type ConsolePage, openConsole } from "./console-page.ts";

/** Opens a page in a browser in which a person has signed in. */
export async function openAs({ url, cookies }: Person, path: string): Promise<ConsolePage> {
  const attributes = { domain: new URL(url).hostname, path: "/auth", expires: -1, httpOnly: true, secure: false, sameSite: "Lax" } as const;
  const storageState = {
    cookies: [...cookies].map(([name, value]) => ({ name, value, ...attributes })),
    origins: [{ origin: url, localStorage: [{ name: "tenant", value: "main" }] }],
  };
  return openConsole(await useBrowser(), url + path, { storageState });
}
