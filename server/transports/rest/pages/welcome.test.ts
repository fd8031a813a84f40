import { createHash } from "node:crypto";
import { expect, test } from "vitest";
import { useGateway } from "../../../test/fixtures/shared-gateway.ts";

test("the gateway's own address says what it is and where to go, and its page may load nothing but its icon", async () => {
  const gateway = await useGateway({ withTokens: true });
  const response = await gateway.request("GET", "/");
  const page = await response.text();
  expect(response.headers.get("content-type")).toBe("text/html; charset=utf-8");
  const [, style = ""] = /<style>(.*?)<\/style>/s.exec(page) ?? [];
  const hash = createHash("sha256").update(style).digest("base64");
  expect(response.headers.get("content-security-policy")).toBe(
    `default-src 'none'; style-src 'sha256-${hash}'; base-uri 'none'; frame-ancestors 'none'; img-src 'self'; form-action 'none'`,
  );
  expect(page).not.toMatch(/<script| style=| on\w+=/);
  expect(page).toContain(`diminuendo chat --url ${gateway.url}`);
  const links = [...page.matchAll(/href="([^"]+)"/g)].map(([, link = ""]) => new URL(link, response.url).pathname);
  expect(links).toEqual(["/favicon.ico", "/docs/manual", "/docs", "/api/v1/openapi.json", "/ready"]);
  for (const link of links) expect([link, (await gateway.request("GET", link)).status]).toEqual([link, 200]);
});

test("the icon is one", async () => {
  const gateway = await useGateway();
  const response = await gateway.request("GET", "/favicon.ico");
  expect(response.headers.get("content-type")).toBe("image/x-icon");
  expect(Buffer.from(await response.arrayBuffer()).subarray(0, 4)).toEqual(Buffer.from([0, 0, 1, 0]));
});
