import * as fc from "fast-check";
import { currentSample } from "./sample.ts";

// Runs before each test file, so that CI repeats the cases that the author of a submission ran.
fc.configureGlobal({ seed: currentSample().seed });
