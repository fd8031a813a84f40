import { once } from "node:events";
import { appendFileSync, globSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { dirname } from "node:path";
import { json } from "node:stream/consumers";
import { afterAll, beforeAll, expect, test } from "vitest";
import { buildGo, buildJava, type Command, outputOf } from "../../clients/testing/toolchains.ts";
import { readInput } from "../../concordance/api/request-input.ts";
import type { RouteRow } from "../../generated/concordance/routes.ts";
import { testWith } from "../test/needs.ts";
import { goProgram } from "./emit/go/sample.ts";
import { javaProgram } from "./emit/java/sample.ts";
import type { OpenApi } from "./openapi.ts";
import { ENDPOINT_FILE } from "./test/new-endpoint.ts";
import { RepositoryCopy } from "./test/repository-copy.ts";

/* Each SDK reads a value from the generated serializers, and sends it back to the generated validators. */

const CAT = { kind: "cat", type: 1, seq: "a" };
const VALUE = {
  ...Object.fromEntries(
    "class self from func default constructor getName URL @type __typename wire-name".split(" ").map((name) => [name, name]),
  ),
  hashCode: 1,
  isOpen: true,
  xAxis: 1.5,
  "2fa": true,
  größe: 2,
  langs: ["c", "c++", "c#", "日本", 'a"b\\'],
  level: 2,
  dog: { friend: CAT, kind: "dog", type: 2, seq: "b" },
  animals: { tom: CAT },
  wrapped: { kind: "old", value: { name: "a" } },
  tree: ["a", ["b", []]],
  box: { value: { value: [1] } },
  pair: ["a", 1],
  either: 1,
  nothing: null,
  cleared: null,
  gaps: [1, null],
  anything: { a: [null] },
  empty: {},
  raw: "AAE=",
  at: "2030-01-02T03:04:05.678Z",
  count: 1,
};
const INPUT = { select: "a", caller: 7, names: ["a,b", "c &d"], levels: [2], flags: [true], forward: true, body: { ...VALUE, size: 3 } };

let copy: RepositoryCopy;
let routes: RouteRow[];
let url: string;
const received: { target: string; body: unknown }[] = [];
const route = (name: string) => routes.find(({ operation }) => operation === `Awkward.${name}`) as RouteRow;
const read = (pattern: string) =>
  globSync(copy.path(pattern))
    .map((path) => readFileSync(path, "utf8"))
    .join("");
const server = createServer(async (request, response) => {
  if (request.method === "PUT") received.push({ target: request.url ?? "", body: await json(request) });
  response.setHeader("content-type", "application/json");
  response.end(request.method === "PUT" ? '{"value":[]}' : route("list").serializers[200]?.(VALUE as never));
});

beforeAll(async () => {
  copy = await RepositoryCopy.make();
  appendFileSync(copy.path(ENDPOINT_FILE), read("scripts/generate/test/awkward.tsp"));
  await outputOf(copy.root, [process.execPath, "scripts/generate/main.ts"]);
  routes = (await import(copy.path("generated/gateway/routes.ts"))).ROUTES;
  await once(server.listen(0, "127.0.0.1"), "listening");
  url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
});

afterAll(async () => {
  server.close();
  await copy[Symbol.asyncDispose]();
});

function inputOf({ target, body }: { target: string; body: unknown }): unknown {
  const [path = "", query = ""] = target.split("?");
  const [select, options] = path.split("/").slice(-2);
  return readInput(route("import"), { path: { select, options }, query, headers: {}, body });
}

async function expectRoundTrip(command: Command): Promise<void> {
  received.length = 0;
  await outputOf(copy.root, command);
  expect(received.map(inputOf)).toEqual([INPUT]);
}

function write(path: string, content: string): string {
  mkdirSync(dirname(copy.path(path)), { recursive: true });
  writeFileSync(copy.path(path), content);
  return copy.path(path);
}

test("TypeScript compiles and makes the round trip", async () => {
  const main = write(
    "trip/main.ts",
    `import { RestClient } from "../clients/typescript/src/index.ts";
    const { awkward } = new RestClient({ url: "${url}" });
    const { body } = await awkward.list();
    await awkward.import({ select: "a", caller: 7, names: ["a,b", "c &d"], levels: [2], forward: true, body });`,
  );
  const config = write(
    "trip/tsconfig.json",
    JSON.stringify({ extends: "../tsconfig.json", include: [main, "../generated/gateway/routes.ts"] }),
  );
  await outputOf(copy.root, [process.execPath, "node_modules/typescript/bin/tsc", "--noEmit", "--singleThreaded", "-p", config]);
  await expectRoundTrip([process.execPath, main]);
});

testWith("PYTHON_ENVIRONMENT")("Python makes the round trip", async () => {
  const main = write(
    "clients/python/src/trip.py",
    `import re
from diminuendo import SyncRestClient
names = {"class": "class_", "self": "self_", "from": "from_", "2fa": "_2fa", "@type": "_type", "__typename": "_typename", "größe": "gr_e"}
with SyncRestClient("${url}") as rest:
    body = {names.get(key, re.sub("-|(?<=[a-z])(?=[A-Z])", "_", key).lower()): value for key, value in rest.awkward.list().items()}
    rest.awkward.import_(select="a", options=7, names=["a,b", "c &d"], level_in=[2], forward=True, **body)`,
  );
  await expectRoundTrip([`${process.env["PYTHON_ENVIRONMENT"]}/bin/python`, main]);
});

testWith("Go")("Go is formatted, compiles and makes the round trip", async () => {
  const statements = `body, err := client.Awkward.List(ctx)
    if err != nil { log.Fatal(err) }
    body.Langs[1], body.Dog.Friend.(*diminuendo.Cat).Kind = diminuendo.LangCPlusPlus, ""
    params := diminuendo.AwkwardImportParams{Names: []string{"a,b", "c &d"}, Levels: []int64{2}, Forward: new(true)}
    if _, err = client.Awkward.Import(ctx, "a", 7, *body, params); err != nil { log.Fatal(err) }`;
  const build = await buildGo(copy.path("go"), { trip: goProgram(statements, url) }, copy.path("clients/go"));
  await expectRoundTrip(build.program("trip"));
  expect(await outputOf(copy.root, ["gofmt", "-d", "clients/go"])).toBe("");
});

testWith("Java")("Java compiles without warnings and makes the round trip", async () => {
  const statements = `var body = client.awkward().list();
    body.langs().set(2, Lang.C_SHARP);
    var params = AwkwardImportParams.builder().names(List.of("a,b", "c &d")).levels(List.of(2L)).forward(true).build();
    client.awkward().import_("a", 7, body, params);`;
  const build = await buildJava(copy.path("java"), { trip: javaProgram(statements, url) }, copy.path("clients/java"));
  await expectRoundTrip(build.program("trip"));
});

test.each(["", "level-in=", "level-in=1,2", "level-in=1&level-in=3", "level-in=1e0", "level-in=1&forward=true&forward=true"])(
  "the server rejects the query %j",
  (query) => {
    expect(() => inputOf({ target: `/a/7?${query}`, body: { ...VALUE } })).toThrow(expect.objectContaining({ code: "INVALID_REQUEST" }));
  },
);

test("OpenAPI describes a list as a repeated parameter", () => {
  const { paths, components } = JSON.parse(read("generated/openapi/gateway.json")) as OpenApi;
  const own = paths["/api/v1/awkward/{select}/{options}"]?.["put"]?.parameters ?? [];
  const repeated = [...Object.values(components.parameters ?? {}), ...own].filter(({ explode }) => explode);
  expect(repeated.map(({ name }) => name)).toEqual(expect.arrayContaining(["names", "level-in", "flags"]));
});

test("a response keeps each of its types", () => {
  expect(read("clients/typescript/src/generated/rest-resources.ts").includes("Answer<Position | Old>")).toBe(true);
});

test("a time is escaped, because no validator checks its format", () => {
  const value = { ...VALUE, at: '","added":"' };
  expect(JSON.parse(route("list").serializers[200]?.(value as never) ?? "").at).toBe(value.at);
});
