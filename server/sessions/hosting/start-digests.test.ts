import { expect, test } from "vitest";
import type { AcpAgent, EnsembleAgent } from "../../../generated/gateway/types.ts";
import { testIsolation } from "../../agents/sandbox/testing/test-sandbox.ts";
import { entryDigest, isolationDigest } from "./start-digests.ts";

const PROGRAM: AcpAgent = { runtime: "acp", command: "agent", env: { TOKEN: "first" }, passEnv: ["KEY"] };
const MODEL: EnsembleAgent = { runtime: "ensemble", api: "openai", model: "m", apiKey: "KEY" };
const GATEWAY = { KEY: "first" };

test.each([PROGRAM, MODEL])(
  "the digest of an $runtime entry changes with its key and price, not with its title or other variables",
  (entry) => {
    const digest = entryDigest(entry, GATEWAY);
    expect(entryDigest(entry, { KEY: "second" })).not.toBe(digest);
    expect(entryDigest({ ...entry, pricing: { reserve: "1" } }, GATEWAY)).not.toBe(digest);
    expect(entryDigest({ ...entry, title: "New", description: "New", default: true }, { ...GATEWAY, OTHER: "new" })).toBe(digest);
  },
);

test("the digest of a sandbox changes with its hidden paths", () => {
  expect(isolationDigest(testIsolation({ hidden: ["/opt/acme"] }))).not.toBe(isolationDigest(testIsolation()));
});
