import { existsSync } from "node:fs";
import { HELP_OPTION } from "../../arguments.ts";
import { plainCommand } from "../../command.ts";
import { UsageError } from "../../errors.ts";
import { localGatewayUrl, userDataFolder } from "../../gateway/local-gateway.ts";
import { DATA_DIR_OPTION, HOST_OPTIONS, JSON_OPTION } from "../../options/shared-options.ts";

/** Whether the user has started a gateway in a repository, and neither `DATA_DIR` nor the working folder names another one. */
function meansOwnGateway(): boolean {
  return !process.env["DATA_DIR"] && !existsSync("data/process") && localGatewayUrl(process.env) !== null;
}

export const COMMANDS = [
  plainCommand({
    name: "install",
    about: "set up the gateway as a systemd service behind Caddy, and start it",
    example: "diminuendo install https://agents.example.com",
    details:
      "Run it as root. URL is the address at which your team reaches the gateway. The command creates the user diminuendo, /etc/diminuendo/environment, the unit and a site for Caddy, and prints a link for the first owner. It keeps files that exist, so you can repeat it after a failure.",
    arguments: [{ name: "URL" }],
    options: { "without-caddy": { about: "use your own reverse proxy" }, ...JSON_OPTION, ...HELP_OPTION },
    program({ args: [url = ""] }) {
      // The address becomes a part of configuration files.
      if (!/^https:\/\/[a-z\d][a-z\d.-]*(:\d+)?\/?$/i.test(url) || !URL.canParse(url)) {
        throw new UsageError("URL must be an HTTPS address without a path, like https://agents.example.com.");
      }
      return "server/app/commands/install/main";
    },
  }),
  plainCommand({
    name: "doctor",
    about: "check the gateway's environment, and explain how to fix each problem",
    example: "PORT=9000 diminuendo doctor",
    details: "Reads the same environment variables as the gateway. Exits with 1 if something has to be repaired.",
    options: {
      service: { about: "check the systemd service, with its user and variables; needs root" },
      ...JSON_OPTION,
      ...HELP_OPTION,
    },
    program({ options }) {
      if (options.service) return "server/app/commands/doctor/of-service";
      if (meansOwnGateway()) process.env["DIMINUENDO_DATA_DIR"] = userDataFolder(process.env);
      return "server/app/commands/doctor/main";
    },
  }),
  plainCommand({
    name: "restart",
    about: "restart the gateway while running turns continue",
    example: "diminuendo restart --data-dir /var/lib/diminuendo",
    details: `Run it on the gateway's host, as the gateway's user. The gateway starts with the installed version, which may be a newer one, and keeps its process ID. An agent whose entry has changed starts again before its next turn. An --env-file that is a pipe is not read again. If your Node.js lacks the internal functions that keep the port open, the gateway closes the port and listens again afterwards. Without DATA_DIR and ./data, it restarts the gateway that diminuendo has started in a repository.`,
    options: HOST_OPTIONS,
    program() {
      if (meansOwnGateway()) process.env["DATA_DIR"] = userDataFolder(process.env);
      return "server/app/commands/restart/main";
    },
  }),
  plainCommand({
    name: "upgrade",
    about: "install another version, and switch the running gateway to it",
    example: "diminuendo upgrade --data-dir /var/lib/diminuendo",
    details:
      "Run it on the gateway's host, as root or as the user of both the gateway and its files. For a checkout, VERSION is a tag, a branch or a commit; the default is its upstream branch. For a package, it is the new archive. If the new version does not start, the previous one continues, and the command exits with 1. Repeat the command if it was interrupted; the gateway switches and falls back by itself meanwhile. The new version is first tested with empty data and with the gateway's configuration. It then has 60 seconds to copy and migrate platform.db and the registries, and to start. If it fails, the copies are put back, after a kill by the next start. If it fails only after that, you have to restore a backup. Each upgrade removes the added versions that no process uses. Other gateways that share the installation get the new version at their next start, without a fallback.",
    arguments: [{ name: "VERSION", isOptional: true }],
    options: {
      installation: { value: "FOLDER", about: "checkout or package that the gateway runs (default: that of this command)" },
      ...HOST_OPTIONS,
    },
    program: () => "server/app/commands/upgrade/main",
  }),
  plainCommand({
    name: "stop",
    about: "stop the gateway that diminuendo has started in a repository",
    example: "diminuendo stop",
    details:
      "Without arguments, in a terminal and in a git repository, diminuendo starts a gateway and opens the repository in the browser. With --sandbox or --no-sandbox, it also turns the sandbox on or off, and remembers that.",
    options: { ...JSON_OPTION, ...HELP_OPTION },
    program() {
      process.env["DATA_DIR"] = userDataFolder(process.env);
      return "server/app/commands/stop/main";
    },
  }),
  plainCommand({
    name: "agent-host",
    about: "run agents outside of the gateway's container",
    example: "diminuendo agent-host --data-dir /var/lib/diminuendo",
    details:
      "Runs until it is stopped. Gateways on the same data folder start their agents in it. It does not run in a cluster, because a gateway there must be able to kill its agent hosts.",
    options: { ...DATA_DIR_OPTION, ...HELP_OPTION },
    program: () => "server/app/commands/agent-host/main",
  }),
];
