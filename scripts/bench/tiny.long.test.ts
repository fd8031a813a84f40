import { test } from "vitest";
import { expectSuccess } from "../test/script.ts";

test("the benchmark runs at a tiny size", () => expectSuccess(process.execPath, "scripts/bench/main.ts", "--tiny", "--minutes", "8"));
