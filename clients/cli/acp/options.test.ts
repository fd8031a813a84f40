import { expect, test } from "vitest";
import { UsageError } from "../errors.ts";
import { acpAddress, readBridgeSettings } from "./options.ts";

const DEFAULTS = { url: "http://127.0.0.1:8080", token: null, tokenFile: null, agentType: null, isVerbose: false };

test.each([
  [[], {}, DEFAULTS],
  [
    ["--url", "https://h", "--token", "t", "--agent=echo", "--verbose"],
    {},
    { ...DEFAULTS, url: "https://h", token: "t", agentType: "echo", isVerbose: true },
  ],
  [[], { DIMINUENDO_URL: "http://e", DIMINUENDO_TOKEN: "e" }, { ...DEFAULTS, url: "http://e", token: "e" }],
  [["--token", "t"], { DIMINUENDO_TOKEN: "e" }, { ...DEFAULTS, token: "t" }],
  [["--token-file", "f"], { DIMINUENDO_TOKEN: "e" }, { ...DEFAULTS, tokenFile: "f" }],
  [[], { DIMINUENDO_URL: "", DIMINUENDO_TOKEN: "" }, DEFAULTS],
])("%j with %j comes to %j", (args, env, settings) => {
  expect(readBridgeSettings(args, env)).toEqual(settings);
});

test.each([["--help"], ["-h"]])("%s asks for help", (arg) => {
  expect(readBridgeSettings([arg], {})).toBeNull();
});

test.each([
  [["--unknown"], /--unknown/],
  [["stray"], /stray/],
  [["--url"], /--url/],
  [["--token", "t", "--token-file", "f"], /--token-file/],
])("%j is rejected", (args, message) => {
  expect(() => readBridgeSettings(args, {})).toThrow(UsageError);
  expect(() => readBridgeSettings(args, {})).toThrow(message);
});

test.each([
  ["http://h:8080", "ws://h:8080/acp", "http://h:8080"],
  ["https://h/", "wss://h/acp", "https://h"],
  ["ws://h/base/", "ws://h/base/acp", "ws://h/base"],
  ["wss://h/acp", "wss://h/acp", "wss://h/acp"],
  ["http://[::1]:1#x", "ws://[::1]:1/acp", "http://[::1]:1"],
])("%s is served at %s", (address, url, name) => {
  expect(acpAddress(address)).toEqual({ url, name });
});

test("what may be a secret is not told", () => {
  expect(acpAddress("http://user:secret@h/a?token=secret").name).toBe("http://h/a");
});

test.each(["", "h:8080", "ftp://h", "/acp", "http://"])("%j is no gateway's address", (address) => {
  expect(() => acpAddress(address)).toThrow(TypeError);
});
