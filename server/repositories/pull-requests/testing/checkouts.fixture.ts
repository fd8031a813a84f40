import { type Fixture, onceIfKept } from "../../../test/endpoints/fixture.ts";
import { checkout } from "../../hosts/github/testing/github.fixture.ts";

// A second request for a session would update its pull request, which ignores the defaults of fields.
export default { requests: { Checkouts: onceIfKept(checkout) } } satisfies Fixture;
