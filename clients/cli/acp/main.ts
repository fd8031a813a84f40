import { randomUUID } from "node:crypto";
import { UsageError } from "../errors.ts";
import { guardLocalGateway, withLocalGateway } from "../gateway/local-gateway.ts";
import { prepareNetwork } from "../gateway/proxy.ts";
import { acpAddress, type BridgeSettings, readBridgeSettings } from "./options.ts";
import { StdioBridge } from "./stdio-bridge.ts";

const EXIT_USAGE = 2;

await main();

/** Connects an editor on standard input and output with a gateway until the input ends. */
async function main(): Promise<void> {
  const settings = await settingsOrUsage();
  if (settings === null) return;
  new StdioBridge(settings.address, settings, randomUUID).start();
}

async function settingsOrUsage(): Promise<(BridgeSettings & { address: ReturnType<typeof acpAddress> }) | null> {
  try {
    const settings = readBridgeSettings(process.argv.slice(2), withLocalGateway(process.env));
    if (settings === null) {
      const { helpOf } = await import("../help.ts");
      process.stdout.write(helpOf("acp", process.stdout.columns));
      return null;
    }
    const address = acpAddress(settings.url);
    await prepareNetwork(settings.url);
    await guardLocalGateway(settings.url);
    return { ...settings, address };
  } catch (error) {
    if (!(error instanceof UsageError || error instanceof TypeError)) throw error;
    const { helpHint } = await import("../help.ts");
    process.stderr.write(`${error.message}\n${helpHint("acp")}`);
    process.exitCode = EXIT_USAGE;
    return null;
  }
}
