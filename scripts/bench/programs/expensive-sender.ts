import { getPriority, setPriority } from "node:os";
import { INPUTS } from "../neighbours/inputs.ts";
import { Tenant } from "../neighbours/tenant.ts";

/* Sends one expensive input. It is a process with low priority, so that building the input does not delay the measuring client. */

const [port, token = "", name = ""] = process.argv.slice(2);
setPriority(Math.max(getPriority(), 10));
await INPUTS[name]?.(new Tenant(Number(port), token)).catch((error: Error) => console.log(error.message.replace(/\s+/g, " ")));
