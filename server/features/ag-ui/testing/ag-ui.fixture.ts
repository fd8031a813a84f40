import { exampleObject } from "../../../../spec/test/example-files.ts";
import type { Fixture } from "../../../test/endpoints/fixture.ts";

/** The messages keep their IDs, to which the options of the example refer. */
const body = () => ({ threadId: crypto.randomUUID(), messages: exampleObject("AgUiRun", "valid-full")["messages"] });

export default {
  requests: {
    "AgUi.run": () => ({ body: body() }),
    AgUiThreads: () => ({ query: { agentType: "echo" }, body: body() }),
  },
} satisfies Fixture;
