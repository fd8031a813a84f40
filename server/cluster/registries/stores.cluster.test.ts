import { afterAll, beforeAll, describe } from "vitest";
import { engine } from "../../test/fixtures/engine.ts";

/* Tests of stores whose statements are the least plain, on PostgreSQL. `ON_POSTGRES=1` runs any others there. */

const { isPostgres } = engine;
beforeAll(() => void Object.assign(engine, { isPostgres: true }));
afterAll(() => void Object.assign(engine, { isPostgres }));

describe("billing", async () => void (await import("../../billing/billing-rest.test.ts")));
describe("retention", async () => void (await import("../../features/audit/retention.test.ts")));
describe("runs", async () => void (await import("../../features/automations/run-ends.test.ts")));
describe("conversations", async () => void (await import("../../features/integrations/conversations/conversation-store.test.ts")));
