import { expect, test } from "vitest";
import { readConfig } from "../../core/config/environment.ts";
import { useGateway } from "../fixtures/shared-gateway.ts";
import { Page } from "./page.ts";

const PAGE = await Page.read("docs/guides/files.md");

test("the program and the shell commands run as written", async () => {
  const gateway = await useGateway();
  const { url } = gateway;
  expect(await PAGE.runProgram("uploadFile", url)).toMatch(/^0 bytes\n.*3145728 bytes\nattachment; filename="recording.wav"/s);
  expect((await PAGE.runShell("Upload-Length", url)).stdout).toBe("hello world");
  await PAGE.runShell("files.quotaBytes", url);
  expect(await (await gateway.request("GET", "/api/v1/files/usage")).json()).toMatchObject({ quotaBytes: 50 * 2 ** 30, files: 2 });
});

test("the URLs of buckets are valid", () => {
  const urls = [...PAGE.text.matchAll(/`(s3:\/\/\S+)`/g)].map(([, url = ""]) => url);
  expect(urls.map((OBJECTS_URL) => readConfig({ OBJECTS_URL }).bucket?.prefix)).toEqual(["prefix/", "prefix/", "prefix/"]);
});
