import { expect, test } from "vitest";
import { $lib, OUTPUT_DIAGNOSTICS } from "../src/lib.ts";
import { chat, complaints, diagnosed } from "./compile.ts";

const REPLY = '@event model Done { type: "done" }';
const COMPLETE = '@message @handledBy("desk") @reply(Done)';
const RESULT = "model Rung {}";
const METHOD = '@rpcMethod("ring") @returns(Rung) @access(Access.none) @repeatable(Repeat.read)';
const RIGHT = "@permissions enum Right { ring }";
const UNDECLARED = "has no permission. Add @permission, or @publicAccess if every authenticated caller may use it.";
const NO_LEVEL = "has no @access, so it requires no permission. Write @access(Access.none) if anyone may call it.";
const NO_SUCH_VALUE =
  "but the property has no such value. All of a message's @permissionWhen name the same property, a union of string literals.";
const UNIQUE = "Messages must have different names; events with the same name must differ in a literal or a required property.";
const ENTRY = "sessionId: string; seq: safeint; ts: safeint;";

/** A mistake in a spec, with the closest correct version. */
interface Case {
  code: keyof typeof $lib.diagnostics;
  what: string;
  wrong: string;
  right: string;
  /** Expected diagnostic. */
  says: string;
}

const SECOND = (name: string) => `@protocol(#{ name: "${name}" }) namespace Tower {}`;

const CASES: Case[] = [
  {
    code: "duplicate-protocol",
    what: "two protocols that would write the same files",
    wrong: SECOND("chat"),
    right: SECOND("tower"),
    says: 'Two protocols are both called "chat". Their names are those of the generated files.',
  },
  {
    code: "no-type-literal",
    what: "an event without a type",
    wrong: "@event model Rang { bell: string }",
    right: '@event model Rang { type: "rang"; bell: string }',
    says: '"Rang" requires a property "type" with a string literal, which is its name on the wire.',
  },
  {
    code: "no-type-literal",
    what: "a type that may be anything",
    wrong: "@event model Rang { type: string }",
    right: '@event model Rang { type: "rang" }',
    says: '"Rang" requires a property "type" with a string literal, which is its name on the wire.',
  },
  {
    code: "duplicate-type",
    what: "two events of one name",
    wrong: '@event model Rang { type: "rang" } @event model Knocked { type: "rang" }',
    right: '@event model Rang { type: "rang" } @event model Knocked { type: "knocked" }',
    says: `"rang" already names Rang. ${UNIQUE}`,
  },
  {
    code: "duplicate-type",
    what: "a message and an event may share a name, two messages may not",
    wrong: `${REPLY} ${COMPLETE} model Ring { type: "done" } ${COMPLETE} model Knock { type: "done" }`,
    right: `${REPLY} ${COMPLETE} model Ring { type: "done" }`,
    says: `"done" already names Ring. ${UNIQUE}`,
  },
  {
    code: "duplicate-type",
    what: "two events that differ only in what may be missing",
    wrong: '@event model Rang { type: "rang"; bell: string } @event model Knocked { type: "rang"; bell: string; door?: string }',
    right: '@event model Rang { type: "rang"; bell: string } @event model Knocked { type: "rang"; bell: string; door: string }',
    says: `"rang" already names Rang. ${UNIQUE}`,
  },
  {
    code: "duplicate-type",
    what: "two events that share a word of a literal",
    wrong: '@event model Rang { type: "rang"; how: "once" | "twice" } @event model Tolled { type: "rang"; how: "twice" }',
    right: '@event model Rang { type: "rang"; how: "once" } @event model Tolled { type: "rang"; how: "twice" }',
    says: `"rang" already names Rang. ${UNIQUE}`,
  },
  {
    code: "no-type-literal",
    what: "an event without the property that names it",
    wrong: '@event @typeProperty("channel") model Rang { type: "rang" }',
    right: '@event @typeProperty("channel") model Rang { channel: "rang" } @event @typeProperty(null) model Tolled { bell: string }',
    says: '"Rang" requires a property "channel" with a string literal, which is its name on the wire.',
  },
  {
    code: "no-handler",
    what: "a message that nobody handles, though others are handled",
    wrong: `${REPLY} ${COMPLETE} model Knock { type: "knock" } @message model Ring { type: "ring" }`,
    right: `${REPLY} @message model Knock { type: "knock" } @message model Ring { type: "ring" }`,
    says: '"Ring" has no @handledBy. Assign it to a handler interface.',
  },
  {
    code: "no-permission",
    what: "a message about a session that anyone may send",
    wrong: `${REPLY} ${COMPLETE} @sessionScoped model Ring { type: "ring"; sessionId: string }`,
    right: `${REPLY} ${RIGHT} ${COMPLETE} @sessionScoped @permission(Right.ring) model Ring { type: "ring"; sessionId: string }`,
    says: '"Ring" is @sessionScoped but has neither @permission nor @permissionWhen. Declare the required permission.',
  },
  {
    code: "no-permission",
    what: "a permission that depends on a field is one",
    wrong: `${REPLY} ${COMPLETE} @sessionScoped model Ring { type: "ring"; sessionId: string; how: "once" }`,
    right: `${REPLY} ${RIGHT} ${COMPLETE} @sessionScoped @permissionWhen("how", "once", Right.ring) model Ring { type: "ring"; sessionId: string; how: "once" }`,
    says: '"Ring" is @sessionScoped but has neither @permission nor @permissionWhen. Declare the required permission.',
  },
  {
    code: "undeclared-access",
    what: "a message without a permission",
    wrong: `${RIGHT} @message model Ring { type: "ring" }`,
    right: `${RIGHT} @message @publicAccess model Ring { type: "ring" } @message @beforeAuthentication model Enter { type: "enter" }`,
    says: `"Ring" ${UNDECLARED}`,
  },
  {
    code: "undeclared-access",
    what: "an operation without a permission, which an access level does not replace",
    wrong: `${RIGHT} interface Bells { @access(Access.write) ring(): void }`,
    right: `${RIGHT} op Base<T>(): T; interface Bells { @permission(Right.ring) ring is Base<void> }`,
    says: `"Bells.ring" ${UNDECLARED}`,
  },
  {
    code: "undeclared-access",
    what: "an operation that needs no token only optionally",
    wrong: `using TypeSpec.Http; ${RIGHT} @useAuth(NoAuth | BearerAuth) op ring(): void;`,
    right: `using TypeSpec.Http; ${RIGHT} @useAuth(NoAuth) interface Bells { ring(): void } @route("/melt") @forOperators op melt(): void;`,
    says: `"ring" ${UNDECLARED}`,
  },
  {
    code: "undeclared-access",
    what: "a permission that depends on an optional property",
    wrong: `${RIGHT} @message @permissionWhen("how", "once", Right.ring) model Ring { type: "ring"; how?: "once" }`,
    right: `${RIGHT} @message @permissionWhen("how", "once", Right.ring) model Ring { type: "ring"; how?: "once" = "once" }`,
    says: '"Ring" has no permission if the property of its @permissionWhen is absent. Add @permission, or give the property a default.',
  },
  {
    code: "undeclared-access",
    what: "a method of a protocol with permissions",
    wrong: `${RIGHT} @rpcMethod("ring") @returns(null) model Ring {}`,
    right: `${RIGHT} @rpcMethod("ring") @returns(null) @sentBy(Sender.server) model Ring {}`,
    says: `"Ring" ${NO_LEVEL}`,
  },
  {
    code: "undeclared-access",
    what: "an operation of a protocol with access levels",
    wrong: `${RESULT} ${METHOD} model Ring {} op melt(): void;`,
    right: `${RESULT} ${METHOD} model Ring {} @access(Access.write) op melt(): void;`,
    says: `"melt" ${NO_LEVEL}`,
  },
  {
    code: "conflicting-access",
    what: "a permission of an operation without authentication",
    wrong: `using TypeSpec.Http; ${RIGHT} @useAuth(NoAuth) interface Bells { @permission(Right.ring) ring(): void }`,
    right: `using TypeSpec.Http; ${RIGHT} @useAuth(NoAuth) interface Bells { @useAuth(BearerAuth) @permission(Right.ring) ring(): void }`,
    says: '"Bells.ring" is restricted by a permission or to operators, but @useAuth(NoAuth) opens it to everybody. Remove one of them.',
  },
  {
    code: "conflicting-access",
    what: "a permission of a message before authentication",
    wrong: `${RIGHT} @message @beforeAuthentication @permission(Right.ring) model Ring { type: "ring" }`,
    right: `${RIGHT} @message @permission(Right.ring) model Ring { type: "ring" }`,
    says: '"Ring" is restricted by a permission or to operators, but @beforeAuthentication opens it to everybody. Remove one of them.',
  },
  {
    code: "uncovered-value",
    what: "a value that would be open to everyone",
    wrong: `${REPLY} ${RIGHT} ${COMPLETE} @permissionWhen("how", "once", Right.ring) model Ring { type: "ring"; how: "once" | "twice" }`,
    right: `${REPLY} ${RIGHT} ${COMPLETE} @permissionWhen("how", "once", Right.ring) @permissionWhen("how", "twice", Right.ring) model Ring { type: "ring"; how: "once" | "twice" }`,
    says: '"Ring" has no permission for how "twice". Every value requires one.',
  },
  {
    code: "unknown-value",
    what: "a permission for what cannot be said",
    wrong: `${REPLY} ${RIGHT} ${COMPLETE} @permissionWhen("how", "once", Right.ring) @permissionWhen("how", "twice", Right.ring) model Ring { type: "ring"; how: "once" }`,
    right: `${REPLY} ${RIGHT} ${COMPLETE} @permissionWhen("how", "once", Right.ring) model Ring { type: "ring"; how: "once" }`,
    says: `"Ring" has a permission for how "twice", ${NO_SUCH_VALUE}`,
  },
  {
    code: "unknown-value",
    what: "permissions that depend on two properties",
    wrong: `${REPLY} ${RIGHT} ${COMPLETE} @permissionWhen("how", "once", Right.ring) @permissionWhen("who", "me", Right.ring) model Ring { type: "ring"; how: "once"; who: "me" }`,
    right: `${REPLY} ${RIGHT} ${COMPLETE} @permissionWhen("how", "once", Right.ring) model Ring { type: "ring"; how: "once"; who: "me" }`,
    says: `"Ring" has a permission for who "me", ${NO_SUCH_VALUE}`,
  },
  {
    code: "unknown-value",
    what: "a permission that depends on free text",
    wrong: `${REPLY} ${RIGHT} ${COMPLETE} @permissionWhen("how", "once", Right.ring) model Ring { type: "ring"; how: string }`,
    right: `${REPLY} ${RIGHT} ${COMPLETE} @permission(Right.ring) model Ring { type: "ring"; how: string }`,
    says: `"Ring" has a permission for how "once", ${NO_SUCH_VALUE}`,
  },
  {
    code: "not-an-event",
    what: "a reply that is no event",
    wrong: 'model Done { type: "done" } @message @handledBy("desk") @reply(Done) model Ring { type: "ring" }',
    right: `${REPLY} ${COMPLETE} model Ring { type: "ring" }`,
    says: '"Done" is not an @event, so it cannot be a reply or an announcement.',
  },
  {
    code: "not-an-event",
    what: "an announcement that is no event",
    wrong: `${REPLY} model Rang { type: "rang" } ${COMPLETE} @announces(Rang, Topic.tenant) model Ring { type: "ring" }`,
    right: `${REPLY} @event model Rang { type: "rang" } ${COMPLETE} @announces(Rang, Topic.tenant) model Ring { type: "ring" }`,
    says: '"Rang" is not an @event, so it cannot be a reply or an announcement.',
  },
  {
    code: "durable-fields",
    what: "a durable event without a place in the log",
    wrong: '@event @durable model Rang { type: "rang"; sessionId: string; ts: safeint }',
    right: `@event @durable model Rang { type: "rang"; ${ENTRY} }`,
    says: '"Rang" is @durable but has no "seq". Durable events require sessionId, seq and ts.',
  },
  {
    code: "not-durable",
    what: "a union that holds a passing event",
    wrong: `${REPLY} @event @durable model Rang { type: "rang"; ${ENTRY} } @everyDurable union Log { Rang, Done }`,
    right: `${REPLY} @event @durable model Rang { type: "rang"; ${ENTRY} } @everyDurable union Log { Rang }`,
    says: "The union contains Chat.Done, which is not a durable event.",
  },
  {
    code: "not-durable",
    what: "a union that holds no event at all",
    wrong: '@everyDurable union Log { "rang" }',
    right: "@everyDurable union Log {}",
    says: 'The union contains "rang", which is not a durable event.',
  },
  {
    code: "no-number",
    what: "a limit without a number",
    wrong: "@limits enum Limit { bells }",
    right: "@limits enum Limit { bells: 3 }",
    says: '"bells" requires a number, for example bells: 42.',
  },
  {
    code: "no-number",
    what: "a close code that is a word",
    wrong: '@closeCodes enum Farewell { SHOWN_OUT: "shown out" }',
    right: "@closeCodes enum Farewell { SHOWN_OUT: 4403 }",
    says: '"SHOWN_OUT" requires a number, for example SHOWN_OUT: 42.',
  },
  {
    code: "no-status",
    what: "an error code without a status, though another has one",
    wrong: "@errorCodes enum Fault { @httpStatus(404) NO_DOOR, NO_BELL }",
    right: "@errorCodes enum Fault { NO_DOOR, NO_BELL }",
    says: 'Error code "NO_BELL" has no @httpStatus.',
  },
  {
    code: "no-path",
    what: "a WebSocket that is nowhere",
    wrong: "@sockets enum Socket { bells }",
    right: '@sockets enum Socket { bells: "/bells" }',
    says: 'Socket "bells" requires a path, for example bells: "/path".',
  },
  {
    code: "duplicate-method",
    what: "two methods of one name",
    wrong: `${RESULT} ${METHOD} model Ring {} ${METHOD} model Knock {}`,
    right: `${RESULT} ${METHOD} model Ring {}`,
    says: '"ring" already names Ring. Names of methods and notifications must be unique.',
  },
  {
    code: "duplicate-method",
    what: "a notification with the name of a method",
    wrong: `${RESULT} ${METHOD} model Ring {} @rpcNotification("ring") model Rang {}`,
    right: `${RESULT} ${METHOD} model Ring {} @rpcNotification("rang") model Rang {}`,
    says: '"ring" already names Ring. Names of methods and notifications must be unique.',
  },
  {
    code: "no-result",
    what: "a method that results in nothing",
    wrong: '@rpcMethod("ring") @access(Access.none) @repeatable(Repeat.read) model Ring {}',
    right: `${RESULT} ${METHOD} model Ring {}`,
    says: '"Ring" is an @rpcMethod without @returns. Write @returns(null) if it returns nothing.',
  },
  {
    code: "no-access",
    what: "a method that does not say who may call it, though another does",
    wrong: `${RESULT} ${METHOD.replace("ring", "knock")} model Knock {} @rpcMethod("ring") @returns(Rung) @repeatable(Repeat.read) model Ring {}`,
    right: `${RESULT} @rpcMethod("knock") @returns(Rung) model Knock {} @rpcMethod("ring") @returns(Rung) model Ring {}`,
    says: '"Ring" is an @rpcMethod without @access. Write @access(Access.none) if anyone may call it.',
  },
  {
    code: "no-repetition",
    what: "a method that does not say when it may be repeated, though another does",
    wrong: `${RESULT} ${METHOD.replace("ring", "knock")} model Knock {} @rpcMethod("ring") @returns(Rung) @access(Access.none) model Ring {}`,
    right: `${RESULT} @rpcMethod("knock") @returns(null) @access(Access.none) model Knock {} @rpcMethod("ring") @returns(null) @access(Access.none) model Ring {}`,
    says: '"Ring" is an @rpcMethod without @repeatable. Declare when a call can be repeated after its response was lost.',
  },
  {
    code: "no-rpc-code",
    what: "an error code without a number, where there are methods",
    wrong: `${RESULT} ${METHOD} model Ring {} @errorCodes enum Fault { @httpStatus(404) NO_BELL }`,
    right: `${RESULT} ${METHOD} model Ring {} @errorCodes enum Fault { @httpStatus(404) @rpcCode(-32004) NO_BELL }`,
    says: 'Error code "NO_BELL" has no @rpcCode, which is required in a protocol with methods.',
  },
  {
    code: "not-an-error-code",
    what: "a method that ends with something that is no error",
    wrong: `${RESULT} enum Fault { NO_BELL } ${METHOD} @raises(Fault.NO_BELL) model Ring {}`,
    right: `${RESULT} @errorCodes enum Fault { @httpStatus(404) @rpcCode(-32004) NO_BELL } ${METHOD} @raises(Fault.NO_BELL) model Ring {}`,
    says: '"NO_BELL" is not a member of an @errorCodes enum.',
  },
  {
    code: "no-place",
    what: "a parameter that is nowhere in the request",
    wrong: '@sockets enum Socket { @parameters(Tower) tower: "/tower" } model Tower { name: string }',
    right: '@sockets enum Socket { @parameters(Tower) tower: "/tower" } model Tower { @TypeSpec.Http.query name: string }',
    says: 'Parameter "name" of socket "tower" requires @query, @header, or @path and its name in the path of the socket.',
  },
  {
    code: "no-parameter",
    what: "a path with a place for a parameter that there is not",
    wrong: '@sockets enum Socket { @parameters(Tower) tower: "/towers/{name}" } model Tower { @TypeSpec.Http.query name: string }',
    right: '@sockets enum Socket { @parameters(Tower) tower: "/towers/{name}" } model Tower { @TypeSpec.Http.path name: string }',
    says: 'The path of socket "tower" contains {name}, but its @parameters have no @path property "name".',
  },
  {
    code: "no-needs",
    what: "a member of an access table that says nothing of what it needs",
    wrong: `${RIGHT} @accessTable enum Bells { @needs(Right.ring) high, low }`,
    right: `${RIGHT} @accessTable enum Bells { @needs(Right.ring) high, @needs low }`,
    says: '"low" is in an @accessTable but has no @needs. Write @needs() if anyone may use it.',
  },
  {
    code: "unknown-property",
    what: "an exclusion of what is not there",
    wrong: '@notTogether("high", "low") model Bell { high?: string }',
    right: '@notTogether("high", "low") model Bell { high?: string; low?: string }',
    says: '"Bell" excludes "low" in @notTogether, but has no such optional property.',
  },
  {
    code: "unknown-property",
    what: "an exclusion of what must be there",
    wrong: '@notTogether("high", "low") model Bell { high?: string; low: string }',
    right: '@notTogether("high", "low") model Bell { high?: string; low?: string }',
    says: '"Bell" excludes "low" in @notTogether, but has no such optional property.',
  },
  {
    code: "no-session-property",
    what: "a message whose session is named nowhere",
    wrong: `${REPLY} ${RIGHT} ${COMPLETE} @sessionScoped("room") @permission(Right.ring) model Ring { type: "ring"; sessionId: string }`,
    right: `${REPLY} ${RIGHT} ${COMPLETE} @sessionScoped("room") @permission(Right.ring) model Ring { type: "ring"; room: string }`,
    says: '"Ring" is @sessionScoped but has no property "room".',
  },
  {
    code: "no-session-property",
    what: "an operation whose session is named nowhere",
    wrong: '@TypeSpec.Http.route("/bells") @sessionScoped op ring(): void;',
    right: '@TypeSpec.Http.route("/bells/{sessionId}") @sessionScoped op ring(@TypeSpec.Http.path sessionId: string): void;',
    says: '"ring" is @sessionScoped but has no property "sessionId".',
  },
  {
    code: "unsupported-type",
    what: "an enum that allows no value",
    wrong: "enum Bell {} @published model Tower { bell: Bell }",
    right: "enum Bell { high } @published model Tower { bell: Bell }",
    says: "JSON Schema cannot describe this: enum without members.",
  },
  {
    code: "unsupported-type",
    what: "a template instance that holds itself: it has no name to refer to",
    wrong: "model Chain<T> { value: T; next?: Chain<T> } @published model Tower { bells: Chain<string> }",
    right: "model Chain { value: string; next?: Chain } @published model Tower { bells: Chain }",
    says: "JSON Schema cannot describe this: recursive type without a name.",
  },
  {
    code: "unsupported-type",
    what: "a type without values as the element of an array",
    wrong: "@published model Tower { bells: never[] }",
    right: "@published model Tower { bells: unknown[] }",
    says: 'JSON Schema cannot describe this: "never".',
  },
  {
    code: "unsupported-value",
    what: "a default that changes",
    wrong: "@published model Tower { at?: plainTime = plainTime.now() }",
    right: '@published model Tower { at?: plainTime = plainTime.fromISO("12:00:00") }',
    says: `"at" has a value without a JSON form: Cannot serialize scalar 'plainTime' with constructor 'now'. Supported constructors: fromISO`,
  },
  {
    code: "unsupported-value",
    what: "a default that would be rounded",
    wrong: "@published model Tower { bells?: uint64 = 18446744073709551615 }",
    right: "@published model Tower { @encode(string) bells?: uint64 = 18446744073709551615 }",
    says: '"bells" has a value without a JSON form: JavaScript rounds 18446744073709551615.',
  },
  {
    code: "invalid-pattern",
    what: "a pattern of another language",
    wrong: '@published model Tower {\n#suppress "invalid-pattern-regex" ""\n@pattern("(?>a)") bell: string }',
    right: '@published model Tower { @pattern("^\\\\_a$") bell: string }',
    says: '"(?>a)" is not a valid regular expression in JavaScript.',
  },
  {
    code: "name-clash",
    what: "two types of one name",
    wrong:
      "model Bell { tone: string } namespace Old { model Bell { weight: float32 } } @published model Tower { new: Bell; old: Old.Bell }",
    right:
      "model Bell { tone: string } namespace Old { model OldBell { weight: float32 } } @published model Tower { new: Bell; old: Old.OldBell }",
    says: 'Two types of this protocol are both called "Bell".',
  },
  {
    code: "no-sentence",
    what: "a requirement that says nothing",
    wrong: '@requirements("tower") enum Rules { `BELL-1` }',
    right: '@requirements("tower") enum Rules { /** The bell rings. */ `BELL-1` }',
    says: 'Requirement "BELL-1" has no doc comment. The doc comment is the text of the requirement.',
  },
  {
    code: "duplicate-requirement",
    what: "an id that stands for two requirements",
    wrong:
      '@requirements("tower") enum Rules { /** It rings. */ `BELL-1` } @requirements("steeple") enum More { /** It tolls. */ `BELL-1` }',
    right:
      '@requirements("tower") enum Rules { /** It rings. */ `BELL-1` } @requirements("steeple") enum More { /** It tolls. */ `BELL-2` }',
    says: '"BELL-1" is already a requirement of Rules. Ids are permanent and must be unique.',
  },
];

test("every diagnostic is triggered here, but for those about what is asked for", () => {
  const others = Object.keys($lib.diagnostics).filter((code) => !(code in OUTPUT_DIAGNOSTICS));
  expect([...new Set(CASES.map(({ code }) => code))].sort()).toEqual(others.sort());
});

test.each(CASES)("$code: $what", async ({ code, wrong, right, says }) => {
  expect(await diagnosed(chat(wrong))).toEqual([code]);
  expect(await complaints(chat(wrong))).toEqual([says]);
  expect(await diagnosed(chat(right))).toEqual([]);
});

test("only diagnostics about access are warnings, so that specs without the marker still generate", () => {
  const warnings = Object.entries($lib.diagnostics).filter(([, { severity }]) => severity !== "error");
  expect(warnings.map(([code]) => code)).toEqual(["undeclared-access", "conflicting-access"]);
});

test.each(["sessionId", "seq", "ts"])("a durable event without %s is told so", async (missing) => {
  const fields = ["sessionId: string", "seq: safeint", "ts: safeint"].filter((field) => !field.startsWith(`${missing}:`));
  expect(await complaints(chat(`@event @durable model Rang { type: "rang"; ${fields.join("; ")} }`))).toEqual([
    `"Rang" is @durable but has no "${missing}". Durable events require sessionId, seq and ts.`,
  ]);
});

const TWO_PROTOCOLS = (first: string, second: string) => `
  ${chat(first)}
  @protocol(#{ name: "tower", version: 1, supportedVersions: #[1], subprotocolPrefix: "tower.v" })
  namespace Tower { ${second} }
`;

test("two protocols of one program may use the same words", async () => {
  const spec = `${REPLY} ${COMPLETE} model Ring { type: "ring" }`;
  expect(await diagnosed(TWO_PROTOCOLS(spec, spec))).toEqual([]);
});

test("methods of two protocols may be called the same, and errors need numbers only where there are methods", async () => {
  const spec = `${RESULT} ${METHOD} model Ring {}`;
  expect(await diagnosed(TWO_PROTOCOLS(spec, spec))).toEqual([]);
  expect(await diagnosed(TWO_PROTOCOLS(spec, "@errorCodes enum Fault { @httpStatus(404) NO_BELL }"))).toEqual([]);
});

test("a union names the durable events of its own protocol only", async () => {
  const spec = `@event @durable model Rang { type: "rang"; ${ENTRY} } @everyDurable union Log { Rang }`;
  expect(await diagnosed(TWO_PROTOCOLS(spec, spec))).toEqual([]);
  const strange = `@event @durable model Tolled { type: "tolled"; ${ENTRY} }`;
  expect(await diagnosed(TWO_PROTOCOLS(spec, strange))).toEqual([]);
});
