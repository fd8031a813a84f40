import { expect, test } from "vitest";
import { LIMITS } from "../../../../../generated/gateway/limits.ts";
import { checkAttributeCount, lookupKeys, storedAttributes } from "./attributes.ts";
import { demandedValues, matches, parseFilter, reads } from "./filter.ts";
import { applyPatch } from "./patch.ts";
import { displayNameOf, preferredAddress } from "./scim-users.ts";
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
  [{ op: "remove", path: "emails" }, { emails: undefined }],
  [{ op: "remove", path: "emails.type" }, { emails: [{ value: WORK.value }] }],
  [{ op: "remove", path: 'emails[type eq "home"].value' }, {}],
  [{ op: "replace", path: "emails", value: [{ value: "h" }] }, { emails: [{ value: "h" }] }],
  [{ op: "add", path: "phoneNumbers", value: { value: "1" } }, { phoneNumbers: [{ value: "1" }] }],
  [{ op: "replace", path: "", value: { name: { GIVENNAME: "A" } } }, { name: { givenName: "A" } }],
  [{ op: "add", path: "a.b.c.d", value: 1 }, { a: { b: { c: { d: 1 } } } }],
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
  [{ op: "add", value: "x" }, "invalidValue"],
  [{ op: "add", path: 7, value: {} }, "invalidPath"],
  [{ op: "add", path: "a.b.c.d.e", value: 1 }, "invalidPath"],
  [{ op: "add", path: 'emails[type eq "work"].__proto__', value: {} }, "invalidPath"],
  [{ op: "add", path: "__proto__.admin", value: true }, "invalidPath"],
  [{ op: "add", path: "emails[type eq].value", value: "x" }, "invalidFilter"],
  [{ op: "replace", path: 'emails[type sw "h"].value', value: "x" }, "noTarget"],
])("the operation %j fails with %s", (operation, scimType) => {
  expect(() => applyPatch(ADA, { Operations: [operation] })).toThrow(expect.objectContaining({ scimType }));
});

test.each([
  [String.raw`username EQ "acme\\o'ada"`, true],
  ['externalId eq "ab"', false],
  ['externalId eq "Ab" and active eq false', false],
  ['externalId eq "x" or active eq true', true],
  ['name.givenName sw "a" and name.givenName ew "DA"', true],
  ['name.givenName sw "da" or name.givenName ew "ad" or name.givenName co "x"', false],
  ['name.givenName gt "ab" and name.givenName lt "b" and name.givenName le "ada"', true],
  ['name.givenName gt "ada" or name.givenName lt "ada" or name.givenName ge "b" or name.givenName le "ab"', false],
  ["title eq null and externalId ne null", true],
  ["externalId eq null or title gt null or active gt true or externalId lt 1", false],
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

test("a request has at least one operation, and operations, filters and names have their limits", () => {
  const patch = (count: number) => () => applyPatch({}, { Operations: times(count, () => ({ op: "remove", path: "a" })) });
  const filter = (length: number) => () => parseFilter(`a eq "${"x".repeat(length - 7)}"`);
  const name = (length: number) => () => lookupKeys({ userName: "x".repeat(length) }, "userName");
  const size = (bytes: number) => () => lookupKeys({ n: "x", a: `é${"x".repeat(bytes - 18)}` }, "n");
  for (const [of, limit] of [
    [patch, LIMITS.scimOperations],
    [filter, LIMITS.scimFilterLength],
    [name, LIMITS.scimNameLength],
    [size, LIMITS.directoryEntryBytes],
  ] as const) {
    expect(of(limit)).not.toThrow();
    expect(of(limit + 1)).toThrow();
  }
  expect(patch(0)).toThrow("must list the changes");
  expect(() => lookupKeys({ userName: " " }, "userName")).toThrow("is required");
});

test("attributes are stored as responses spell them, without those of the gateway and the password", () => {
  const sent = { ID: "1", meta: {}, schemas: [], groups: [], Password: "x", title: null, USERNAME: "ada", emails: [{ primary: "maybe" }] };
  expect(storedAttributes(sent)).toEqual({ userName: "ada", emails: [{ primary: false }] });
});

test("a filter demands a value only by eq and and, and reads the attributes of all its parts", () => {
  const filter = parseFilter('a eq "1" and (b eq "2" or c pr) and d sw "3" and not (Members eq "4")');
  expect([demandedValues(filter), reads(filter, "members"), reads(filter, "e")]).toEqual([{ a: "1" }, true, false]);
  expect([matches(parseFilter("a pr"), { a: "" }), matches(parseFilter('id eq "a"'), { id: "A" })]).toEqual([false, false]);
});

test("the address of a user is the primary one, that at work, another or the user name, in exactly a confirmed domain", () => {
  const foreign = ["a@sub.acme.example", "a@notacme.example", "a@b@acme.example", "a b@acme.example", "@acme.example"];
  const emails = [{ value: "other@acme.example" }, WORK, { value: "first@acme.example", primary: true }];
  const of = (count: number) =>
    preferredAddress({ userName: "name@acme.example", emails: [...foreign.map((value) => ({ value })), ...emails.slice(0, count)] }, [
      "acme.example",
    ]);
  expect([3, 2, 1, 0].map(of)).toEqual(["first", "ada", "other", "name"].map((name) => `${name}@acme.example`));
});

test("the name of a user is the first one that an account can have", () => {
  const name = { formatted: "Dr Quill", givenName: "Ada", familyName: "Quill" };
  const longest = "x".repeat(200);
  const names = [longest, `${longest}x`, " ", "a\0"].map((displayName) => displayNameOf({ displayName, name }));
  expect(names).toEqual([longest, "Dr Quill", "Dr Quill", "Dr Quill"]);
  expect([displayNameOf({ name: { ...name, formatted: "" } }), displayNameOf({})]).toEqual(["Ada Quill", null]);
});
