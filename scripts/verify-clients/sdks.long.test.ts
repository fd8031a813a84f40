import { expect } from "vitest";
import { testWith } from "../test/needs.ts";
import { expectSuccess } from "../test/script.ts";

testWith("Go", "mvn")("the Go and Java SDKs install outside the checkout, and run the programs of their READMEs", async () => {
  expect(await expectSuccess(process.execPath, "scripts/verify-clients/main.ts", "go", "java")).toMatch(/^ok +go.*\nok +java/m);
});
