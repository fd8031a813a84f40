import { expect, test, vi } from "vitest";
import { testLog } from "../../core/observability/testing/test-log.ts";
import { Member, type Membership } from "../../core/request/membership.ts";
import { keyWithout, memberWithout, stub } from "../../core/request/testing/access-checks.ts";
import type { Statement } from "../../core/storage/requests.ts";
import { Denials } from "./denials.ts";

test("denials are counted for a minute, apart for each tenant, caller and action", async () => {
  vi.useFakeTimers();
  const recorded: string[] = [];
  const transact = async ({ tenantId }: { tenantId: string }, [entry]: Statement[]) => {
    const [, , subject, , actor, correlationId, , data] = entry?.params ?? [];
    const { action, count } = JSON.parse(String(data));
    recorded.push([tenantId, subject, actor, action, correlationId, count].join(" "));
  };
  const denials = new Denials({ storage: stub({ transact }), logger: testLog() });
  const deny = (correlationId: string, membership: Membership = memberWithout(), action = "read") =>
    denials.add({ membership, address: "192.0.2.1", correlationId, action });
  const recordedWithin = (ms: number) => vi.advanceTimersByTimeAsync(ms).then(() => recorded.splice(0));
  for (const id of ["a", "b", "c"]) deny(id);
  deny("d", memberWithout(), "write");
  deny("e", keyWithout(memberWithout()));
  deny("f", new Member("bob", "globex", "", "member"));
  expect(await recordedWithin(59_999)).toEqual([
    "acme members/bob user:bob read a 1",
    "acme members/bob user:bob write d 1",
    "acme members/bob key:key read e 1",
    "globex members/bob user:bob read f 1",
  ]);
  expect(await recordedWithin(1)).toEqual(["acme members/bob user:bob read c 2"]);
  deny("g");
  deny("h", memberWithout(), "write");
  expect(await recordedWithin(0)).toEqual(["acme members/bob user:bob write h 1"]);
  await denials.close();
  expect(await recordedWithin(60_000)).toEqual(["acme members/bob user:bob read g 1"]);
});
