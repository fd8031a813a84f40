import { expect } from "vitest";
import { testWith } from "../../scripts/test/needs.ts";
import { GO, outputOf } from "../testing/toolchains.ts";

testWith("Go", "STATICCHECK")("go vet and staticcheck find nothing", async () => {
  expect(await outputOf(GO, ["go", "vet", "./..."])).toBe("");
  expect(await outputOf(GO, [process.env["STATICCHECK"] ?? "staticcheck", "./..."])).toBe("");
});
