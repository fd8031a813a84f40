import { expect, test } from "vitest";
import { newRecord } from "../session-record.ts";
import { LaunchSettings, type StartingSession } from "./launch-settings.ts";

const STARTING: StartingSession = {
  tenantId: "acme",
  session: newRecord("s", { agentType: "echo", name: "", projectId: null, metadata: {}, cwd: null, createdBy: "ada" }, 0),
  workspace: "/workspace",
  filesPlaced: async () => undefined,
  signal: new AbortController().signal,
};

test("an agent receives what all sources give, and later ones see what earlier ones did", async () => {
  const launchSettings = new LaunchSettings();
  const steps: string[] = [];
  launchSettings.add(async () => {
    await new Promise(setImmediate);
    steps.push("cloned");
    return { environment: { A: "1", B: "1" }, apiKey: "key", secrets: ["1"], instructions: "Push often." };
  });
  launchSettings.add(async () => {
    steps.push("placed");
    return {};
  });
  launchSettings.add(async ({ tenantId }) => ({ environment: { B: tenantId }, secrets: [tenantId], instructions: "Read the skills." }));
  expect(await launchSettings.collect(STARTING)).toEqual({
    environment: { A: "1", B: "acme" },
    apiKey: "key",
    secrets: ["1", "acme"],
    instructions: "Push often.\n\nRead the skills.",
  });
  expect(steps).toEqual(["cloned", "placed"]);
});

test("without sources an agent receives nothing, and the failure of a source is that of the start", async () => {
  const launchSettings = new LaunchSettings();
  expect(await launchSettings.collect(STARTING)).toEqual({ environment: {}, apiKey: null, secrets: [], instructions: "" });
  launchSettings.add(() => Promise.reject(new Error("no such credential")));
  await expect(launchSettings.collect(STARTING)).rejects.toThrow("no such credential");
});
