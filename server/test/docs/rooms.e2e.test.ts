import { expect, test } from "vitest";
import { parseRoomsFile } from "../../features/rooms/rooms-file.ts";
import { useGateway } from "../fixtures/shared-gateway.ts";
import { Page } from "./page.ts";

const PAGE = await Page.read("docs/guides/rooms.md");

test("the first room is created and joined as written", async () => {
  const { url } = await useGateway();
  expect((await PAGE.runShell("/api/v1/rooms", url)).stdout).toContain('"seq":1');
  expect(await PAGE.runProgram("dialogue:join", url)).toMatch(/^earlier: Hello\n[\w-]+: Hi\n$/);
  expect(await PAGE.runProgram("async function chatToken", url)).toBe("visitor:17\nvisitor:18\n");
});

test("the file of predefined rooms is valid", () => {
  expect(Object.keys(parseRoomsFile(PAGE.block("json", '"tenants"'), "rooms.json"))).toEqual(["chat", "alerts"]);
});
