import { expect, test } from "vitest";
import { MarkdownPool } from "./markdown-pool.ts";

test("Markdown that takes too long has no result, and the next text is converted", async () => {
  const pool = new MarkdownPool<string>(new URL("./code.worker.ts", import.meta.url), 200);
  expect(await pool.convert("acme", "_a*".repeat(30_000))).toBeNull();
  expect(await pool.convert("acme", "Run `make`.")).toBe("`make`");
});
