import { expect, test } from "vitest";
import { downloadPrompt } from "./prompts.ts";

test("downloads wait for the end of the conflicts, during which git lfs pull fails", () => {
  expect(downloadPrompt(["git lfs pull"], false)).toMatch(/\. Run `git lfs pull`\.$/);
  expect(downloadPrompt(["git lfs pull"], true)).toMatch(/\. Once you have finished the steps above, run `git lfs pull`\.$/);
});
