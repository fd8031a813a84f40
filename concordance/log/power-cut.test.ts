import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { useSample } from "../../scripts/test/sample.ts";
import { Random } from "../simulation/random.ts";
import { temporaryFolder } from "../testing/temporary-folder.ts";
import { RecordedDisk } from "./testing/recorded-disk.ts";
import { plain, ScriptedLog } from "./testing/scripted-log.ts";

const sample = useSample();
const CUTS = sample.size(60, 1000);
/** Small files, so that the log often continues in another one. */
const SEGMENT_BYTES = 100_000;
/** Maximum number of writes in progress. */
const UNDER_WAY = 6;

test("all reported writes survive a power cut at any moment, whatever is left of the others", async () => {
  const folder = await temporaryFolder();
  const disk = new RecordedDisk(folder);
  const { openLog } = await import("./log-file.ts");
  const random = new Random(sample.seed);
  const seed = random.below(1_000_000);
  const failures: Error[] = [];
  let reported = 0;
  let wake = () => {};
  const options = {
    segmentBytes: SEGMENT_BYTES,
    onFailure: (error: Error) => failures.push(error),
    onPersisted: (id: number) => {
      reported = id;
      wake();
    },
  };
  const created = await openLog(folder, options);
  await created.log.create({ cluster: "c", node: "n" });
  await created.log.close();
  disk.begin();
  const { log, stored } = await openLog(folder, options);
  const script = new ScriptedLog(seed, stored);
  /** The expected contents after each write, from the last reported one on. */
  let contents = [{ id: 0, text: describe(script) }];
  for (let cuts = 0; cuts < CUTS;) {
    const write = script.next();
    contents.push({ id: script.lastId, text: describe(script) });
    if (write.kind === "persist") log.persist(write);
    else log.compact(write.index, write.term);
    // At any moment of a write.
    for (let turns = random.below(4); turns > 0; turns -= 1) await new Promise(setImmediate);
    if (random.chance(0.3)) {
      cuts += 1;
      const possible = contents.filter(({ id }) => id >= reported).map(({ text }) => text);
      expect(possible, `seed ${seed}, write ${reported}`).toContain(await afterCut(disk.cut(random)));
    }
    while (script.lastId - reported >= UNDER_WAY) {
      await new Promise<void>((resolve) => {
        wake = resolve;
      });
    }
    contents = contents.filter(({ id }) => id >= reported);
  }
  await log.close();
  expect(failures).toEqual([]);

  /** Opens the log that is left, like the next process, and describes it. */
  async function afterCut(files: ReadonlyMap<string, Buffer>): Promise<string> {
    const image = mkdtempSync(join(tmpdir(), "power-cut-"));
    for (const [name, bytes] of files) writeFileSync(join(image, name), bytes);
    const next = await openLog(image, { ...options, onPersisted: () => undefined });
    await next.log.close();
    rmSync(image, { recursive: true });
    return JSON.stringify(plain(next.stored));
  }
});

function describe({ contents }: ScriptedLog): string {
  return JSON.stringify(plain(contents));
}
