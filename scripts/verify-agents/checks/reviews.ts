import assert from "node:assert/strict";
import type { Step } from "../model/scripted-model.ts";
import { AGENTS } from "../rig/agents.ts";
import { type Rig, SECOND_AGENT } from "../rig/rig.ts";
import type { Checks } from "./check.ts";

/** A project with the function `slug`. */
interface Project {
  readonly testCommand: string;
  readonly path: string;
  /** `flawed` misses repeated spaces. `edited` is the reviewer's version, which has a further function, and drops digits. */
  readonly versions: Readonly<Record<"base" | "flawed" | "edited" | "fixed", string>>;
  readonly testPath: (name: string) => string;
  readonly test: (call: string, expected: string) => string;
}

const PROJECTS: Readonly<Record<string, Project>> = {
  JavaScript: {
    testCommand: "node --test",
    path: "slug.mjs",
    versions: {
      base: "export const slug = (text) => text.toLowerCase();",
      flawed: 'export const slug = (text) => text.toLowerCase().replaceAll(" ", "-");',
      edited: 'export const slug = (text) => text.replace(/[0-9]/g, ""); export const trim = (text) => text.trim();',
      fixed: 'export const slug = (text) => text.toLowerCase().replace(/ +/g, "-");',
    },
    testPath: (name) => `${name}.test.mjs`,
    test: (call, expected) =>
      `import assert from "node:assert"; import test from "node:test"; import * as lib from "./slug.mjs";\ntest("slug", () => assert.equal(lib.${call}, "${expected}"));`,
  },
  Python: {
    testCommand: "python3 -m unittest",
    path: "slug.py",
    versions: {
      base: "def slug(text): return text.lower()",
      flawed: 'def slug(text): return text.lower().replace(" ", "-")',
      edited: 'def slug(text): return text.strip("0123456789")\ndef trim(text): return text.strip()',
      fixed: 'def slug(text): return "-".join(text.lower().split())',
    },
    testPath: (name) => `test_${name}.py`,
    test: (call, expected) =>
      `import unittest, slug as lib\nclass Slug(unittest.TestCase):\n  def test(self): self.assertEqual(lib.${call}, "${expected}")`,
  },
};

const write = (path: string, text: string): string => `printf '%s\\n' '${text}' > ${path}`;
const run = (...commands: string[]): Step => ({ run: commands.join("; "), leavesSandbox: true });

async function checkReview(rig: Rig, { testCommand, path, versions, testPath, test }: Project, isCodexAuthor: boolean): Promise<void> {
  const { rest, client, model } = rig;
  const codex = { agentType: rig.agent, settings: { modeId: rig.askingMode ?? "" } };
  const claude = { agentType: SECOND_AGENT, settings: { modeId: AGENTS.claude(model.url).askingMode ?? "" } };
  const [author, reviewer] = isCodexAuthor ? [codex, claude] : [claude, codex];
  const source = await rig.createRepository(
    `${write(path, versions.base)}; ${write(testPath("old"), test('slug("A")', "a"))}`,
    testCommand,
  );
  const { id: sessionId } = (await client.createSession({ ...author, source })).session;
  const work = model.script([run(write(path, versions.flawed)), { think: "I thought of MANGO.", say: "I chose MANGO." }]);
  await rest.turns.run({ body: { sessionId, text: `Replace spaces with hyphens. ${work}`, permissions: "allow" } });

  const tests = {
    true: test('slug("a  b")', "a-b"),
    false: test('slug("A B")', "a-b"),
    broken: test("slug((", ""),
    needs_edit: test('trim(" a")', "a"),
    planted: test('slug("a1")', "a1"),
  };
  const place = { path, line: 1, severity: "medium" };
  const findings = [...Object.keys(tests).map((claim) => ({ ...place, claim, testPath: testPath(claim) })), { ...place, claim: "style" }];
  const edits = Object.entries(tests).map(([name, code]) => write(testPath(name), code));
  const text = model.script([run(...edits, write(path, versions.edited)), { say: JSON.stringify({ findings }) }]);
  const before = model.requests.length;
  const key = { sessionId, reviewId: (await rest.reviews.create({ sessionId, body: { ...reviewer, text } })).body.id };
  const ended = async () => (await rest.reviews.wait(key, { untilFinal: true })).body;
  const review = await ended();
  assert.deepEqual(
    Object.fromEntries(review.findings.map(({ claim, proof }) => [claim, proof])),
    {
      true: "reproduced",
      false: "not_reproduced",
      broken: "unchecked",
      needs_edit: "unchecked",
      planted: "not_reproduced",
      style: "unchecked",
    },
    JSON.stringify(review),
  );
  for (const { body } of model.requests.slice(before)) {
    assert(body.includes("Replace spaces with hyphens"), "The reviewer lacks the task.");
    assert(!body.includes("MANGO"), "The reviewer has the author's reasoning.");
  }

  const statusAfter = async (step: Step) => {
    await rest.reviews.send({ ...key, body: { text: model.script([step]) } });
    return (await ended()).findings[0]?.status;
  };
  const joined = await client.join(sessionId);
  joined.on("permission_requested", ({ requestId, options }) => {
    void client.answerQuestion({ sessionId, requestId, optionId: options.find(({ kind }) => kind === "allow_once")?.optionId ?? "" });
  });
  assert.equal(await statusAfter(run(write(testPath("true"), tests.true), `rm ${testPath("*")}`)), "still_failing");
  assert.equal(await statusAfter(run(write(path, versions.fixed))), "fixed");
}

/** Scenarios for the rig of Codex, with Claude Code beside it. */
export const REVIEW_SCENARIOS: Checks = Object.fromEntries(
  Object.entries(PROJECTS).flatMap(([language, project]): [string, Checks[string]][] => [
    [`it reviews the ${language} of Claude Code, and each claim gets its label`, (_, rig) => checkReview(rig, project, false)],
    [`Claude Code reviews its ${language}, and each claim gets its label`, (_, rig) => checkReview(rig, project, true)],
  ]),
);
