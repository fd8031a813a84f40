import { expect, test } from "vitest";
import { detectSetup, isProjectFile } from "./detect-setup.ts";

const APP = { scripts: { start: "x", dev: "x", test: "x" }, dependencies: { a: "1" } };
const VENV = "python3 -m venv .venv && echo '*' > .venv/.gitignore && .venv/bin/pip install";

/** @param empty paths of files without content */
function detect(empty: string, texts: Record<string, string | object> = {}) {
  const given = [...empty.split(" ").map((path) => [path, ""] as const), ...Object.entries(texts)];
  const files = given.map(([path, text]) => [path, typeof text === "string" ? text : JSON.stringify(text)] as const);
  return detectSetup(new Map(files.filter(([path]) => isProjectFile(path))));
}

test.each([
  ["package-lock.json", {}, "npm ci"],
  ["", {}, "npm install --no-package-lock"],
  ["pnpm-lock.yaml package-lock.json", {}, "pnpm install --frozen-lockfile"],
  ["bun.lockb", {}, "bun install --frozen-lockfile"],
  ["yarn.lock", {}, "yarn install --frozen-lockfile"],
  ["yarn.lock .yarnrc.yml", {}, "yarn install --immutable"],
  ["yarn.lock pnpm-lock.yaml", { packageManager: "yarn@4.1.0+sha512.1" }, "yarn install --immutable"],
  ["package-lock.json", { devEngines: { packageManager: { name: "pnpm" } } }, "pnpm install"],
  ["package-lock.json", { packageManager: "npm; rm -r ." }, "npm ci"],
])("a package with %j and %j is installed by %s", (files, fields, setupCommand) => {
  const [name] = setupCommand.split(" ");
  const commands = { setupCommand, runCommand: `${name} run dev`, testCommand: `${name} run test` };
  expect(detect(files, { "package.json": { ...APP, ...fields } })).toMatchObject({ commands, packages: [] });
});

test.each<[string, Record<string, string | object>, (string | undefined)[]]>([
  ["README.md examples/a/go.mod node_modules/a/go.mod", { "package.json": "{", "pyproject.toml": "[tool.ruff]" }, []],
  ["", { "package.json": { scripts: { test: 'echo "Error: no test specified"' } } }, []],
  [
    "uv.lock",
    { "pyproject.toml": '[project.optional-dependencies]\ndev = ["pytest"]' },
    ["uv sync --extra dev --locked", undefined, "uv run python -m pytest"],
  ],
  [
    "poetry.lock manage.py",
    { "pyproject.toml": "[project]" },
    ["poetry install", "poetry run python manage.py runserver", "poetry run python manage.py test"],
  ],
  ["Pipfile Pipfile.lock tests/__init__.py", {}, ["pipenv sync --dev", undefined, "pipenv run python -m unittest"]],
  ["requirements.txt setup.py tests/conftest.py", {}, [`${VENV} -r requirements.txt -e .`, undefined, ".venv/bin/python -m pytest"]],
  ["requirements.txt", { "pyproject.toml": "[project]\n[tool.uv]" }, [`${VENV} -r requirements.txt -e .`]],
  ["setup.py", { "tests/requirements.txt": "pytest" }, [`${VENV} -r tests/requirements.txt -e .`, undefined, ".venv/bin/python -m pytest"]],
  ["Cargo.toml Cargo.lock src/main.rs", {}, ["cargo fetch --locked", "cargo run", "cargo test"]],
  ["go.mod cmd/server/main.go docs/requirements.txt", {}, ["go mod download", "go run ./cmd/server", "go test ./..."]],
  ["Gemfile .rspec bin/rails", {}, ["bundle install", "bin/rails server", "bundle exec rspec"]],
  [
    "artisan",
    { "composer.json": { scripts: { test: [] } } },
    ["composer install --no-interaction", "php artisan serve", "composer run test"],
  ],
  ["mvnw", { "pom.xml": "spring-boot-maven-plugin" }, ["./mvnw -B test-compile", "./mvnw spring-boot:run", "./mvnw -B test"]],
  ["gradlew settings.gradle", { "app/build.gradle": "mainClass" }, ["./gradlew assemble", "cd app && ../gradlew run", "./gradlew test"]],
  ["", { Makefile: "install:\nsetup := 1\nrun: a\ncheck:\n" }, [undefined, "make run", "make check"]],
  ["go.mod", { Makefile: "test:\ndev:\n" }, ["go mod download", "make dev", "go test ./..."]],
])("%j with %j", (files, texts, [setupCommand, runCommand, testCommand]) => {
  const { fixCommand: _fix, ...commands } = detect(files, texts).commands;
  expect(commands).toEqual({ setupCommand, runCommand, testCommand });
});

const CI = ".github/workflows/ci.yml";
const runs = (...commands: string[]) => commands.map((command) => `      - run: ${command}\n`).join("");
const TOOLED = {
  scripts: { test: "x", lint: "x", types: "x", deploy: "x", codegen: "x", format: "prettier --check .", "format:fix": "x" },
  devDependencies: { typescript: "1" },
};

test.each<[string, Record<string, string | object>, string, string | undefined]>([
  ["", { "package.json": APP, [CI]: runs("npm run lint", "npx eslint .") }, "npm run test", undefined],
  [
    "package-lock.json",
    { "package.json": TOOLED, [CI]: `${runs("npm ci && npm run lint", "npx tsc --noEmit", "npm run deploy")}# npm run types` },
    "npm run test && npm run lint && npx tsc --noEmit",
    "npm install --package-lock-only && npm run codegen && npm run format:fix",
  ],
  [
    "pnpm-lock.yaml",
    { "package.json": { scripts: { test: "x", types: "x", fmt: "prettier -l ." } }, [CI]: 'commands: >\n  [\n  "types",\n  "test"\n  ]' },
    "pnpm run test && pnpm run types",
    "pnpm install --lockfile-only",
  ],
  [
    "pnpm-lock.yaml pnpm-workspace.yaml",
    {
      "package.json": { scripts: { test: "x", types: "x" }, devDependencies: { eslint: "1" } },
      "a/package.json": { scripts: { format: "x" } },
      "b/package.json": { scripts: { format: "x" } },
      [CI]: `jobs:\n  one:\n    defaults:\n      run:\n        working-directory: b\n${runs("eslint lib")}  two:\n${runs("eslint src\n        working-directory: ./a", "'nr types'")}`,
    },
    "pnpm run test &&\npnpm run types &&\n(cd a && pnpm eslint src) &&\n(cd b && pnpm eslint lib)",
    "pnpm install --lockfile-only &&\n(cd a && pnpm run format) &&\n(cd b && pnpm run format)",
  ],
  ["yarn.lock", { "package.json": APP }, "yarn run test", "yarn install"],
  ["yarn.lock .yarnrc.yml", { "package.json": APP }, "yarn run test", "yarn install --mode update-lockfile"],
  [
    "uv.lock pytest.ini",
    {
      "pyproject.toml":
        '[dependency-groups]\ndev = ["ruff"]\ntyping = [\n  "mypy",\n]\n[tool.tox.env.a]\ncommands = [\n  ["mypy", "src"],\n]',
      ".pre-commit-config.yaml": "- id: ruff\n- id: ruff-format",
      [CI]: runs("uv run tox run", "uv run pre-commit run"),
    },
    "uv run python -m pytest && uv run --group typing mypy src && uv run ruff check --no-fix && uv run ruff format --check",
    "uv lock && uv run ruff check --fix-only && uv run ruff format",
  ],
  [
    "poetry.lock pytest.ini",
    {
      "pyproject.toml": '[tool.poetry.group.dev.dependencies]\nblack = "1"\n[tool.mypy]\n',
      Makefile: "lint:\n\tpoetry run black --check src\n\tpoetry run mypy\nother:\n\tblack --check .\n",
      [CI]: runs("make lint"),
    },
    "poetry run python -m pytest && poetry run black --check src",
    "(poetry lock --no-update || poetry lock) && poetry run black src",
  ],
  [
    "go.mod",
    { ".gitlab-ci.yml": "  - go vet ./...\n  - go generate ./...\n  - gofmt -l ." },
    "go test ./... && go vet ./...",
    "go mod tidy && go generate ./... && go fmt ./...",
  ],
  ["Cargo.toml", { [CI]: runs("cargo clippy $FLAGS", "cargo fmt; rm x") }, "cargo test", undefined],
  [
    "Cargo.toml Cargo.lock",
    { [CI]: runs("cargo fmt --check", "cargo clippy -- -D warnings") },
    "cargo test && cargo clippy -- -D warnings && cargo fmt --check",
    "cargo update --workspace && cargo fmt --all",
  ],
  [
    "api/go.mod",
    { [CI]: `working-directory: ./api\n${runs("go vet ./...")}` },
    "(cd api && go test ./...) &&\n(cd api && go vet ./...)",
    "cd api && go mod tidy",
  ],
])("the checks of CI and the fix command of %j with %j", (files, texts, testCommand, fixCommand) => {
  const { commands } = detect(files, texts);
  expect([commands.testCommand, commands.fixCommand]).toEqual([testCommand, fixCommand]);
});

test("a monorepo is installed once for each workspace, and offers its packages", () => {
  const { commands, packages } = detect("pnpm-lock.yaml pnpm-workspace.yaml api/uv.lock api/pytest.ini", {
    "package.json": {},
    "apps/ada's shop/package.json": APP,
    "packages/types/package.json": {},
  });
  const [pnpm, shop] = ["pnpm install --frozen-lockfile", "cd 'apps/ada'\\''s shop' && pnpm run"];
  const setupCommand = `${pnpm} &&\n(cd api && uv sync --locked)`;
  const testCommand = "pnpm -r --if-present run test &&\n(cd api && uv run python -m pytest)";
  const fixCommand = "pnpm install --lockfile-only &&\n(cd api && uv lock)";
  expect(commands).toEqual({ setupCommand, runCommand: `${shop} dev`, testCommand, fixCommand });
  expect(packages).toMatchObject([
    { path: "api", commands: { setupCommand, testCommand: "cd api && uv run python -m pytest" } },
    { path: "apps/ada's shop", commands: { setupCommand: pnpm, runCommand: `${shop} dev`, testCommand: `${shop} test` } },
  ]);
});

test("many independent projects are only offered", () => {
  const { commands, packages } = detect([..."abcdefg"].map((name) => `${name}/go.mod`).join(" "));
  expect([commands, packages.length, packages[0]?.commands.setupCommand]).toEqual([{}, 7, "cd a && go mod download"]);
});

test("uv takes the place of pip where it is installed, but not of the project's own manager", () => {
  const setupOf = (path: string) => detectSetup(new Map([[path, ""]]), { hasUv: true }).commands.setupCommand;
  expect(setupOf("requirements.txt")).toBe("uv venv --seed --allow-existing .venv && uv pip install --python .venv -r requirements.txt");
  expect(setupOf("Pipfile")).toBe("pipenv install --dev");
});
