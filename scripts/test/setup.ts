// Runs before each test file. The import runs once in each process.
import "./use-bundle.ts";
