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

/** Sends a request to a server that redirects the paths below /old. */
async function redirected(method: string, status: number, location: string) {
  const sent: string[] = [];
  const ask = conditionalFetch(async (input) => {
    const request = input as Request;
    sent.push(`${request.method} ${request.url} ${request.headers.get("authorization")} ${await request.text()}`);
    return new Response(null, request.url.includes("/old/") ? { status, headers: { location } } : { status: 204 });
  });
  const body = method === "GET" ? null : "{}";
  const response = await ask("https://api.example/old/merge", { method, body, headers: { authorization: "t" } });
  return [response.status, ...sent.slice(1)];
}

test.for([301, 302, 307, 308])("a change that gets the status %i is repeated with its method, token and body", async (status) => {
  for (const method of ["POST", "PUT", "PATCH", "DELETE"]) {
    expect(await redirected(method, status, "/new/merge")).toEqual([204, `${method} https://api.example/new/merge t {}`]);
  }
});

test.for([
  ["GET", 301, "https://other.example/new/merge"],
  ["PUT", 307, "https://other.example/new/merge"],
  ["PUT", 307, "http://api.example/new/merge"],
  ["PUT", 307, "https://api.example:8443/new/merge"],
  ["PUT", 303, "/new/merge"],
  ["PUT", 302, "/login"],
] as const)("%s does not follow %i to %s", async ([method, status, location]) => {
  expect(await redirected(method, status, location)).toEqual([status]);
});

test("a loop of redirects ends", async () => {
  expect(await redirected("GET", 301, "/old/merge")).toEqual([301, ...Array(3).fill("GET https://api.example/old/merge t ")]);
});
