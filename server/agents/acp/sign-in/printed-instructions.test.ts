import { expect, test } from "vitest";
import { PrintedInstructions } from "./printed-instructions.ts";

function progressOf(printed: string) {
  const instructions = new PrintedInstructions();
  const lines = printed.split("\n");
  const open = lines.pop() ?? "";
  for (const line of lines) instructions.line(line);
  instructions.openLine(open);
  return instructions.progress;
}

test.each([
  ["npm notice Changelog: https://tool.example/releases\n", null],
  [
    "Opening browser to sign in…\nIf the browser didn't open, visit: https://a.example/in?s=1\nPaste code here if prompted > ",
    { url: "https://a.example/in?s=1", message: "", needsCode: true },
  ],
  [
    "Go to https://a.example/device.\nEnter this code:\n\x1b[1mABCD-1234\x1b[0m\n",
    { url: "https://a.example/device", message: expect.stringContaining("Enter this code:\nABCD-1234"), needsCode: false },
  ],
  [
    "https://a.example/in?s=1\nRequest to https://b.example/token failed\nhttps://a.example/in?s=2\nEnter the authorization code: ",
    { url: "https://a.example/in?s=2", message: "Request to https://b.example/token failed", needsCode: true },
  ],
])("the output %j is read", (printed, progress) => {
  expect(progressOf(printed)).toEqual(progress);
});
