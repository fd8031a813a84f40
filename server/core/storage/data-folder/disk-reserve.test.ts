import { readdir } from "node:fs/promises";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { keepReserve, RESERVE_BYTES, releaseReserve } from "./disk-reserve.ts";

test("only a critical disk gets a reserve, and never from its last bytes", async () => {
  const layout = { incoming: await temporaryFolder() };
  const after = (free: number) => keepReserve(layout, 100 * RESERVE_BYTES, free * RESERVE_BYTES).then(() => readdir(layout.incoming));
  expect([await after(5), await after(1.9), await after(2), await after(0)]).toEqual([[], [], ["reserve"], ["reserve"]]);
  await releaseReserve(layout);
  expect(await after(1)).toEqual([]);
});
