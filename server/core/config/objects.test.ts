import { expect, test } from "vitest";
import { readObjects } from "./objects.ts";

function read(env: Record<string, string>) {
  const problems: string[] = [];
  return { ...readObjects(env, problems), problems };
}

test("a URL names the bucket, and optionally a prefix, keys, an endpoint and a region", () => {
  expect(read({})).toEqual({ bucket: null, maxFileQuota: null, problems: [] });
  const plain = { name: "files", prefix: "", endpoint: null, addressing: "virtual", region: "eu-west-1", credentials: null };
  expect(read({ OBJECTS_URL: "s3://files/", AWS_REGION: "eu-west-1" }).bucket).toEqual(plain);
  expect(read({ OBJECTS_URL: "s3://KEY:a%2Fb+c@files/a//b c?endpoint=https://s3.example:9000&region=auto" }).bucket).toEqual({
    name: "files",
    prefix: "a/b c/",
    endpoint: "https://s3.example:9000",
    addressing: "path",
    region: "auto",
    credentials: { accessKeyId: "KEY", secretAccessKey: "a/b+c" },
  });
});

test.each([
  "files",
  "https://KEY:hidden@files",
  "s3://",
  "s3://KEY:hidden@s3.example:9000/files",
  "s3://KEY:hid/den@files",
  "s3://KEY:hid#den@files",
  "s3://KEY:hidden%@files",
  "s3://hidden@files",
  "s3://files?endpoint=s3.example:9000",
  "s3://files?addressing=hidden",
  "s3://my.files?addressing=virtual",
  "s3://files?addressing=virtual&endpoint=http://127.0.0.1",
  "s3://files?addressing=virtual&endpoint=http://[::1]",
  "s3://files?secret=hidden",
])("%s is rejected without repeating it", (url) => {
  const { problems } = read({ OBJECTS_URL: url });
  expect(problems).toEqual([expect.stringMatching(/^OBJECTS_URL: /)]);
  expect(problems.join()).not.toContain("hid");
});

test("the largest quota is a number of bytes, or has a binary unit", () => {
  const quotas = ["0", "12", "500MiB", "20 GiB"].map((text) => read({ MAX_FILE_QUOTA: text }).maxFileQuota);
  expect(quotas).toEqual([0, 12, 500 * 2 ** 20, 20 * 2 ** 30]);
  for (const text of ["-1", "1.5GiB", "20GB", "9999999TiB"]) expect(read({ MAX_FILE_QUOTA: text }).problems, text).toHaveLength(1);
});
