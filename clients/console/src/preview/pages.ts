import { page } from "../page-declaration.ts";

export const preview = page({ paths: ["s/:sessionId/preview"] });
