import { execFile } from "node:child_process";
import { globSync, mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { ROOT } from "../../scripts/build/bundles.ts";

/* Builds the Go and Java SDKs for tests, with flags that save CPU time. `npm run verify:clients` builds them as users do. */

/** A program with its arguments. */
export type Command = readonly [string, ...string[]];

/** A compiled SDK. */
export interface Build {
  readonly driver: Command;
  readonly unitTests: Command;
  /** Returns the command that runs a program which was compiled with the SDK. */
  program(name: string): Command;
}

/** Sources of whole programs, by name. */
type Programs = Readonly<Record<string, string>>;

export const GO = join(ROOT, "clients/go");
export const JAVA = join(ROOT, "clients/java");

const JVM = ["-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xms256m", "-XX:-UsePerfData"];
/** Debian's libraries. Its Jackson is the oldest one that the SDK supports. */
const JARS = ["jackson-core", "jackson-databind", "jackson-annotations", "junit4", "hamcrest"].map((name) => `/usr/share/java/${name}.jar`);
const ENVIRONMENT = {
  // With an empty cache, most of the time goes to Go's standard library.
  GOFLAGS: "'-gcflags=all=-N -l -dwarf=false' -tags=nethttpomithttp2,purego,math_big_pure_go -ldflags=-s -buildvcs=false",
  CGO_ENABLED: "0",
  GOGC: "800",
  GOMAXPROCS: "1",
  GOTOOLCHAIN: "local",
  JAVA_ARGS: JVM.join(" "),
};

/** Runs a command, and returns its output. @throws Error with the output if it fails */
export async function outputOf(cwd: string, [program, ...args]: Command): Promise<string> {
  const running = promisify(execFile)(program, args, { cwd, env: { ...process.env, ...ENVIRONMENT }, maxBuffer: 2 ** 26 });
  const { stdout } = await running.catch((error: Error & { stdout?: string; stderr?: string }) => {
    throw new Error(`${program} failed:\n${`${error.stdout ?? ""}${error.stderr ?? ""}` || error.message}`);
  });
  return stdout;
}

/** @param folder becomes a module that uses the SDK */
export async function buildGo(folder: string, programs: Programs, sdk = GO): Promise<Build> {
  write(join(folder, "go.mod"), `module example\ngo 1.27\nrequire diminuendo v0.0.0\nreplace diminuendo => ${JSON.stringify(sdk)}\n`);
  for (const [name, source] of Object.entries(programs)) write(join(folder, name, "main.go"), source);
  await outputOf(folder, ["go", "build", "-o", "bin/", "./...", "diminuendo/internal/driver"]);
  const program = (name: string): Command => [join(folder, "bin", name)];
  return { program, driver: program("driver"), unitTests: ["go", "test", "-vet=off", "."] };
}

/** Fails for any warning of the compiler. @param folder receives the classes */
export async function buildJava(folder: string, programs: Programs, sdk = JAVA): Promise<Build> {
  for (const [name, source] of Object.entries(programs)) write(join(folder, name, "Main.java"), `package ${name}; ${source}`);
  const sources = [...globSync("src/**/*.java", { cwd: sdk }), ...Object.keys(programs).map((name) => join(folder, name, "Main.java"))];
  const classes = ["-cp", [folder, ...JARS].join(":")];
  const checks = ["-Xlint:all,-path", "-Xdoclint:all,-missing", "-Werror", "--release", "25"];
  await outputOf(sdk, ["javac", ...JVM.map((flag) => `-J${flag}`), ...checks, ...classes, "-d", folder, ...sources]);
  const java = (...args: string[]): Command => ["java", ...JVM, ...classes, ...args];
  const tests = sources.flatMap((path) => /^src\/test\/java\/(.+Test)\.java$/.exec(path)?.[1]?.replaceAll("/", ".") ?? []);
  return {
    program: (name) => java(`${name}.Main`),
    driver: java("diminuendo.Driver"),
    unitTests: java("org.junit.runner.JUnitCore", ...tests),
  };
}

function write(path: string, content: string): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, content);
}
