import { type Fixture, oncePerTest } from "../../../../test/endpoints/fixture.ts";
import { checkout } from "../../../integrations/github/testing/github.fixture.ts";

export default { requests: { Checkouts: oncePerTest(checkout) } } satisfies Fixture;
