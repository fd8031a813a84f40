import { expect, test } from "vitest";
import { editorLink } from "./editor-links.ts";

test.each([
  ["vscode", "/a b/#1?.ts", 7, "vscode://file/a%20b/%231%3F.ts:7"],
  ["cursor", "/shop", undefined, "cursor://file/shop?windowId=_blank"],
  ["zed", "/shop/é.ts", 1, "zed://file/shop/%C3%A9.ts:1"],
  ["idea", "/a&line=2", 3, "idea://open?file=/a%26line%3D2&line=3"],
  ["pycharm", "/shop", undefined, "pycharm://open?file=/shop"],
] as const)("the link of %s names the whole path and the line", (editor, path, line, link) => {
  expect(editorLink(editor, path, line)).toBe(link);
});
