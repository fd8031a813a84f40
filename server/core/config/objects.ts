import { isIP } from "node:net";
import { parseSize } from "./sizes.ts";
import { type Variables, valueOrDefault } from "./variables.ts";

/** The S3 bucket with the content of uploaded files. */
export interface BucketConfig {
  readonly name: string;
  /** Prefix of all keys: empty, or ending with a slash. */
  readonly prefix: string;
  /** URL of a store other than Amazon's; null for Amazon's. */
  readonly endpoint: string | null;
  /** Place of the bucket in requests: the path, or the host name. */
  readonly addressing: "path" | "virtual";
  readonly region: string;
  /** Null if the SDK finds them by itself. */
  readonly credentials: { readonly accessKeyId: string; readonly secretAccessKey: string } | null;
}

/** Configuration of uploaded files. */
export interface ObjectsConfig {
  /** Null if their content is kept in the data folder. */
  bucket: BucketConfig | null;
  /** Largest quota that a tenant can set, in bytes; null if there is none. */
  maxFileQuota: number | null;
}

const EXAMPLE = "s3://KEY:SECRET@bucket/prefix?endpoint=https://s3.example.com&region=eu-central-1";
const OPTIONS = ["endpoint", "region", "addressing"];

/** Reads `OBJECTS_URL` and `MAX_FILE_QUOTA`. */
export function readObjects(env: Variables, problems: string[]): ObjectsConfig {
  const { OBJECTS_URL: url, MAX_FILE_QUOTA: quota } = env;
  // The problems never repeat the URL, because it can contain a secret.
  const bucket = url ? bucketOf(url, env) : null;
  if (typeof bucket === "string") problems.push(`OBJECTS_URL: ${bucket}`);
  const maxFileQuota = quota ? parseSize(quota) : null;
  if (quota && maxFileQuota === null) problems.push("MAX_FILE_QUOTA: must be a number of bytes, or a size like 500MiB or 20GiB.");
  return { bucket: typeof bucket === "string" ? null : bucket, maxFileQuota };
}

/** Returns the bucket of a URL, or the problem with the URL. */
function bucketOf(text: string, env: Variables): BucketConfig | string {
  const url = URL.parse(text);
  if (url?.protocol !== "s3:" || !/^[\w.-]{3,255}$/.test(url.host) || url.hash !== "" || url.pathname.includes("@")) {
    return `must name a bucket, like ${EXAMPLE}. Percent-encode special characters of the secret, for example / as %2F.`;
  }
  if ([...url.searchParams.keys()].some((name) => !OPTIONS.includes(name))) return `has only the options ${OPTIONS.join(", ")}.`;
  const endpoint = url.searchParams.get("endpoint");
  if (endpoint !== null && !(URL.canParse(endpoint) && /^https?:\/\//i.test(endpoint))) return "endpoint must be an http or https URL.";
  const addressing = url.searchParams.get("addressing");
  if (addressing !== null && addressing !== "path" && addressing !== "virtual") return "addressing must be path or virtual.";
  if (addressing === "virtual" && !fitsHostName(url.host, endpoint)) {
    return "addressing=virtual needs an endpoint that is not an IP address, and a bucket name of up to 63 lower-case letters, digits and hyphens.";
  }
  if ((url.username === "") !== (url.password === "")) return "must have both a key and a secret, or neither.";
  try {
    const folders = decodeURIComponent(url.pathname).split("/");
    const credentials = { accessKeyId: decodeURIComponent(url.username), secretAccessKey: decodeURIComponent(url.password) };
    return {
      name: url.host,
      prefix: folders.map((folder) => folder && `${folder}/`).join(""),
      endpoint,
      addressing: addressing ?? (endpoint === null ? "virtual" : "path"),
      region: url.searchParams.get("region") || valueOrDefault(env, "AWS_REGION"),
      credentials: url.username === "" ? null : credentials,
    };
  } catch {
    return "has a percent sign that encodes nothing. Write it as %25.";
  }
}

/** Whether the SDK can put a bucket into the host name. Otherwise it silently uses the path. */
function fitsHostName(bucket: string, endpoint: string | null): boolean {
  const host = endpoint === null ? "" : new URL(endpoint).hostname;
  return /^[a-z0-9][a-z0-9-]{1,61}[a-z0-9]$/.test(bucket) && isIP(host) === 0 && !host.startsWith("[");
}
