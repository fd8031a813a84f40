import { execFile } from "node:child_process";
import { hash } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdir, mkdtemp, readFile, rename, writeFile } from "node:fs/promises";
import { homedir } from "node:os";
import { join } from "node:path";
import { getCACertificates } from "node:tls";
import { promisify } from "node:util";
import { ROOT } from "../../build/bundles.ts";
import type { Container } from "./run-container.ts";

/** Holds the stand-in for the base image between runs, and the images of a run, which are too large for a folder in memory. */
export const CACHE = join(process.env["XDG_CACHE_HOME"] ?? join(homedir(), ".cache"), "diminuendo-image-test");
const PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";
const OPEN_FILES = 1024;
/** Path of the machine's certificate authorities during a build. */
const AUTHORITIES = "/etc/authorities.pem";

const INSTALL = `command -v buildah && command -v debootstrap && command -v bwrap && command -v ip ||
{ apt-get update -qq && DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends buildah debootstrap bubblewrap iproute2; }`;

/** Writes `base.tar` with what the official image of Node.js has. Takes the release of Debian, its mirror or "", and Node.js. */
const BOOTSTRAP = `debootstrap --variant=minbase --include=libatomic1 "$1" root $2
rm root/var/cache/apt/archives/*.deb
cp "$3" root/usr/local/bin/node
mkdir -p root/usr/local/lib/node_modules/npm
tar -xzf "$(npm pack --silent npm@11)" --strip-components=1 --no-same-owner -C root/usr/local/lib/node_modules/npm
for name in npm npx; do ln -s "../lib/node_modules/npm/bin/$name-cli.js" "root/usr/local/bin/$name"; done
chroot root sh -ec 'chmod +x /usr/local/bin/npm /usr/local/bin/npx; useradd --uid 1000 --user-group --shell /bin/bash --create-home node'
tar -cf base.tar -C root .
rm -r root`;

/** Builds images in a folder with buildah, which needs root, but no engine and no registry of images. */
export class ImageStore {
  readonly #folder: string;

  constructor(folder: string) {
    this.#folder = folder;
  }

  /** Installs the programs of the test, and adds a stand-in for the base image of a Dockerfile. */
  async prepare(dockerfile: string): Promise<void> {
    await this.#shell(INSTALL);
    await this.#writeSettings();
    const [, name = "", major, release = ""] = /^FROM (node:(\d+)-(\w+)-slim)$/m.exec(await readFile(dockerfile, "utf8")) ?? [];
    const node = join(ROOT, "node_modules/node/bin/node");
    const version = await this.run(node, "--version");
    if (!version.startsWith(`v${major}.`)) throw new Error(`The checkout has Node.js ${version}, which cannot stand in for "${name}".`);
    // If the machine does not run Debian, debootstrap chooses the mirror.
    const mirror = await this.#shell("apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' | head -n 1");
    const kept = join(CACHE, hash("sha1", [BOOTSTRAP, release, mirror, version].join()));
    if (!existsSync(join(kept, "base.tar"))) {
      // In a mount namespace, an interrupted debootstrap leaves nothing mounted in the folder.
      await this.run("unshare", "--mount", "sh", "-ec", BOOTSTRAP, "sh", release, mirror, node);
      await mkdir(kept, { recursive: true });
      await rename(join(this.#folder, "base.tar"), join(kept, "base.tar"));
    }
    await this.buildText(name, `FROM scratch\nADD base.tar /\nENV PATH=${PATH}\nRUN test "$(ulimit -Hn)" = ${OPEN_FILES}`, kept);
  }

  /** Builds an image with the usual limit of open files, and with the machine's settings for apt and npm, which stay out of it. */
  async build(name: string, ...args: string[]): Promise<void> {
    const settings = { "apt.conf": "/etc/apt/apt.conf", npmrc: "/usr/local/etc/npmrc", "authorities.pem": AUTHORITIES };
    const volumes = Object.entries(settings).map(([file, path]) => `--volume=${join(this.#folder, file)}:${path}:ro`);
    const options = ["--pull-never", "--format=docker", "--network=host", `--ulimit=nofile=${OPEN_FILES}:${OPEN_FILES}`];
    await this.#buildah("build", "--isolation=chroot", ...options, ...volumes, `--tag=${name}`, ...args);
  }

  async buildText(name: string, dockerfile: string, context?: string): Promise<void> {
    const folder = await mkdtemp(join(this.#folder, "context-"));
    await writeFile(join(folder, "Dockerfile"), dockerfile);
    await this.build(name, `--file=${join(folder, "Dockerfile")}`, context ?? folder);
  }

  async createContainer(image: string): Promise<Container> {
    const name = await this.#buildah("from", "--pull-never", image);
    const { Docker } = JSON.parse(await this.#buildah("inspect", "--type=image", image));
    const root = await this.#buildah("mount", name);
    // Docker adds this file to each container.
    await writeFile(join(root, "etc/hosts"), "127.0.0.1 localhost\n");
    return { ...Docker.config, root };
  }

  /** Returns the output of a program. @throws Error with the end of its output */
  async run(program: string, ...args: string[]): Promise<string> {
    const env = { ...process.env, PATH: `${process.env["PATH"]}:${PATH}`, TMPDIR: this.#folder };
    const { stdout } = await promisify(execFile)(program, args, { cwd: this.#folder, env, maxBuffer: 2 ** 26 }).catch(
      (error: Error & { stdout?: string }) => {
        throw new Error(`${error.stdout?.slice(-20_000) ?? ""}\n${error.message}`);
      },
    );
    return stdout.trim();
  }

  async #writeSettings(): Promise<void> {
    const apt = (await this.run("apt-config", "dump")).match(/^Acquire::(https?::Proxy|Check-).*/gim) ?? [];
    const npm = await this.run("npm", "config", "get", "registry", "proxy", "https-proxy", "noproxy");
    const files = {
      "apt.conf": [...apt, `Acquire::https::CaInfo "${AUTHORITIES}";`],
      npmrc: [...npm.split("\n").filter((line) => !/=(null)?$/.test(line)), `cafile=${AUTHORITIES}`],
      "authorities.pem": [...getCACertificates("default"), ...getCACertificates("system")],
    };
    for (const [name, lines] of Object.entries(files)) await writeFile(join(this.#folder, name), `${lines.join("\n")}\n`);
  }

  #buildah(...args: string[]): Promise<string> {
    return this.run("buildah", "--storage-driver=vfs", `--root=${this.#folder}/images`, `--runroot=${this.#folder}/state`, ...args);
  }

  #shell(script: string, ...args: string[]): Promise<string> {
    return this.run("sh", "-ec", script, "sh", ...args);
  }
}
