import type { Fixture } from "../../../test/endpoints/fixture.ts";

export default {
  requests: {
    "Files.create": () => {
      const body = new FormData();
      body.append("file", new Blob(["Ada"], { type: "text/plain" }), "names.txt");
      return { body };
    },
    "Files.restore": async (tenant) => {
      const path = { fileId: (await tenant.call("Files.create")).id };
      await tenant.call("Files.delete", { path });
      return { path };
    },
    FileLinks: async (tenant) => ({ path: { token: (await tenant.call("Files.sign")).token } }),
    "Uploads.create": () => ({ headers: { "upload-length": "10" } }),
    "Uploads.append": () => ({ headers: { "upload-offset": "0" }, body: new Blob(["a"], { type: "application/offset+octet-stream" }) }),
  },
} satisfies Fixture;
