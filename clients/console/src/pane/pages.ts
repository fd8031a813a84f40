import { page } from "../page-declaration.ts";

export const changes = page({ paths: ["s/:sessionId/changes", "s/:sessionId/changes/:turnId"] });

export const plan = page({ paths: ["s/:sessionId/plan"] });
