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
])("%s", (template, expected) => {
  expect(renderTemplate(template, DATA)).toBe(expected);
});

test("a prompt is cut at its maximum length, without splitting a character", () => {
  const rendered = renderTemplate("{{body}}".repeat(10_000), { body: "😀".repeat(70_000) });
  expect([...rendered].length).toBe(100_000);
  expect(rendered.endsWith("😀")).toBe(true);
  expect(renderTemplate("{{body}}", { body: "😀".repeat(100_000) })).toHaveLength(200_000);
  expect(renderTemplate("{{body}}", { body: "a".repeat(100_000) })).toHaveLength(100_000);
});
