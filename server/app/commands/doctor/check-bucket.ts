import type { BucketConfig } from "../../../core/config/objects.ts";
import type { Finding } from "../../../core/observability/finding.ts";
import { createLogger } from "../../../core/observability/logger.ts";
import { S3Store } from "../../../files/uploads/objects/s3-store.ts";

/** Time limit of each attempt, in ms. */
const ATTEMPT_MS = 3000;
const USE_VIRTUAL = "add addressing=virtual to the options of OBJECTS_URL.";

/** Remedies by the code or message of an error. The first match applies. */
const REMEDIES: readonly (readonly [RegExp, string])[] = [
  [/virtual.?host|path.?style|SecondLevelDomain/i, `The service needs the bucket in the host name: ${USE_VIRTUAL}`],
  [/^(InvalidAccessKeyId|SignatureDoesNotMatch)/, "Correct the key and the secret in OBJECTS_URL. Percent-encode special characters."],
  [/^CredentialsProviderError/, "Put a key and a secret into OBJECTS_URL, or set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY."],
  [/^(PermanentRedirect|AuthorizationHeaderMalformed|InvalidRegion)/, "Set region in OBJECTS_URL to the region of the bucket."],
  [/^RequestTimeTooSkewed/, "Correct the clock of this machine."],
  [/^NoSuchBucket/, "Create the bucket, or correct its name in OBJECTS_URL."],
  [/^AccessDenied/, "Give the key the permissions that docs/guides/files.md lists."],
];

export function impatientStore(bucket: BucketConfig): S3Store {
  return new S3Store({ bucket, logger: createLogger("silent"), timeoutMs: ATTEMPT_MS });
}

/** Lists a bucket, and writes, reads and deletes an object in it. */
export async function checkBucket(bucket: BucketConfig): Promise<Finding> {
  const store = impatientStore(bucket);
  try {
    await store.probe();
    await store.probeWrites();
    return {
      check: "bucket",
      status: "ok",
      message: `The bucket ${bucket.name} can be listed, and an object was written, read and deleted.`,
    };
  } catch (error) {
    const { name, code = name, message } = error as NodeJS.ErrnoException;
    const cause = `${code}: ${message.split("\n")[0]}`;
    return {
      check: "bucket",
      status: "failed",
      message: `The bucket ${bucket.name} cannot be used. ${cause}`,
      remedy: remedyFor(cause, bucket),
    };
  } finally {
    store.close();
  }
}

/** Returns the advice for an error of a bucket. Pure. @param cause the code of the error, followed by its message */
export function remedyFor(cause: string, { name, endpoint, addressing }: Pick<BucketConfig, "name" | "endpoint" | "addressing">): string {
  const known = REMEDIES.find(([pattern]) => pattern.test(cause))?.[1];
  if (known !== undefined) return known;
  if (endpoint === null) return "Check the region in OBJECTS_URL, and the connection to Amazon S3.";
  const { hostname } = new URL(endpoint);
  if (hostname.startsWith(`${name}.`)) return `Remove "${name}." from the endpoint in OBJECTS_URL, and use addressing=virtual.`;
  return addressing === "path"
    ? `Check the endpoint. If the service needs the bucket in the host name, ${USE_VIRTUAL}`
    : `Check the endpoint. If the service has no address or certificate for ${name}.${hostname}, use addressing=path in OBJECTS_URL.`;
}
