/** The pages of the manual outside of `docs/`, by their names below `/docs/packages/`. */
export const PACKAGE_PAGES: Readonly<Record<string, string>> = {
  changelog: "CHANGELOG.md",
  typescript: "clients/typescript/README.md",
  python: "clients/python/README.md",
  go: "clients/go/README.md",
  java: "clients/java/README.md",
  rooms: "packages/rooms/README.md",
  concordance: "concordance/README.md",
  "concordance-client": "clients/concordance/README.md",
  conformance: "conformance/README.md",
  typespec: "spec/protocol/README.md",
};
