import { expect, test } from "vitest";
import { containsWords } from "./contains-words.ts";

test("a search finds texts that contain all of its words", () => {
  const names = ["Respect Retry-After", "Retry the export", "Invoice"];
  const found = (search: string) => names.filter((name) => containsWords(name, search));
  expect(found("retry")).toEqual(["Respect Retry-After", "Retry the export"]);
  expect(found("EXPORT  retry ")).toEqual(["Retry the export"]);
  expect(found("")).toEqual(names);
});
