import { page } from "../page-declaration.ts";

export const conversation = page({ paths: ["s/:sessionId", "s/:sessionId/turns/:turnId"] });
