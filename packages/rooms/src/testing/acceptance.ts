import { afterAll, beforeAll, describe } from "vitest";
import { clientTests } from "./acceptance-client.ts";
import { defectTests } from "./acceptance-defects.ts";
import { requestTests } from "./acceptance-requests.ts";
import { resumeTests } from "./acceptance-resume.ts";
import { type ServerUnderTest, stageOf } from "./tested-server.ts";

export { ACCEPTANCE_ROOMS } from "./acceptance-rooms.ts";
export type { ServerUnderTest } from "./tested-server.ts";

/** Defines the tests that every server of rooms passes by Socket.IO: the embedded library and the gateway. */
export function acceptance(name: string, start: () => Promise<ServerUnderTest>): void {
  describe(name, () => {
    let server: ServerUnderTest;
    beforeAll(async () => {
      server = await start();
    });
    afterAll(() => server?.stop());
    const stage = stageOf(() => server);
    describe("requests", () => requestTests(stage));
    describe("defects of Dialogue 0.0.4", () => defectTests(stage));
    describe("the typed client", () => clientTests(stage));
    describe("breaks", () => resumeTests(stage));
  });
}
