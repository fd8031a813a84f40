import { RestClient } from "#sdk";
import { connectionOptions } from "./client.ts";

/** The REST API. Modules of the first page import it when they need it, because it is large. */
export const rest = new RestClient(connectionOptions);
