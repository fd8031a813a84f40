import { expect, test } from "vitest";
import { createdBranches } from "./ref-updates.ts";

const [NONE, OLD, NEW] = ["0", "a", "b"].map((digit) => digit.repeat(40));
const line = (text: string) => `${(Buffer.byteLength(text) + 4).toString(16).padStart(4, "0")}${text}`;

test("the branches that a push creates are known once its commands are complete", () => {
  const commands = [`shallow ${OLD}\n`, `${NONE} ${NEW} refs/heads/größe\0 report-status`, `${OLD} ${NEW} refs/heads/main`];
  const bytes = Buffer.from(`${[...commands, `${NONE} ${NEW} refs/tags/v1`, `${NONE} ${NEW} refs/heads/a/b\n`].map(line).join("")}0000`);
  for (let length = 0; length < bytes.length; length++) expect(createdBranches(bytes.subarray(0, length))).toBeNull();
  expect(createdBranches(Buffer.concat([bytes, Buffer.from("PACK")]))).toEqual(["größe", "a/b"]);
  expect(createdBranches(Buffer.from("no commands"))).toEqual([]);
});
