import { parseCookies } from "better-auth/cookies";
import { expect, test } from "vitest";
import { keepingCookiePerPort } from "./cookies.ts";

test("gateways on the ports of one host keep their own sign-ins, and accept a cookie that has no copy", async () => {
  const jar = new Map([["session", "old%2B%3D"]]);
  /** Returns the cookie that a gateway receives. @param value the one that it sets */
  const visit = async (port: number, value?: string) => {
    const url = `https://agents.example.com:${port}`;
    const handle = keepingCookiePerPort("session", url, async ({ headers }) => {
      const setting = value === undefined ? {} : { "set-cookie": `session=${value}; Path=/auth; HttpOnly` };
      return new Response(parseCookies(headers.get("cookie") ?? "").get("session"), { headers: setting });
    });
    const response = await handle(new Request(url, { headers: { cookie: [...jar].map((pair) => pair.join("=")).join("; ") } }));
    for (const line of response.headers.getSetCookie()) {
      const [, name = "", set = ""] = /^(\w+)=(.*); Path=\/auth; HttpOnly$/.exec(line) ?? [];
      jar.set(name, set);
    }
    return response.text();
  };
  expect(await visit(443, "ada%2B%3D")).toBe("old+=");
  await visit(8443, "bob");
  expect([await visit(443), await visit(8443), jar.get("session")]).toEqual(["ada+=", "bob", "bob"]);
  await visit(8443, "");
  expect([await visit(443), await visit(8443)]).toEqual(["ada+=", ""]);
});
