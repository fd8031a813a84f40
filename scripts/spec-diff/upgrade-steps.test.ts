import { expect, test } from "vitest";
import { isMentioned, nameOf } from "./upgrade-steps.ts";

test.each([
  ["POST /api/v1/sessions/{sessionId}/pull-request", "pull-request"],
  ["DELETE /api/v1/sessions/{sessionId} 204", "sessions"],
  ["GET /api/v1/sessions ?limit maximum", "limit"],
  ["RunTurn/text maxLength", "text"],
  ["Session/labels/-", "labels"],
  ["agent.notice", "agent.notice"],
])("the name of %s is %s", (path, name) => {
  expect(nameOf({ path })).toBe(name);
});

const CHANGELOG = `# Changelog

## Unreleased

### Upgrade steps

- Use \`PUT /sessions/{id}/pull-request\` in \`good\` time, and \`agent.notice\` instead of \`Session.title\`.

## 1.0.0

- Send \`limit\`.
`;

test.each([
  ["pull-request", true],
  ["agent.notice", true],
  ["title", true],
  ["request", false],
  ["time", false],
  ["limit", false],
])("only a whole name in the code of the unreleased section counts: %s is %s", (name, expected) => {
  expect(isMentioned(name, CHANGELOG)).toBe(expected);
});
