import { expect, test } from "vitest";
import { withoutLoopbackLinks } from "./loopback-links.ts";

test.each([
  ["See [the session](http://127.0.0.1:8080/s/1).", "See the session."],
  ["Open http://localhost:3000/cart.", "Open `localhost:3000/cart`."],
  ["<https://[::1]/a> and http://app.localhost", "`[::1]/a` and `app.localhost`"],
  ["[http://0.0.0.0](http://0.0.0.0)", "`0.0.0.0`"],
  ["[1]: http://127.1/a", "`127.1/a`"],
])("%s has no link", (given, expected) => {
  expect(withoutLoopbackLinks(given)).toBe(expected);
});

test("code and other links stay", () => {
  const text = "`curl http://localhost`\n```\nhttp://127.0.0.1\n```\n[a](https://localhost.example) https://example.com";
  expect(withoutLoopbackLinks(text)).toBe(text);
});
