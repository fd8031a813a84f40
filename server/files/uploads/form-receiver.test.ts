import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { HttpListener } from "../../transports/http/http-listener.ts";
import { receiveForm } from "./form-receiver.ts";

const TYPE = "multipart/form-data; boundary=b";
const part = (name: string, content = "") => `--b\r\nContent-Disposition: form-data; name="f"; filename="${name}"\r\n\r\n${content}`;

/** Sends a text, and then nothing if it has no end. */
async function* sending(text: string): AsyncGenerator<Uint8Array> {
  yield Buffer.from(text);
  if (!text.endsWith("--b--")) await new Promise(() => undefined);
}

test("an upload that pauses for too long is given up, and leaves nothing", async () => {
  const incoming = join(await temporaryFolder(), "incoming");
  await expect(receiveForm({ incoming }, sending(part("a", "some")), TYPE, undefined, 50)).rejects.toMatchObject({
    code: "INVALID_MESSAGE",
  });
  expect(await readdir(incoming)).toEqual([]);
});

test("a field in which no file was chosen has none, but an empty file and one without a name count", async () => {
  const incoming = join(await temporaryFolder(), "incoming");
  const names = async (...parts: string[]) => {
    const { files, discard } = await receiveForm({ incoming }, sending(`${parts.join("\r\n")}\r\n--b--`), TYPE);
    await discard();
    return files.map(({ name, size }) => [name, size]);
  };
  expect(await names(part(""), part("empty"), part("", "x"))).toEqual([
    ["empty", 0],
    ["file", 1],
  ]);
  await expect(names(part(""))).rejects.toMatchObject({ code: "INVALID_MESSAGE" });
});

test.each([
  ["without Content-Disposition", "Content-Type: text/plain"],
  ["that is a field", 'Content-Disposition: form-data; name="draft"'],
])("a part %s is rejected, and is not skipped", async (_kind, header) => {
  const incoming = join(await temporaryFolder(), "incoming");
  const form = `${part("a", "x")}\r\n--b\r\n${header}\r\n\r\ntrue\r\n--b--`;
  await expect(receiveForm({ incoming }, sending(form), TYPE)).rejects.toMatchObject({ code: "INVALID_MESSAGE" });
  expect(await readdir(incoming)).toEqual([]);
});

test("a name that is not UTF-8 is rejected", async () => {
  async function* form(): AsyncGenerator<Uint8Array> {
    yield Buffer.from(`${part("Grüße.txt", "x")}\r\n--b--`, "latin1");
  }
  const details = [{ path: "/body", message: expect.stringContaining("UTF-8") }];
  await expect(receiveForm({ incoming: await temporaryFolder() }, form(), TYPE)).rejects.toMatchObject({ data: { details } });
});

test("a file and a form may have their maximum sizes; one byte more is rejected and leaves nothing", async () => {
  const incoming = join(await temporaryFolder(), "incoming");
  const receive = (...contents: string[]) => {
    const form = `${contents.map((content) => part("a", content)).join("\r\n")}\r\n--b--`;
    return receiveForm({ incoming }, sending(form), TYPE, { files: 2, fileBytes: 4, totalBytes: 6 });
  };
  await expect(receive("12345")).rejects.toMatchObject({ code: "FILE_TOO_LARGE" });
  await expect(receive("1234", "123")).rejects.toMatchObject({ code: "FILE_TOO_LARGE" });
  expect(await readdir(incoming)).toEqual([]);
  expect((await receive("1234", "12")).files).toMatchObject([{ size: 4 }, { size: 2 }]);
});

test("a form of 100 MiB has the time that it takes at 256 kbit/s", async () => {
  const { server } = await HttpListener.open({ host: "127.0.0.1", port: 0 });
  server.close();
  expect(server.requestTimeout).toBeGreaterThan(((100 * 1024 * 1024) / (256_000 / 8)) * 1000);
});
