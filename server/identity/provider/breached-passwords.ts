/** Passwords that were found in breaches, in lower case. Loaded when somebody sets a password for the first time. */
let breached: Promise<ReadonlySet<string>> | undefined;

/**
 * Whether a password consists of one or two passwords of the list, also if they are repeated. Few of the list are as long as a password
 * has to be, so people put several together. The list is part of the program, so nobody learns of the password.
 */
export async function isBreached(password: string): Promise<boolean> {
  breached ??= load();
  const list = await breached;
  const text = password.toLowerCase().replaceAll(/[^\p{L}\p{N}]/gu, "");
  // `dragondragondragon` is `dragon`.
  const once = /^(.+?)\1*$/u.exec(text)?.[1] ?? text;
  if (list.has(once)) return true;
  return Array.from(once, (_, index) => index).some((index) => list.has(once.slice(0, index)) && list.has(once.slice(index)));
}

async function load(): Promise<ReadonlySet<string>> {
  const { dictionary } = await import("@zxcvbn-ts/language-common");
  return new Set(dictionary["passwords-common"]);
}
