import { onPath } from "../../test/find-programs.ts";
import { installCloudCli } from "../products/cloudcli.ts";
import { notMeasured, report } from "../result.ts";
import { runIsolated } from "../whole/isolated.ts";

if (onPath("chromium") === null) report({ row: "start", figures: [notMeasured("all figures", "Chromium is not installed")] });
else await runIsolated("start", installCloudCli);
