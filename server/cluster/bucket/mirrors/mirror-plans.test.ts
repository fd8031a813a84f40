import { expect, test } from "vitest";
import { packsToCombine } from "./mirror-packs.ts";
import { mergeRefs } from "./mirror-refs.ts";

test("each side gets the changes of the other, except to refs that it has changed itself", () => {
  const old = { here: "1", there: "1", both: "1", deleted: "1" };
  const now = { local: { ...old, here: "2", both: "2", added: "2" }, stored: { here: "1", there: "3", both: "3" } };
  const [merged, common] = [mergeRefs({ local: old, stored: old }, now), { here: "2", there: "3", added: "2" }];
  expect(merged).toEqual({ local: { ...common, both: "2" }, stored: { ...common, both: "3" } });
  expect(mergeRefs(merged, merged)).toEqual(merged);
});

test("10,000 fetches leave few packs, and upload each byte few times", () => {
  let [packs, uploaded, most] = [[{ bytes: 100_000 }], 0, 0];
  for (let fetch = 0; fetch < 10_000; fetch++) {
    const combined = packsToCombine(packs);
    const bytes = combined.reduce((sum, pack) => sum + pack.bytes, 1);
    packs = [...packs.slice(0, packs.length - combined.length), { bytes }];
    [uploaded, most] = [uploaded + bytes, Math.max(most, packs.length)];
  }
  expect(most).toBe(12);
  expect(uploaded / 10_000).toBeLessThan(10);
});
