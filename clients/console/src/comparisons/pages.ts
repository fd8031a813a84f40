import { page } from "../page-declaration.ts";

const load = async () => (await import("./comparison-page.tsx")).ComparisonPage;

export const comparison = page({ paths: ["comparisons/:comparisonId", "comparisons/:comparisonId/changes/:from/:to"], load });
