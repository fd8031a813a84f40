import { defineConfig, type Plugin } from "vite";
import { admitOwner } from "../../scripts/admit-owner.ts";
import { stageOf } from "./chunks.ts";
import { chunkName, commonDiagramsOnly, woff2Only } from "./trim-libraries.ts";

const GATEWAY = process.env["DIMINUENDO_URL"] ?? "http://127.0.0.1:8080";

/** The server of `npm run console` leads to the gateway, and serves the files of the checkout, which can include the data folder. */
const ownerOnly: Plugin = {
  name: "owner-only",
  configureServer({ httpServer }) {
    if (httpServer !== null) admitOwner(httpServer, process.env["DATA_DIR"] || "data");
  },
};

/** File names contain no hash: the gateway serves the files below a path that holds the hash of all of them. */
export default defineConfig({
  root: import.meta.dirname,
  plugins: [commonDiagramsOnly, woff2Only, ownerOnly],
  // The order of the modules' paths affects the chunks. If `node_modules` is a link, its target must not change that order.
  resolve: { preserveSymlinks: true },
  oxc: { jsx: { runtime: "automatic", importSource: "preact" } },
  // The gateway completes the addresses in the pages only, so scripts and style sheets name other files relative to themselves.
  experimental: { renderBuiltUrl: (_name, { hostType }) => ({ relative: hostType !== "html" }) },
  build: {
    // These browsers know `light-dark()`. For older ones it would be replaced by a construct several times its size.
    target: ["chrome123", "firefox128", "safari17.5"],
    modulePreload: false,
    cssCodeSplit: true,
    assetsInlineLimit: 0,
    license: { fileName: "licenses.txt" },
    reportCompressedSize: false,
    rolldownOptions: {
      input: ["index.html", "account.html"].map((name) => `${import.meta.dirname}/${name}`),
      output: {
        codeSplitting: { groups: [{ name: stageOf, debugName: "stages" }], includeDependenciesRecursively: false },
        entryFileNames: "assets/[name].js",
        chunkFileNames: ({ moduleIds }) => `assets/${chunkName(moduleIds)}.js`,
        assetFileNames: "assets/[name][extname]",
      },
    },
  },
  server: {
    port: 5173,
    proxy: Object.fromEntries(
      ["/api", "/ready", "/metrics", "/docs", "/favicon.ico", "/service-worker.js", "/ws", "/acp", "/auth"].map((path) => [
        path,
        { target: GATEWAY, ws: path.length <= 4 },
      ]),
    ),
  },
});
