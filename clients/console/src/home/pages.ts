import { page } from "../page-declaration.ts";

export const home = page({ paths: [""] });
