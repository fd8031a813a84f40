// Preloaded into a gateway. Kills it before the nth step on the files of an upload; the file `KILL_COUNTDOWN` contains n.
import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import files from "node:fs/promises";
import { syncBuiltinESMExports } from "node:module";

const countdown = process.env.KILL_COUNTDOWN;

for (const name of ["open", "link", "rename", "rm"]) {
  const original = files[name];
  files[name] = (path, ...others) => {
    if (/[\\/](incoming|uploads|objects)[\\/]/.test(String(path)) && existsSync(countdown)) {
      const left = Number(readFileSync(countdown, "utf8")) - 1;
      if (left > 0) writeFileSync(countdown, String(left));
      else {
        rmSync(countdown);
        process.kill(process.pid, "SIGKILL");
      }
    }
    return original(path, ...others);
  };
}
syncBuiltinESMExports();
