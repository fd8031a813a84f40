import { expect, test } from "vitest";
import { conditionalFetch } from "./conditional-fetch.ts";

const URL_1 = "https://api.example/1";

/** A server whose answers have a certain length, and never change. */
function server(length: number) {
  const sent: string[] = [];
  const ask = conditionalFetch(async (input) => {
    const { url, headers } = input as Request;
    const isKnown = headers.has("if-none-match");
    sent.push(`${url.slice(-1)}${isKnown ? " known" : ""}`);
    const remaining = { "x-ratelimit-remaining": String(100 - sent.length) };
    if (isKnown) return new Response(null, { status: 304, headers: remaining });
    return new Response("x".repeat(length), { headers: { ...remaining, etag: '"1"', link: "<next>" } });
  });
  return { sent, ask };
}

test("a response that has not changed is answered again, with the present rate limit", async () => {
  const { sent, ask } = server(3);
  await ask(URL_1);
  const again = await ask(URL_1);
  expect([again.status, await again.text(), again.headers.get("link")]).toEqual([200, "xxx", "<next>"]);
  expect(again.headers.get("x-ratelimit-remaining")).toBe("98");
  expect(sent).toEqual(["1", "1 known"]);
});

test("large responses do not fill the memory: the oldest are forgotten", async () => {
  const { sent, ask } = server(1.5 * 1024 * 1024);
  for (const name of ["1", "2", "3", "3", "2", "1"]) await ask(`https://api.example/${name}`);
  expect(sent).toEqual(["1", "2", "3", "3 known", "2 known", "1"]);
});
