import { expect, test } from "vitest";
import { startCommand } from "./start-command.ts";

const VITE = '{"scripts": {"start": "vite preview", "dev": "vite"}, "devDependencies": {"vite": "8"}}';

test.each([
  [VITE, ["node_modules"], "npm run dev"],
  [VITE, ["pnpm-lock.yaml"], "pnpm install && pnpm run dev"],
  ['{"scripts": {"start": "node ."}}', [], "npm run start"],
  ['{"scripts": {"test": "vitest"}}', [], null],
  ["null", [], null],
  ["{", [], null],
])("%s beside %j is started by %j", (manifest, names, command) => {
  expect(startCommand(manifest, names)).toBe(command);
});
