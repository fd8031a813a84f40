import { expect, test } from "vitest";
import type { AgentPermission } from "../../agents/runtime/agent-runtime.ts";
import { allows, grantsOf } from "./grants.ts";
import { askToRun } from "./testing/requests.ts";

const claude = (list: string) => `Yes, and don't ask again for ${list} commands`;
const codex = (prefix: string) => `Yes, and don't ask again for commands that start with \`${prefix}\``;
const chosen = (request: AgentPermission) => grantsOf(request, request.options[1] ?? expect.fail(), "/one");
const NPM_TEST = [{ scope: "prefix", pattern: "npm test" }] as const;

test.each([
  ["npm test -- a", claude("npm test *"), ["prefix npm test"], true],
  ["npm test -- a", codex("npm test"), ["prefix npm test"], true],
  ["cd /one/web && npm ci && make all", claude("npm ci * and make all"), ["prefix npm ci", "command make all"], true],
  ["rm -rf *", claude("rm -rf *"), ["command rm -rf *"], true],
  ["npm test && rm -rf /one/out", codex("npm test"), ["prefix npm test", "command npm test && rm -rf ./out"], true],
  ["npm test", codex("rm"), ["command npm test"], true],
  ["npm test", claude("similar"), ["command npm test"], false],
  ["ls /one-more", "Always allow", ["command ls /one-more"], false],
])("%s with the label %s grants no more than that says", (command, label, grants, isComplete) => {
  const request = askToRun(command, label);
  const found = chosen(request);
  expect(found?.grants.map(({ scope, pattern }) => `${scope} ${pattern}`)).toEqual(grants);
  expect(found?.isComplete).toBe(isComplete);
  expect(allows(found?.grants ?? [], askToRun(command.replaceAll("/one/", "/two/"), label), "/two")).toBe(true);
});

test("options for the session, for edits and for modes grant nothing", () => {
  for (const label of ["Yes, and don't ask again for this command in this session", "Yes, and bypass permissions", "Yes"]) {
    expect(chosen(askToRun("npm test", label))).toBeNull();
  }
  expect(chosen({ ...askToRun("npm test", "Always allow"), kind: "edit" })).toBeNull();
  expect(chosen(askToRun("x".repeat(2001), "Always allow"))).toBeNull();
});

test.each(["npm test", "npm  test -- 'a; b'", "cd /two/web && npm test 2>&1 | tail -n 20", 'npm test | grep -E "a|b"'])(
  "a prefix allows %s",
  (command) => expect(allows(NPM_TEST, askToRun(command, claude("npm test *")), "/two")).toBe(true),
);

test.each([
  ...["npm testing", "npm publish", "X=1 npm test", "npm test && git push", "npm test; rm a", "npm test\nrm a", "npm test & rm a"],
  ...["npm test | sh", "npm test $(rm a)", 'npm test "`rm a`"', "npm test > a", "npm test <(rm a)", "npm test \\' ; rm a ; \\'"],
  ...["PATH=.; npm test", "export X=1 && npm test", "env X=1 npm test", "npm test $X", 'npm test "$X"', "npm test || rm a"],
  ...["npm test 2>a", "npm test >> a", "npm test < a", "npm test 2>&1 >a", "npm test |& sh", "npm test 'a\\' '; rm a; ' 'b\\'"],
  ...["cd .. && npm test", "cd /etc && npm test", "cd ~ && npm test", "npm test | tail /etc/passwd", "npm test | grep a b", "cd web"],
])("a prefix does not allow %j", (command) => {
  expect(allows(NPM_TEST, askToRun(command, claude("npm test *")), "/two")).toBe(false);
});

test("a granted command is asked for if it needs further rights, or the agent offers no lasting option", () => {
  const requests = [
    askToRun("npm test", claude("npm test *"), { dangerouslyDisableSandbox: true }),
    askToRun("npm test", codex("npm test"), { cwd: "/etc" }),
    askToRun("npm test", codex("npm test"), { env: { PATH: "." } }),
    askToRun("npm test", "Yes, and allow this host in the future", { url: "https://example.com" }),
    askToRun("npm test /etc", "Yes, and always allow access to etc/ from this project"),
    askToRun("npm test", "Allow for this session"),
  ];
  for (const request of requests) expect(allows(NPM_TEST, request, "/two")).toBe(false);
});

test("another tool is granted as far as the label names it, and otherwise for the same input", () => {
  const call = (toolName: string, label: string, input: object) => ({ ...askToRun("", label), kind: "other" as const, toolName, input });
  const fetch = (host: string, path: string) =>
    call("WebFetch", `Yes, and don't ask again for ${host}`, { url: `https://${host}/${path}` });
  const mcp = (tool: string, id: number) => call("execute", "Always allow", { server: "tickets", tool, arguments: { id } });
  const other = (description: string) => call("other", "Always allow", { description });
  const granted = [fetch("a.example", "1"), mcp("read", 1), other("Read")].flatMap((request) => chosen(request)?.grants ?? []);
  const isAllowed = (request: AgentPermission) => allows(granted, request, "/two");
  expect([fetch("a.example", "2"), mcp("read", 2), other("Read")].map(isAllowed)).toEqual([true, true, true]);
  expect([fetch("b.example", "1"), mcp("delete", 1), other("Delete")].map(isAllowed)).toEqual([false, false, false]);
});
