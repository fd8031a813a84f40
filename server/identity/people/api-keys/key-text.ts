import { randomBytes, randomInt } from "node:crypto";
import { crc32 } from "node:zlib";

const DIGITS = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";
/** Characters of an ID. Without capitals, because IDs are also names of files. */
const ID_CHARACTERS = "abcdefghijklmnopqrstuvwxyz0123456789";
const ID_LENGTH = 8;
const SECRET_BYTES = 32;
/** Digits of 32 bytes, and of the checksum, in base 62. */
const SECRET_LENGTH = 43;
const CHECKSUM_LENGTH = 6;
const KEY = new RegExp(`^dim_([a-z0-9]{${ID_LENGTH}})_[0-9A-Za-z]{${SECRET_LENGTH}}([0-9A-Za-z]{${CHECKSUM_LENGTH}})$`);

/** Returns the ID of a new API key. */
export function newKeyId(): string {
  return Array.from({ length: ID_LENGTH }, () => ID_CHARACTERS[randomInt(ID_CHARACTERS.length)]).join("");
}

/** Returns an API key with a new random secret: `dim_`, the ID, `_`, the secret and a checksum. */
export function newKeyText(id: string): string {
  const secret = toBase62(BigInt(`0x${randomBytes(SECRET_BYTES).toString("hex")}`), SECRET_LENGTH);
  const text = `dim_${id}_${secret}`;
  return text + checksumOf(text);
}

/** Returns the ID of an API key; null if the text is none. The checksum distinguishes keys from other tokens without a look at the disk. */
export function keyIdOf(text: string): string | null {
  const [, id, checksum] = KEY.exec(text) ?? [];
  return id !== undefined && checksum === checksumOf(text.slice(0, -CHECKSUM_LENGTH)) ? id : null;
}

function checksumOf(text: string): string {
  return toBase62(BigInt(crc32(text)), CHECKSUM_LENGTH);
}

function toBase62(value: bigint, length: number): string {
  let text = "";
  for (let rest = value; text.length < length; rest /= 62n) text = `${DIGITS[Number(rest % 62n)]}${text}`;
  return text;
}
