/*
 * Delays fsync and fdatasync of a process under test, including those of SQLite. Each call adds a line to the file SYNC_LOG, with its
 * thread and path. It then takes SYNC_MS longer, and does not end while the file SYNC_HOLD exists.
 */
#define _GNU_SOURCE
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <unistd.h>

static void delay(int file) {
  char own[64], path[PATH_MAX] = "";
  sprintf(own, "/proc/self/fd/%d", file);
  if (readlink(own, path, PATH_MAX - 1) < 0) return;
  int log = open(getenv("SYNC_LOG"), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
  dprintf(log, "%ld %s\n", syscall(SYS_gettid), path);
  close(log);
  usleep(1000 * atoi(getenv("SYNC_MS")));
  while (access(getenv("SYNC_HOLD"), F_OK) == 0) usleep(1000);
}

int fsync(int file) {
  delay(file);
  return syscall(SYS_fsync, file);
}

int fdatasync(int file) {
  delay(file);
  return syscall(SYS_fdatasync, file);
}
