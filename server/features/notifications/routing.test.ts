import { expect, test } from "vitest";
import type { NotificationSettings } from "../../../generated/gateway/types.ts";
import { isTimeZone, quietUntil, routesOf } from "./routing.ts";

const at = (time: string) => Date.parse(time);
const NIGHT = { from: "22:00", to: "07:00" };

test.each([
  ["2030-01-01T20:59:00Z", null],
  ["2030-01-01T21:00:00Z", "2030-01-02T06:00:00Z"],
  ["2030-01-02T05:59:59Z", "2030-01-02T06:00:00Z"],
  ["2030-01-02T06:00:00Z", null],
  // The clocks go forward at 01:00 UTC, and back.
  ["2030-03-30T23:00:00Z", "2030-03-31T05:00:00Z"],
  ["2030-10-26T23:00:00Z", "2030-10-27T06:00:00Z"],
])("quiet hours over midnight follow the clock of the person: %s", (now, until) => {
  expect(quietUntil(NIGHT, "Europe/Berlin", at(now))).toBe(until === null ? null : at(until));
});

test("quiet hours within a day, and those that last all day", () => {
  const noon = { from: "12:00", to: "13:00" };
  expect(quietUntil(noon, "UTC", at("2030-01-01T11:59:00Z"))).toBeNull();
  expect(quietUntil(noon, "UTC", at("2030-01-01T12:30:00Z"))).toBe(at("2030-01-01T13:00:00Z"));
  expect(quietUntil({ from: "08:00", to: "08:00" }, "UTC", at("2030-01-01T12:30:00Z"))).toBe(at("2030-01-02T08:00:00Z"));
});

test("in quiet hours everything but the inbox waits, unless an agent waits and the person allows it", () => {
  const now = at("2030-01-01T23:00:00Z");
  const later = at("2030-01-02T07:00:00Z");
  const settings: NotificationSettings = { quietHours: NIGHT, channels: { request: ["inbox", "push"], jobDead: ["email"] } };
  expect(routesOf("request", settings, now)).toEqual([
    { channel: "inbox", at: now },
    { channel: "push", at: later },
  ]);
  const excepted = { ...settings, quietHours: { ...NIGHT, exceptRequests: true } };
  expect(routesOf("request", excepted, now)).toEqual([
    { channel: "inbox", at: now },
    { channel: "push", at: now },
  ]);
  expect(routesOf("jobDead", excepted, now)).toEqual([{ channel: "email", at: later }]);
});

test("people are notified of everything but ended turns, unless they choose otherwise", () => {
  const channelsOf = (kind: string, settings = {}) => routesOf(kind, settings, 0).map(({ channel }) => channel);
  expect(channelsOf("request")).toEqual(["inbox", "email", "push", "webhook"]);
  expect(channelsOf("turnEnded")).toEqual([]);
  expect(channelsOf("kind of a later version")).toEqual(["inbox", "email", "push", "webhook"]);
  expect(channelsOf("request", { channels: { request: [] } })).toEqual([]);
});

test("only names of time zones are time zones", () => {
  expect(["Europe/Berlin", "UTC", "Mars/Phobos", ""].map(isTimeZone)).toEqual([true, true, false, false]);
});
