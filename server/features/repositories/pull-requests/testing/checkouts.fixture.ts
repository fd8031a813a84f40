import type { Fixture } from "../../../../test/endpoints/fixture.ts";
import { checkout } from "../../../integrations/github/testing/github.fixture.ts";

export default { requests: { Checkouts: checkout } } satisfies Fixture;
