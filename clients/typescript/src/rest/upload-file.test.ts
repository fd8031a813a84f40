import { expect, test } from "vitest";
import { ConnectionLostError } from "../shared/errors.ts";
import { uploadFile } from "./upload-file.ts";

test("while the gateway is unreachable, no part counts as sent, and the upload continues where the gateway is", async () => {
  const content = new Blob([new Uint8Array(2 * 1024 * 1024)]);
  let [stored, failures] = [0, 4];
  const reach = () => {
    if (failures-- > 0) throw new ConnectionLostError("The gateway is unreachable.");
    return { body: { offset: stored } };
  };
  const uploads = {
    create: async () => ({ body: { id: "upload", size: content.size, offset: 0 } }),
    read: async () => reach(),
    async append({ uploadOffset, body }: { uploadOffset: number; body: Blob }) {
      expect(uploadOffset).toBe(reach().body.offset);
      stored += body.size;
    },
  };
  const rest = { uploads, files: { read: async () => ({ body: { size: stored } }) } };
  const onProgress = (sent: number) => expect(sent).toBe(stored);
  expect(await uploadFile(rest as never, { minDelayMs: 1, maxDelayMs: 1 }, content, { onProgress })).toEqual({ size: content.size });
});
