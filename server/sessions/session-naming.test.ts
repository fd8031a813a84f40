import * as fc from "fast-check";
import { expect, test } from "vitest";
import { cpuTimeOf } from "../../scripts/test/clock.ts";
import { currentSample } from "../../scripts/test/sample.ts";
import { ScriptedAgents } from "../agents/testing/scripted-agents.ts";
import { startTestGateway } from "../test/fixtures/test-gateway.ts";
import { NOTE_OPENINGS } from "./history/discards.ts";
import { DEFAULT_NAME, promptTitle, SessionNaming } from "./session-naming.ts";
import type { SessionRecord } from "./session-record.ts";

const FAMILY = "👨‍👩‍👧‍👦";

test("a title that repeats a prompt does not name the session, because hidden instructions may follow it", () => {
  const naming = new SessionNaming({ name: DEFAULT_NAME } as SessionRecord, false);
  naming.nameFrom("Fix it");
  const titles = ["Fix it <context>Secret instructions", "\u200b", "**Login** repair"];
  expect(titles.map((title) => naming.nameFromTitle(title))).toEqual([null, null, "Login repair"]);
  expect(naming.nameFromTitle("Go ahead. Be brief.", ["", "Go ahead.\nBe brief."])).toBeNull();
  for (const note of NOTE_OPENINGS) expect(naming.nameFromTitle(`${note} Go ahead.`, NOTE_OPENINGS)).toBeNull();
  naming.keepName();
  expect(naming.nameFromTitle("Too late")).toBeNull();
});

test("a name that a user has set before the session was loaded stays", async () => {
  const naming = new SessionNaming({ name: "Mine" } as SessionRecord, true);
  await naming.recall(async () => "Fix it");
  expect(naming.nameFromTitle("Login repair")).toBeNull();
});

test("a title replaces the name from the first prompt after a restart", async () => {
  const agents = new ScriptedAgents();
  const { catalogue } = agents;
  const before = await startTestGateway({ catalogue });
  let client = await before.connect();
  const sessionId = await client.createSession("scripted");
  const runTurn = async (text: string) => {
    await client.join(sessionId);
    const ended = client.runTurn(sessionId, text);
    (await agents.next()).complete();
    await ended;
  };
  await runTurn("Fix it");
  await before.close();
  const gateway = await startTestGateway({ catalogue, dataDir: before.dataDir });
  client = await gateway.connect();
  await runTurn("Continue");
  agents.context?.titleChanged?.("Login repair");
  await expect
    .poll(async () => (await gateway.request("GET", `/api/v1/sessions/${sessionId}`)).json())
    .toMatchObject({ name: "Login repair" });
});

test.each([
  ["Fix the login test, please", "Fix the login test, please"],
  ["\n  \n\tFix   it\r\nand more", "Fix it"],
  ["# Fix **the** `login` test", "Fix the login test"],
  ["- [ ] > 1. Buy milk", "[ ] > 1. Buy milk"],
  ["> 1. Buy milk", "Buy milk"],
  ["```ts\nconst a = 1;\n```", "const a = 1;"],
  ["See [the docs](https://example.com/a) first", "See the docs first"],
  ["![](x.png)\nWhat is this?", "What is this?"],
  ['<img src=x onerror="alert(1)"> Hello', "Hello"],
  ["<script>alert(1)</script>", "alert(1)"],
  ["<b>Bold</b> move", "Bold move"],
  ["Why is <div> not centred?", "Why is <div> not centred?"],
  ["Is 2*3*4 < 5 && snake_case_name > 1?", "Is 2*3*4 < 5 && snake_case_name > 1?"],
  ["Send\u202egnp.exe\u2066 it\u0000\u0007\u200b now", "Sendgnp.exe it now"],
  [`${FAMILY} photo`, `${FAMILY} photo`],
  ["???", null],
  ["", null],
  ["\u200b\u3164\n---\n***", null],
])("%j is called %j", (prompt, title) => {
  expect(promptTitle(prompt)).toBe(title);
});

test("a long line is shortened between words, and a long word between characters", () => {
  const words = "Refactor the session directory so that it loads sessions lazily and keeps";
  expect(promptTitle(words)).toBe("Refactor the session directory so that it loads sessions…");
  expect(promptTitle("x".repeat(61))).toBe(`${"x".repeat(59)}…`);
  expect(promptTitle("x".repeat(60))).toBe("x".repeat(60));
  // Seven code points each.
  expect(promptTitle(FAMILY.repeat(20))).toBe(`${FAMILY.repeat(8)}…`);
  expect(promptTitle("汉".repeat(100))).toBe(`${"汉".repeat(59)}…`);
});

test("any prompt gives a short title on one line, or none, quickly", async () => {
  const pieces = fc.constantFrom(
    "<",
    ">",
    "*",
    "_",
    "`",
    "[",
    "](",
    ")",
    "#",
    " ",
    "\n",
    "=",
    "a",
    "é",
    "😀",
    "\u200d",
    "\u0301",
    "\u202e",
    "-",
    "/",
    "~",
  );
  await fc.assert(
    fc.property(
      fc.oneof(
        fc.string({ unit: "binary", maxLength: 300 }),
        fc.array(pieces, { maxLength: 400 }).map((parts) => parts.join("")),
      ),
      (prompt) => {
        const title = promptTitle(prompt);
        if (title === null) return;
        expect([...title].length).toBeLessThanOrEqual(60);
        expect(title).toBe(title.trim());
        expect(title).toMatch(/^[^\p{Cc}\u2028-\u202e\u2066-\u2069]+$/u);
        expect(title.isWellFormed()).toBe(true);
      },
    ),
    currentSample().runs(400, 2000),
  );
  for (const piece of ["*a", "`", "[", "<a ", "_a ", "- ", "~~a", "\u0301", "\u200d", "<a>"]) {
    expect(
      cpuTimeOf(() => promptTitle(piece.repeat(50_000))),
      piece,
    ).toBeLessThan(1000);
  }
});
