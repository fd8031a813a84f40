import { expect, test } from "vitest";
import { OptionsError, readOptions } from "./options.ts";

const MEMBER_ADDRESSES = [
  ["--advertise", "CONCORDANCE_ADVERTISE", "advertise"],
  ["--join", "CONCORDANCE_JOIN", "join"],
] as const;

test.each(MEMBER_ADDRESSES)("%s and %s accept only addresses that nodes can connect to", (flag, variable, name) => {
  for (const address of ["127.0.0.1:1", "node1.example:65535", "[::1]:4100"]) {
    expect(readOptions([flag, address], {})[name]).toBe(address);
    expect(readOptions([], { [variable]: address })[name]).toBe(address);
  }
  const problem = new OptionsError(`${flag} (${variable}) must be an address such as 127.0.0.1:4100.`);
  for (const address of ["127.0.0.1:0", "127.0.0.1:65536", "256.0.0.1:4100", "::1:4100", "[:::]:4100", " ", "node 1:4100"]) {
    expect(() => readOptions([flag, address], {})).toThrow(problem);
    expect(() => readOptions([], { [variable]: address })).toThrow(problem);
  }
  expect(readOptions([], { [variable]: "" })[name]).toBeNull();
});

test("--listen accepts port 0 and names that only this machine knows", () => {
  expect(readOptions(["--listen", "127.0.0.1:0"], {})).toMatchObject({ host: "127.0.0.1", port: 0 });
  expect(readOptions(["--listen", "[::1]:65535"], {})).toMatchObject({ host: "::1", port: 65_535 });
  expect(readOptions(["--listen", "123456789012:4100", "--api-key", "key"], {})).toMatchObject({ host: "123456789012", port: 4100 });
  expect(() => readOptions(["--listen", "127.0.0.1:65536"], {})).toThrow(OptionsError);
});

test("the old full key is the old peer key only if peers have no separate key", () => {
  const keys = ["--api-key=new", "--old-api-key=old"];
  expect([readOptions(keys, {}).oldPeerKey, readOptions([...keys, "--peer-key=peers"], {}).oldPeerKey]).toEqual(["old", null]);
});

test.each([
  ["--old-api-key=a", /--old-api-key .* requires --api-key/],
  ["--api-key=a --old-api-key=b --agent-key=b", /--agent-key .* must differ/],
  ["--api-key=a --old-agent-key=a", /--old-agent-key .* must differ/],
  ["--api-key=a --old-api-key=dev", /--old-api-key .* development key/],
  ["--old-peer-key=a\n", /--old-peer-key .* no spaces/],
  ["--tls-cert=a", /--tls-cert .* requires --tls-key/],
  ["--tls-ca=a", /--tls-ca .* requires --tls-cert/],
  ["--tls-mode=require", /--tls-mode .* requires --tls-cert/],
  ["--tls-cert=a --tls-key=b --tls-mode=on", /--tls-mode .* must be one of/],
])("%j is rejected", (args, reason) => {
  expect(() => readOptions(args.split(" "), { NODE_ENV: "production" })).toThrow(reason);
});
