import { expect, test } from "vitest";
import { sh } from "../../deliveries/testing/test-review.ts";
import { createGates } from "../testing/gates.ts";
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

/** Returns two unrelated sessions, a session and its fork. Each adds a line to a file with `merge=union`, and the last two share `1`. */
async function startUnion(shared = "echo 1 >> log") {
  const gates = await createGates();
  const api = await startLanding({ ".gitattributes": "log merge=union\n", log: "0\n" }, { testCommand: gates.at("test") });
  const [first, second, parent] = [await api.work("echo 2 >> log"), await api.work("echo 3 >> log"), await api.work(shared)];
  const { id: fork } = await api.post(`/sessions/${parent}/fork`, {});
  await api.post("/turns", { sessionId: fork, text: "echo 4 >> log" });
  return { ...api, gates, first, second, parent, fork, lines: () => sh(api.folder, "git show main:log | xargs") };
}

test("a line that relatives share in a file with merge=union lands once", async () => {
  const { first, second, parent, fork, ...api } = await startUnion();
  for (const id of [first, second, parent, fork]) {
    await api.land(id, { maxRounds: 0 });
    const { state, steps } = await api.until(id);
    expect([state, steps.some(({ kind }) => kind === "fixed")]).toEqual(["landed", id === fork]);
  }
  expect(await api.lines()).toBe("0 2 3 1 4");
});

test("a landing is held if another conflict would let merge=union repeat a line, and lands after an update", async () => {
  const { first, second, parent, fork, ...api } = await startUnion();
  await api.post("/turns", { sessionId: first, text: "echo first > other" });
  await api.post("/turns", { sessionId: fork, text: "echo fork > other" });
  for (const id of [first, second, parent]) await api.land(id).then(() => api.until(id));
  await api.land(fork);
  expect(await api.until(fork)).toMatchObject({ state: "held", repairs: 0, message: expect.stringContaining("repeated lines in log.") });

  await api.post(`/sessions/${fork}/branch/updates`, {});
  await api.post("/turns", { sessionId: fork, text: "echo both > other; printf '%s\\n' 0 2 3 1 4 > log" });
  await api.post(`/sessions/${fork}/branch/updates`, { action: "continue" });
  await api.land(fork);
  expect(await api.until(fork)).toMatchObject({ state: "landed" });
  expect(await api.lines()).toBe("0 2 3 1 4");
});

test.for([
  { merge: "is clean", draft: "draft" },
  { merge: "conflicts", draft: "final" },
])("a landing is held if an ignored file is in the way, and a plain merge that $merge would repeat a line", async ({ draft }) => {
  const { first, second, parent, fork, ...api } = await startUnion("echo 1 >> log; echo draft > notes");
  await api.post("/turns", { sessionId: first, text: "echo tracked > built" });
  await api.post("/turns", { sessionId: fork, text: `echo ${draft} > notes; echo built >> .git/info/exclude; echo ignored > built` });
  for (const id of [first, second, parent]) await api.land(id).then(() => api.until(id));
  await api.land(fork);
  const message = expect.stringMatching(/in the way of merging the rest\..* repeated lines in log\.$/);
  expect(await api.until(fork)).toMatchObject({ state: "held", repairs: 0, message });
});

test.for([
  { relative: "is in the batch", order: ["first", "second", "parent", "fork"], lines: "0 1 2 3 4" },
  { relative: "has landed", order: ["parent", "second", "fork", "last"], lines: "0 1 2 3 4 5" },
] as const)("a batch leaves out a landing that would repeat a line of a relative that $relative", async ({ order, lines }) => {
  const { gates, ...api } = await startUnion();
  const ids = { ...api, last: await api.work("echo 5 >> log") };
  if (order[0] !== "first") await api.land(api.first).then(() => api.until(api.first));
  gates.close("test");
  for (const name of order) await api.land(ids[name], { maxRounds: 0 }).then(() => gates.reached("test"));
  gates.open("test");
  const landings = await Promise.all(order.map((name) => api.until(ids[name])));
  expect((await api.lines()).split(" ").sort().join(" ")).toBe(lines);
  const together = order.filter((_, at) => landings[at]?.steps.some(({ text }) => text.includes("for 2 landings together")));
  expect(together).toEqual(order.slice(1).filter((name) => name !== "fork"));
});
