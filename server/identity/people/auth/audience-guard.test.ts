import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { createLogger } from "../../../core/observability/logger.ts";
import { outcomeOf } from "../../../core/request/testing/access-checks.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { AudienceGuard, type AudienceGuardOptions } from "./audience-guard.ts";

const storing = (audiences: unknown) => JSON.stringify({ "https://login.example.com": audiences });

/** Opens a guard on a data folder with a file of audiences. Returns the audiences of some tokens that it accepts. */
async function accepted(file: string | null, configured: AudienceGuardOptions["configured"] = null): Promise<string[]> {
  const dataDir = await temporaryFolder();
  if (file !== null) await writeFile(join(dataDir, "audiences.json"), file);
  const guard = await AudienceGuard.open({ configured, issuer: "https://login.example.com/", dataDir, logger: createLogger("silent") });
  const tokens = [["gateway"], ["payroll"], ["other", "gateway"], []];
  const outcomes = await Promise.all(tokens.map((audiences) => outcomeOf(async () => guard.check(audiences))));
  return tokens.filter((_, index) => !outcomes[index]?.startsWith("AUTH_FAILED")).map(String);
}

test("a stored audience is required, unless another one is configured", async () => {
  expect(await accepted(storing(["gateway"]))).toEqual(["gateway", "other,gateway"]);
  expect(await accepted(storing([]))).toEqual([""]);
  expect(await accepted(storing(["gateway"]), ["payroll"])).toEqual(["payroll"]);
  expect(await accepted("{", "*")).toHaveLength(4);
});

test.each([null, "", "{", "[]", "null", storing("gateway"), '{"https://other.example":["gateway"]}'])(
  "without AUTH_AUDIENCE, the stored audiences %j prevent the start",
  async (file) => {
    await expect(accepted(file)).rejects.toMatchObject({
      name: "ConfigError",
      message: expect.stringMatching(/^AUTH_AUDIENCE: is missing/),
    });
  },
);
