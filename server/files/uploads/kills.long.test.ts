import { useSample } from "../../../scripts/test/sample.ts";
import { testKills } from "./testing/kill-suite.ts";

const sample = useSample();
const distance = sample.size(3, 1);

testKills(async () => ({}), { resumable: 6, form: 5 }, { first: 1 + (sample.seed % distance), distance });
