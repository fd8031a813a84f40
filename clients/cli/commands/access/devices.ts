import { styleText } from "node:util";
import { HELP_OPTION } from "../../arguments.ts";
import { command, plainCommand } from "../../command.ts";
import { JSON_OPTION } from "../../options/shared-options.ts";
import { listing } from "../../output.ts";
import { harmless, utcMinute } from "../../style.ts";

export const COMMANDS = [
  plainCommand({
    name: "pair",
    about: "show a QR code that pairs a phone with your own gateway",
    details: "Sets up tailscale serve, unless you name another tunnel. If the tunnel does not work, the command names the port to forward.",
    example: "diminuendo pair",
    options: { url: { value: "URL", about: "HTTPS address of your own tunnel" }, ...JSON_OPTION, ...HELP_OPTION },
    hasOwnUrl: true,
    async run({ options: { url }, rest }) {
      const { body } = await rest.pairedDevices.createLink({ body: url === undefined ? {} : { url } });
      const { renderUnicodeCompact } = await import("uqr");
      const rows = process.stdout.isTTY ? renderUnicodeCompact(body.link, { border: 2 }).split("\n") : [];
      // Fixed colours, because a light theme would invert the code.
      const text = [...rows.map((row) => styleText(["whiteBright", "bgBlack"], row)), harmless(body.link)].join("\n");
      return { json: body, text, footer: "Open this on your phone. It works once, for five minutes." };
    },
  }),
  command({
    name: "devices list",
    about: "list the paired devices",
    example: "diminuendo devices list",
    async run({ rest }) {
      return listing(
        await Array.fromAsync(rest.pairedDevices.list()),
        ["ID", "NAME", "PAIRED (UTC)"],
        ({ id, name, createdAt }) => [id, harmless(name), utcMinute(createdAt)],
        "No device is paired. Pair one with: diminuendo pair",
      );
    },
  }),
  command({
    name: "devices remove",
    about: "revoke a paired device, and close its connections",
    example: "diminuendo devices remove $ID",
    arguments: [{ name: "ID" }],
    async run({ args: [pairedDeviceId], rest }) {
      await rest.pairedDevices.delete({ pairedDeviceId });
      return { json: { id: pairedDeviceId, deleted: true }, note: "Revoked the device." };
    },
  }),
];
