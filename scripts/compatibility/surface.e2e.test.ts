import { readFile } from "node:fs/promises";
import { expect, test } from "vitest";
import { RELEASED, releasesWith } from "./releases.ts";
import { readSurface } from "./surface.ts";

test("no export, flag, variable or metric of a released version is gone", async () => {
  const surface = new Set(await readSurface());
  for (const version of await releasesWith("surface.json")) {
    const released = JSON.parse(await readFile(new URL(`${version}/surface.json`, RELEASED), "utf8")) as string[];
    expect(released.length).toBeGreaterThan(100);
    expect(released.filter((name) => !surface.has(name))).toEqual([]);
  }
});
