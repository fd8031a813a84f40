import { page } from "../page-declaration.ts";

export const file = page({ paths: ["s/:sessionId/files", "s/:sessionId/files/*path"] });
