import { pipeline } from "node:stream/promises";
import { createGunzip } from "node:zlib";
import { Git } from "../../../sessions/git/git.ts";
import { type GitRequest, Rejection } from "./git-request.ts";
import { packetLine } from "./ref-updates.ts";

/** Lets the agent of a folder fetch from its mirror, which stands in for the folder. See gitprotocol-http(5). @throws Rejection */
export async function serveMirror({ action, request, response }: GitRequest, mirror: string): Promise<void> {
  if (action !== "fetch-refs" && action !== "fetch") {
    throw new Rejection(403, "The user's folder can only be fetched. Commit your work; the user brings it into the folder.");
  }
  const isListing = action === "fetch-refs";
  const isVersion2 = request.headers["git-protocol"] === "version=2";
  const closed = new AbortController();
  response.on("close", () => closed.abort());
  response.writeHead(200, { "content-type": `application/x-git-upload-pack-${isListing ? "advertisement" : "result"}` });
  if (isListing && !isVersion2) response.write(`${packetLine("# service=git-upload-pack\n")}0000`);
  const input = request.headers["content-encoding"] === "gzip" ? request.pipe(createGunzip()) : request;
  await Git.outside(mirror, isVersion2 ? { GIT_PROTOCOL: "version=2" } : {}).read(
    ["upload-pack", "--stateless-rpc", ...(isListing ? ["--advertise-refs"] : []), "."],
    { input, signal: closed.signal },
    (output) => pipeline(output, response),
  );
}
