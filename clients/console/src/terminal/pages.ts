import { page } from "../page-declaration.ts";

export const terminal = page({ paths: ["s/:sessionId/terminal"] });
