import { expect, test } from "vitest";
import { UsageError } from "../errors.ts";
import { readChatOptions } from "./options.ts";

const DEFAULTS = { url: "http://127.0.0.1:8080", token: null, sessionId: null, agentType: null, name: null, repository: null };

test.each([
  [[], {}, DEFAULTS],
  [["--url", "http://h:1", "--token", "t", "--session", "s"], {}, { ...DEFAULTS, url: "http://h:1", token: "t", sessionId: "s" }],
  [["--agent", "echo", "--name=A name"], {}, { ...DEFAULTS, agentType: "echo", name: "A name" }],
  [["--repository", "acme/website"], {}, { ...DEFAULTS, repository: { owner: "acme", name: "website" } }],
  [["--repository", "acme/website@fix/login"], {}, { ...DEFAULTS, repository: { owner: "acme", name: "website", ref: "fix/login" } }],
  [
    ["--mode", "plan", "--model", "large", "--option", "loud=true", "--option", "style=a=b"],
    {},
    { ...DEFAULTS, settings: { modeId: "plan", options: { model: "large", loud: true, style: "a=b" } } },
  ],
  [[], { DIMINUENDO_URL: "http://e", DIMINUENDO_TOKEN: "e" }, { ...DEFAULTS, url: "http://e", token: "e" }],
  [
    ["--url", "http://h", "--token", "t"],
    { DIMINUENDO_URL: "http://e", DIMINUENDO_TOKEN: "e" },
    { ...DEFAULTS, url: "http://h", token: "t" },
  ],
  [[], { DIMINUENDO_URL: "", DIMINUENDO_TOKEN: "" }, DEFAULTS],
])("%j with %j comes to %j", (args, env, options) => {
  expect(readChatOptions(args, env)).toEqual(options);
});

test.each([["--help"], ["-h"]])("%s asks for help", (arg) => {
  expect(readChatOptions([arg], {})).toBeNull();
});

test.each([
  [["--unknown"], /--unknown/],
  [["stray"], /stray/],
  [["--option", "loud"], /ID=VALUE/],
  [["--url"], /--url/],
  [["--session", "s", "--agent", "echo"], /--session/],
  [["--session", "s", "--name", "n"], /--session/],
  [["--session", "s", "--repository", "acme/website"], /--session/],
  [["--continue", "--session", "s"], /not both/],
  [["-c", "--agent", "echo"], /Omit them with --continue/],
  [["--repository", "website"], /--repository/],
])("%j is rejected", (args, message) => {
  expect(() => readChatOptions(args, {})).toThrow(UsageError);
  expect(() => readChatOptions(args, {})).toThrow(message);
});
