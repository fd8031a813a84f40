import { testStoredSignIns } from "./testing/sign-in-tests.ts";

testStoredSignIns("off");
