import { appendFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { parseEnv } from "node:util";
import { SERVICE_SETTINGS } from "../../hidden-paths.ts";
import { COMMAND, nodeOf } from "../../versions/installation.ts";
import { CommandFailure } from "../command-failure.ts";
import { asService, type Outcome, SERVICE } from "./service.ts";

/** The machine on which the service is installed. */
export interface Machine {
  /** Root of its file system. */
  readonly root: string;
  run(command: readonly string[]): Outcome;
  /** Returns whether a gateway becomes ready in time. */
  becomesReady(url: string): Promise<boolean>;
  report(progress: string): void;
}

export interface InstallOptions {
  /** The checkout or package that the service runs. */
  readonly installation: string;
  /** Folder with the files of `deploy/`. */
  readonly templates: string;
  readonly publicUrl: string;
  readonly usesCaddy: boolean;
}

const UNIT = `/etc/systemd/system/${SERVICE}.service`;
const CADDYFILE = "/etc/caddy/Caddyfile";
const SITE = `/etc/caddy/${SERVICE}.caddy`;

/**
 * Installs and starts the service. Keeps every file that exists, so that it can be repeated, and leaves an operator's changes alone.
 *
 * @returns the link for the first owner; null if the gateway has an operator, or another identity provider
 * @throws CommandFailure
 */
export async function install(machine: Machine, { installation, templates, publicUrl, usesCaddy }: InstallOptions): Promise<string | null> {
  const exists = (path: string) => existsSync(join(machine.root, path));
  const read = (path: string) => readFileSync(join(machine.root, path), "utf8");
  const template = (name: string) => readFileSync(join(templates, name), "utf8");
  const create = (path: string, text: string, mode = 0o644) => {
    if (exists(path)) return machine.report(`Kept ${path}.`);
    mkdirSync(dirname(join(machine.root, path)), { recursive: true });
    writeFileSync(join(machine.root, path), text, { mode, flag: "wx", flush: true });
    machine.report(`Wrote ${path}.`);
  };
  const run = (command: readonly string[], remedy = "Repair that") => {
    const { isOk, stdout, stderr } = machine.run(command);
    if (!isOk) throw new CommandFailure(`${stdout}${stderr}${remedy}, and repeat this command.`);
    return stdout;
  };

  const node = nodeOf(installation);
  if (/[^\w/@+.-]/.test(node + installation)) {
    throw new CommandFailure(`The unit cannot name ${node} and ${installation}. Use paths without spaces and special characters.`);
  }
  if (usesCaddy && !exists(CADDYFILE)) throw new CommandFailure(`There is no ${CADDYFILE}. Install Caddy, or pass --without-caddy.`);
  if (exists(SERVICE_SETTINGS) && parseEnv(read(SERVICE_SETTINGS))["PUBLIC_URL"]?.replace(/\/$/, "") !== publicUrl) {
    const files = [SERVICE_SETTINGS, SITE].filter(exists).join(" and ");
    // The repetition reloads Caddy.
    const remedy = `edit ${files}, run systemctl restart ${SERVICE}, and repeat this command`;
    throw new CommandFailure(`The service has another PUBLIC_URL. To change it, ${remedy}.`);
  }

  if (!machine.run(["id", SERVICE]).isOk) run(["useradd", "--system", "--user-group", "--home-dir", `/var/lib/${SERVICE}`, SERVICE]);
  // A Node.js of nvm is in the home of root, which the service cannot read.
  const unreadable = `The user ${SERVICE} cannot run ${node} with ${installation}. Install both for all users`;
  run(["runuser", "-u", SERVICE, "--", node, join(installation, COMMAND), "--version"], unreadable);
  create(SERVICE_SETTINGS, `PUBLIC_URL=${publicUrl}\nHOST=127.0.0.1\nTRUSTED_PROXIES=127.0.0.1\nSANDBOX=required\n`, 0o600);
  const unit = template(`${SERVICE}.service`);
  create(
    UNIT,
    unit.replace(/\/opt\/diminuendo(\/node_modules\/node\/bin\/node)?/g, (_, isNode) => (isNode ? node : installation)),
  );
  run(asService(installation, "doctor"), `The variables are in ${SERVICE_SETTINGS}. Repair what is marked with ✗`);

  const address = `127.0.0.1:${parseEnv(read(SERVICE_SETTINGS))["PORT"] || 8080}`;
  run(["systemctl", "daemon-reload"]);
  run(["systemctl", "enable", "--now", SERVICE]);
  if (!(await machine.becomesReady(`http://${address}`))) {
    throw new CommandFailure(`The gateway is not ready at ${address}. See its log: journalctl -u ${SERVICE}`);
  }
  machine.report("The gateway is running.");

  if (usesCaddy) {
    const site = template("Caddyfile").replace("{$PUBLIC_URL}", publicUrl);
    create(SITE, site.replace(/\{\$GATEWAY_ADDRESS.*?\}/, address));
    if (!read(CADDYFILE).includes(SITE)) appendFileSync(join(machine.root, CADDYFILE), `\nimport ${SITE}\n`);
    run(["systemctl", "enable", "caddy"]);
    run(["systemctl", "reload-or-restart", "caddy"], `Correct ${CADDYFILE} as journalctl -u caddy says`);
  }
  machine.report(`${usesCaddy ? "Caddy forwards" : "Let your reverse proxy forward"} ${publicUrl} to ${address}.`);

  // Whoever has the link becomes an operator, so a repeated installation makes none that nobody needs.
  if (JSON.parse(run(asService(installation, "operator", "list", "--json"))).length > 0) return null;
  if (parseEnv(read(SERVICE_SETTINGS))["AUTH_URL"]) return null;
  return run(asService(installation, "operator", "invite")).trim();
}
