import { page } from "../page-declaration.ts";

export const search = page({ paths: ["search"], title: "Search" });
