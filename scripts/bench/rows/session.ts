import { installCloudCli } from "../products/cloudcli.ts";
import { runIsolated } from "../whole/isolated.ts";

await runIsolated("session", installCloudCli);
