import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { SETTINGS } from "../config/flags.ts";
import { readOptions } from "../config/options.ts";
import { blocksOf, Walk } from "../testing/page-walk.ts";

const ROOT = fileURLToPath(new URL("../../", import.meta.url));
const PAGE = "concordance/README.md";
const README = await readFile(join(ROOT, PAGE), "utf8");

const blocks = (heading: string) => blocksOf(PAGE, heading);

test("the quick start works, and data survives a restart", async () => {
  const [first = "", second = ""] = blocks("Quick start");
  const walk = await Walk.begin({ withNpm: true });
  // Use a free port instead of the default one.
  await walk.nodes(first.replace("--bootstrap", "--bootstrap --listen 127.0.0.1:4100"));
  const asking = `export CONCORDANCE_URL=127.0.0.1:4100\n${second}`;
  const printed = await walk.shell(asking);
  expect(printed).toContain("tenant:acme/settings theme: version 1, revision 1\n");
  expect(printed).toContain('\n"dark"\n');
  expect(printed).toContain("tenant:acme/settings theme: version 2, revision 2\n");
  expect(printed).toContain('\ntheme\t"light"\n');
  expect(printed).toContain(" leads in term ");
  await walk.nodes(first.replace("--bootstrap", "--listen 127.0.0.1:4100"));
  expect(await walk.shell("npm run concordance -- get tenant:acme/settings theme")).toContain('"light"');
});

test("the walk through a cluster works: start, upgrade, backup and restore", async () => {
  const walk = await Walk.begin();
  const [three = "", ask = ""] = blocks("Three nodes");
  await walk.nodes(three);
  await walk.shell(ask.split("\n")[0] ?? "");
  await walk.voters("n1", "n2", "n3");
  expect(await walk.shell(ask)).toContain("tenant:acme/settings theme: version 1");

  for (const block of blocks("Command line")) await walk.shell(block);
  const answers = await walk.shell(blocks("REST").join("\n"));
  expect(answers).toContain('"key":"locale","value":"de","version":1');
  expect(answers).toContain('"results":[{"op":"check","version":1},{"op":"set","version":1}]');
  expect(answers.match(/"op":"set"/g)?.length).toBeGreaterThan(3);

  const [watch = ""] = blocks("Watching");
  const watched = await walk.shell(watch.replace("npm run", "timeout -s INT 5 npm run").replace(/$/m, " || true"));
  expect(watched).toMatch(/set tenant:acme\/settings theme "dark" \(version 1, by api\)\n/);

  const [others = "", change = "", last = ""] = blocks("Rolling upgrade");
  await walk.nodes(others);
  expect(await walk.shell(change)).toContain("n2 is now the leader.");
  await walk.nodes(last);
  await walk.voters("n1", "n2", "n3");

  const [backup = "", restore = "", begin = ""] = blocks("Backup and restore");
  expect(await walk.shell(backup)).toContain(", verified\n");
  expect(await walk.shell(restore)).toMatch(/: revision \d{16},/);
  await walk.nodes(begin);
  const there = `npm run concordance -- get tenant:acme/settings theme --url 127.0.0.1:4111`;
  expect(await walk.shell(there)).toBe('"dark"\n');
});

test("the production command is valid, but not with the development keys", () => {
  const line =
    blocks("Three nodes")
      .at(-1)
      ?.split("\n")
      .find((text) => text.includes("--advertise")) ?? expect.fail("There is none.");
  const args = line.replace("npm run concordance -- ", "").trim().split(" ");
  const production = { NODE_ENV: "production" };
  expect(readOptions(args, { ...production, CONCORDANCE_API_KEY: "a-key" })).toMatchObject({
    host: "0.0.0.0",
    advertise: "node1.example:4100",
  });
  expect(() => readOptions(args, production)).toThrow("--api-key");
});

test("the table of settings matches the flags", () => {
  const rows = [...README.matchAll(/^\| `(--.*?)` \| `(\w+)` \| (.*) \|$/gm)].map(([, flag, variable, help]) => [flag, variable, help]);
  const settings = Object.values(SETTINGS).map((setting) => [
    "value" in setting ? `${setting.flag} ${setting.value}` : setting.flag,
    setting.variable,
    setting.help,
  ]);
  expect(rows).toEqual(settings);
});

test("all links lead to existing files and headings", () => {
  const slug = (heading: string) =>
    heading
      .toLowerCase()
      .replace(/[^\w -]/g, "")
      .replaceAll(" ", "-");
  const headings = [...README.matchAll(/^## (.*)$/gm)].map(([, heading = ""]) => slug(heading));
  const links = [...README.matchAll(/\]\(([^)]+)\)/g)].map(([, link = ""]) => link);
  const broken = links.filter((link) =>
    link.startsWith("#")
      ? !headings.includes(link.slice(1))
      : !existsSync(join(ROOT, "concordance", dirname(link), link.split("/").at(-1)?.split("#")[0] ?? "")),
  );
  expect(broken).toEqual([]);
});
