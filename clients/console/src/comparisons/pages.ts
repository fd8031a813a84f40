import { page } from "../page-declaration.ts";

export const comparison = page({ paths: ["comparisons/:comparisonId", "comparisons/:comparisonId/changes/:from/:to"] });
