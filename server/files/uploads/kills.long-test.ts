import { testKills } from "./testing/kill-suite.ts";

testKills(async () => ({}), { resumable: 6, form: 5 });
