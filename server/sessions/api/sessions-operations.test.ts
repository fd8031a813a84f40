import { expect, test } from "vitest";
import { etagOf } from "../../core/request/etag.ts";
import { stub } from "../../core/request/testing/access-checks.ts";
import { SessionsOperations } from "./sessions-operations.ts";

test("a session that is changed while it is read does not get the ETag of that change", async () => {
  const record = { name: "Read", version: 1 };
  const present = async () => {
    const body = { name: record.name };
    await Promise.resolve();
    Object.assign(record, { name: "Unseen", version: 2 });
    return body;
  };
  const response = await new SessionsOperations(stub({ sessions: { present } })).read(stub({}), stub({ session: { record } }));
  expect(response).toMatchObject({ body: { name: "Read" }, headers: { etag: etagOf(1) } });
});
