/** A path or the target of a symlink, with one character for each byte, because names of files need not be UTF-8. */
export type BytePath = string;

export function toBytePath(text: string): BytePath {
  return Buffer.from(text).toString("latin1");
}

export function pathText(path: BytePath): string {
  return pathBytes(path).toString();
}

export function pathBytes(path: BytePath): Buffer {
  return Buffer.from(path, "latin1");
}

/** Returns the argument of system calls for a path below a folder. */
export function locate(folder: string, path: BytePath): string | Buffer {
  return /[\x80-\xff]/.test(path) ? pathBytes(`${toBytePath(folder)}/${path}`) : `${folder}/${path}`;
}
