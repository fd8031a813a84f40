import { startVitest } from "vitest/node";
import { ROOT } from "../build/bundles.ts";

/* The isolated process of `main.ts` for flows with another service. It runs Vitest, because the fixtures of those services need a test. */

process.stdin.once("end", () => process.exit(1)).resume();
process.chdir(ROOT);
Object.assign(process.env, { SUITE: "manual", WRITE_RECORDINGS: "1" });
const testNamePattern = `^(${process.argv.slice(2).join("|")})$`;
await startVitest("test", ["record-traces/services.manual.test.ts"], { watch: false, reporters: ["default"], testNamePattern });
process.exit();
