import { expect, test } from "vitest";
import { PROFILES, readOptions, UsageError } from "./options.ts";
import { readSpec } from "./spec/spec.ts";

const GATEWAY = ["core", "gateway", "rest"];
const ACP = ["acp"];
const CONCORDANCE = ["concordance"];
const URL_ = ["--url", "http://127.0.0.1:8080"];

test.each<[string[], string[]]>([
  [URL_, GATEWAY],
  [[...URL_, "--profile", "core"], ["core"]],
  [["--acp", "ws://127.0.0.1:8080/acp"], ACP],
  [
    [...URL_, "--acp", "http://127.0.0.1:8080/acp"],
    [...GATEWAY, ...ACP],
  ],
  [["--concordance", "http://127.0.0.1:4100"], CONCORDANCE],
  [
    ["--start", "node main.js"],
    [...GATEWAY, ...ACP],
  ],
  [
    ["--start", "node main.js", "--start-concordance", "c"],
    [...GATEWAY, ...ACP, ...CONCORDANCE],
  ],
])("%j checks %j", (args, profiles) => {
  expect(readOptions(args).profiles).toEqual(profiles);
});

test("every profile of the spec can be named, and a run on both servers checks it", async () => {
  const profiles = (await readSpec()).profiles.toSorted();
  expect(PROFILES.toSorted()).toEqual(profiles);
  expect(readOptions(["--start", "gateway", "--start-concordance", "concordance"]).profiles.toSorted()).toEqual(profiles);
});

test("tokens have names; one without is the owner's, also when it ends with an equals sign", () => {
  const { tokens } = readOptions([...URL_, "--token", "viewer=x=y", "--token", "abcdef=="]);
  expect([...tokens]).toEqual([
    ["viewer", "x=y"],
    ["owner", "abcdef=="],
  ]);
});

test("a command is its words; quotes keep words together", () => {
  expect(readOptions(["--start", `node "my server/main.ts" --name 'a b'`]).start).toEqual(["node", "my server/main.ts", "--name", "a b"]);
});

test.each([
  ["http://a/agents/", "http://a/agents"],
  ["wss://a/my/agents/ws?x=1", "https://a/my/agents"],
  ["ws://a/agents/acp", "http://a/agents"],
  ["http://a/store/api/v1", "http://a/store"],
  ["http://a/ws/", "http://a/ws"],
])("the address %s keeps its prefix: %s", (given, url) => {
  expect(readOptions(["--url", given, "--acp", given, "--concordance", given])).toMatchObject({ url, concordance: [url] });
});

test("several nodes may be given apart or together", () => {
  const { concordance } = readOptions(["--concordance", "http://a:1,http://b:2", "--concordance", "http://c:3/"]);
  expect(concordance).toEqual(["http://a:1", "http://b:2", "http://c:3"]);
});

test.each([
  [[], "No target given. Use --url, --acp, --concordance, --start or --start-concordance."],
  [["--url", "nowhere"], 'Invalid address "nowhere". Expected a URL such as http://127.0.0.1:8080.'],
  [["--url", "ftp://a"], 'Invalid address "ftp://a".'],
  [[...URL_, "--start", "x"], "Give either addresses of running servers or commands that start them, not both."],
  [[...URL_, "--acp", "http://127.0.0.1:9/acp"], "--url and --acp must name the same gateway."],
  [[...URL_, "--report", "xml"], "--report must be one of text, json, junit."],
  [[...URL_, "--speed"], /--speed/],
  [[...URL_, "--profile", "acp"], "Cannot check --profile acp. Choose from core, gateway, rest."],
  [[...URL_, "--profile", "gateway-v1"], "Unknown --profile gateway-v1. The profiles are core, gateway, rest, acp, concordance."],
  [["--list", "--profile", "rest-v4"], "Unknown --profile rest-v4."],
  [[...URL_, "--write-expected"], "--write-expected needs --expected FILE."],
  [[...URL_, "--env", "A=1"], "--env needs --start"],
  [["--start", " "], "The command of --start or --start-concordance is empty."],
  [["--start", "x", "--env", "PORT=1"], "--env cannot set PORT"],
  [["--start", "x", "--env", "NO_SUCH_VARIABLE"], 'The variable "NO_SUCH_VARIABLE" is not set.'],
  [["serve"], /serve/],
])("%j is rejected with a message", (args, message) => {
  expect(() => readOptions(args)).toThrow(UsageError);
  expect(() => readOptions(args)).toThrow(message);
});

test("an empty token counts as absent, and replaces no other", () => {
  expect([...readOptions([...URL_, "--token", "abc", "--token", "", "--token", "viewer="]).tokens]).toEqual([["owner", "abc"]]);
});
