import { testStore } from "../testing/store-suite.ts";

testStore(async () => null);
