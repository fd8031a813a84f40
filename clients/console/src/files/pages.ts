import { page } from "../page-declaration.ts";

export const changes = page({ paths: ["s/:sessionId/changes"] });

export const file = page({ paths: ["s/:sessionId/files/*path"] });
