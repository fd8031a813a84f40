import { expect, test } from "vitest";
import { sh } from "../../deliveries/testing/test-review.ts";
import { SHOP, startLanding } from "../testing/test-landings.ts";

test("a session does not conflict with its own work that a relative has landed, unless it was rewound", async () => {
  const { folder, ...api } = await startLanding({ ...SHOP, "notes.txt": "a\nb\nc\nd\ne\n" });
  const parent = await api.work("sed -i s/a/draft/ notes.txt");
  const edit = (sessionId: string, script: string) => api.post("/turns", { sessionId, text: `sed -i '${script}' notes.txt` });
  const fork = async () => (await api.post(`/sessions/${parent}/fork`, {})).id;
  const land = (id: string) => api.land(id, { maxRounds: 0 }).then(() => api.until(id));
  const [first, unchanged, sibling, rival, rewound] = [await fork(), await fork(), await fork(), await fork(), await fork()];

  await edit(first, "s/draft/final/");
  expect(await land(first)).toMatchObject({ state: "landed" });
  expect(await land(unchanged)).toMatchObject({ state: "landed", message: expect.stringContaining("Nothing was left to merge") });

  await edit(parent, "s/^c/parent/");
  const landing = await land(parent);
  expect(landing).toMatchObject({
    state: "landed",
    repairs: 0,
    steps: expect.arrayContaining([expect.objectContaining({ kind: "fixed" })]),
  });
  await edit(sibling, "s/^e/sibling/");
  expect(await land(sibling)).toMatchObject({ state: "landed" });
  expect(await sh(folder, "git status --short; cat notes.txt")).toBe("final\nb\nparent\nd\nsibling");

  await edit(rival, "s/draft/other/");
  const [{ turnId } = { turnId: "" }] = await api.events(rewound, "turn_started");
  await api.post(`/sessions/${rewound}/rewind`, { turnId });
  await edit(rewound, "s/a/draft/");
  for (const id of [rival, rewound])
    expect(await land(id)).toMatchObject({ state: "held", message: expect.stringContaining("conflicted") });
});
