import * as fc from "fast-check";
import { expect, test } from "vitest";
import { renderTemplate } from "./template.ts";

const DATA = {
  time: "2026-03-12T09:20:00.000Z",
  event: { type: "turn.failed", data: { turnId: "t1", count: 0, ok: false, none: null } },
  body: { issue: { title: "Login {{time}} fails", labels: ["bug", { name: "ui" }] }, "x-y": "z" },
};

test.each([
  ["{{event.type}} at {{ time }}", "turn.failed at 2026-03-12T09:20:00.000Z"],
  ["{{event.data.count}} {{event.data.ok}} [{{event.data.none}}] [{{event.data.missing.deep}}]", "0 false [] []"],
  ["{{body.issue.labels}} {{body.issue.labels.1.name}} {{body.x-y}}", '["bug",{"name":"ui"}] ui z'],
  ["data is never a template: {{body.issue.title}}", "data is never a template: Login {{time}} fails"],
  ["[{{event.constructor}}] [{{event.__proto__}}] [{{body.issue.title.length}}] [{{event.toString.name}}]", "[] [] [] []"],
  [
    "other templates: {{ github.ref }} {{}} {{ a b }} {{toString}} { {time} }",
    "other templates: {{ github.ref }} {{}} {{ a b }} {{toString}} { {time} }",
  ],
  ["$& $1 {{event.type}} $'", "$& $1 turn.failed $'"],
])("%s", async (template, expected) => {
  expect(await renderTemplate(template, DATA)).toBe(expected);
});

test("the longest data is shortened in its middle and marked, and everything else stays whole", async () => {
  const log = `first line\n${"compiling\n".repeat(20_000)}error: last line`;
  const rendered = await renderTemplate("Log:\n{{body.log}}\n{{body.title}}\nNever push to main.", {
    body: { log, title: "Nightly build" },
  });
  const [, head = "", omitted, tail = ""] =
    /^Log:\n(.*)\n\[… (\d+) characters omitted …\]\n(.*)\nNightly build\nNever push to main\.$/s.exec(rendered) ?? [];
  expect([log.startsWith(head), log.endsWith(tail), head.length + Number(omitted) + tail.length]).toEqual([true, true, log.length]);
  expect(rendered.length).toBeGreaterThan(99_990);
  expect(rendered.length).toBeLessThanOrEqual(100_000);
});

test("data that fits is whole, counted in code points", async () => {
  expect(await renderTemplate("{{body}}", { body: "😀".repeat(100_000) })).toBe("😀".repeat(100_000));
});

test("each of many placeholders leaves a mark", async () => {
  expect(await renderTemplate("{{body}}".repeat(10_000), { body: "😀".repeat(70_000) })).toBe("[…]".repeat(10_000));
});

test("whatever the data, the result fits, is well-formed and has all instructions", async () => {
  const text = fc.string({ unit: fc.constantFrom("a", "😀", "\n"), maxLength: 300, size: "max" });
  const fields = fc.array(fc.constantFrom(0, 1, 2), { maxLength: 8 });
  await fc.assert(
    fc.property(fc.tuple(text, text, text), fields, fc.nat(500), async (body, used, spare) => {
      const template = `${used.map((field) => `R{{body.${field}}}`).join("")}R`;
      const rendered = await renderTemplate(template, { body }, template.length + spare);
      expect([...rendered].length).toBeLessThanOrEqual(template.length + spare);
      expect(rendered.isWellFormed()).toBe(true);
      const inserted = rendered.split("R").slice(1, -1);
      expect(inserted.map((one, place) => one === body[used[place] ?? 0] || one.includes("[…"))).toEqual(used.map(() => true));
    }),
    { seed: 35 },
  );
});
