import { expect, test } from "vitest";
import { checkAttributeCount, storedAttributes } from "./attributes.ts";
import { matches, parseFilter } from "./filter.ts";
import { applyPatch } from "./patch.ts";
import { Selection } from "./selection.ts";

const ENTERPRISE = "urn:ietf:params:scim:schemas:extension:enterprise:2.0:User";
const WORK = { type: "work", value: "Ada@acme.example" };
const ADA = { userName: "ACME\\o'ada", externalId: "Ab", active: true, name: { givenName: "Ada" }, emails: [WORK] };

test.each([
  [{ op: "Replace", path: "NAME.givenname", value: "A" }, { name: { givenName: "A" } }],
  [
    { op: "replace", value: { "name.familyName": "L", name: { formatted: "F" } } },
    { name: { givenName: "Ada", familyName: "L", formatted: "F" } },
  ],
  [{ op: "Add", path: 'emails[type eq "home"].value', value: "h" }, { emails: [WORK, { type: "home", value: "h" }] }],
  [{ op: "add", path: "emails", value: [WORK] }, {}],
  [{ op: "remove", path: 'emails[type eq "WORK"]' }, { emails: [] }],
  [{ op: "remove", path: "emails", value: [] }, {}],
  [{ op: "remove", path: 'addresses[type eq "work"].locality' }, {}],
  [{ op: "replace", path: "externalId", value: null }, { externalId: undefined }],
  [{ op: "Add", path: `${ENTERPRISE}:manager`, value: "7" }, { [ENTERPRISE]: { manager: "7" } }],
  [{ op: "add", value: { [ENTERPRISE]: { division: "D" } } }, { [ENTERPRISE]: { division: "D" } }],
  [{ op: "replace", path: "urn:ietf:params:scim:schemas:core:2.0:User:active", value: false }, { active: false }],
])("the operation %j is applied", (operation, changed) => {
  expect(applyPatch(ADA, { Operations: [operation] })).toEqual({ ...ADA, ...changed });
});

test.each([
  [{ op: "move", path: "title", value: "x" }, "invalidSyntax"],
  [{ op: "add", path: "title" }, "invalidValue"],
  [{ op: "remove" }, "noTarget"],
  [{ op: "add", path: "__proto__.admin", value: true }, "invalidPath"],
  [{ op: "add", path: "emails[type eq].value", value: "x" }, "invalidFilter"],
  [{ op: "replace", path: 'emails[type sw "h"].value', value: "x" }, "noTarget"],
])("the operation %j fails with %s", (operation, scimType) => {
  expect(() => applyPatch(ADA, { Operations: [operation] })).toThrow(expect.objectContaining({ scimType }));
});

test.each([
  [String.raw`username EQ "acme\\o'ada"`, true],
  ['externalId eq "ab"', false],
  ['emails co "@ACME" and not (active eq false)', true],
  ['emails[type eq "home"] or title pr', false],
  ['title ne "x" and name.givenName ge "ada"', true],
])("the filter %s is %s", (filter, expected) => {
  expect(matches(parseFilter(filter), ADA)).toBe(expected);
});

test.each([
  { op: "Add", path: `${ENTERPRISE}:manager`, value: "7" },
  { op: "Add", path: "manager", value: [{ value: "7" }] },
  { op: "replace", value: { [`${ENTERPRISE}:manager.value`]: "7" } },
])("the manager of %j is stored as the standard has it, and found as Entra ID asks", (operation) => {
  const user = storedAttributes(applyPatch(ADA, { Operations: [operation] }));
  expect([user[ENTERPRISE], matches(parseFilter('manager eq "7"'), user)]).toEqual([{ manager: { value: "7" } }, true]);
  expect(storedAttributes(applyPatch(user, { Operations: [{ op: "Replace", path: "manager", value: "" }] }))[ENTERPRISE]).toEqual({});
});

test.each([
  [{ op: "add", path: "emails", value: [{ value: "new", primary: true }] }, [false, undefined, true]],
  [{ op: "Replace", path: 'emails[type eq "home"].primary', value: "True" }, [false, true]],
  [{ op: "Replace", path: 'emails[primary eq "True"].value', value: "new" }, [true, undefined]],
  [{ op: "Replace", path: 'emails[type eq "home"].Value', value: "new" }, [true, undefined]],
])("one address is primary after %j", (operation, expected) => {
  const { emails } = storedAttributes(applyPatch({ emails: [{ ...WORK, primary: true }, { type: "home" }] }, { Operations: [operation] }));
  expect((emails as { primary?: boolean }[]).map(({ primary }) => primary)).toEqual(expected);
});

test.each([
  [`EMAILS.type, ${ENTERPRISE}:division`, undefined, { emails: [{ type: "work" }], [ENTERPRISE]: { division: "D" } }],
  ["emails,emails.type", undefined, { emails: [WORK] }],
  [undefined, `id,emails,${ENTERPRISE}:division`, { [ENTERPRISE]: { department: "S" } }],
])("a response has the attributes %s without %s", (included, excluded, expected) => {
  const user = { id: "1", emails: [WORK], [ENTERPRISE]: { division: "D", department: "S" } };
  expect(new Selection(included, excluded).of(user)).toEqual({ id: "1", ...expected });
});

const times = <Item>(length: number, item: (index: number) => Item) => Array.from({ length }, (_, index) => item(index));
const LONG_FILTER = times(150, () => "a eq 1").join(" or ");
const MANY_EMAILS = { emails: times(50_000, () => WORK) };

test.each([
  ["a long filter", MANY_EMAILS, [{ op: "remove", path: `emails[${LONG_FILTER}]` }]],
  ["many long filters", {}, times(1000, () => ({ op: "remove", path: `emails[${LONG_FILTER}]` }))],
  ["a long value for each item", MANY_EMAILS, [{ op: "replace", path: "emails.display", value: "x".repeat(10_000) }]],
  ["a large attribute", { name: { a: times(100_000, () => 0) } }, times(30, () => ({ op: "remove", path: "name.b" }))],
])("operations with %s cannot hold up the gateway", (_, attributes, Operations) => {
  expect(() => applyPatch(attributes, { Operations })).toThrow("Send fewer operations");
});

test("a large group loses and gains many members in one request", () => {
  const members = times(20_000, (index) => ({ value: String(index).padStart(36, "0") }));
  const removals = members.slice(0, 20).map(({ value }) => ({ op: "remove", path: `members[value eq "${value}"]` }));
  const Operations = [...removals, { op: "add", path: "members", value: members.slice(10_000) }];
  expect(applyPatch({ members: members.slice(0, 10_000) }, { Operations })["members"]).toHaveLength(19_980);
});

test("a body may have long lists, but no object with more attributes than can be stored", () => {
  const list = times(5000, () => 0);
  expect(() => checkAttributeCount({ Operations: [{ value: list }] })).not.toThrow();
  expect(() => checkAttributeCount({ Operations: [{ value: { ...list } }] })).toThrow("attributes exceed");
});
