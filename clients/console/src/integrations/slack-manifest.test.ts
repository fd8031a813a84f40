import { readFile } from "node:fs/promises";
import { expect, test } from "vitest";
import { SLACK_MANIFEST } from "./slack-manifest.ts";

test("the console and the manual have the same manifest, which is JSON", async () => {
  const manual = await readFile(new URL("../../../../docs/guides/integrations.md", import.meta.url), "utf8");
  const [, listed] = /```json\n([\s\S]*?)\n *```/.exec(manual) ?? [];
  expect(JSON.parse(listed ?? "")).toEqual(JSON.parse(SLACK_MANIFEST));
});
