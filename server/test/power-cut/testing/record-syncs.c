/*
 * Replaces fsync and fdatasync of a process under test, including those of SQLite. Each call copies the content of the file, or the
 * entries of the folder, to SYNCED_DIR. A copy is named after the inode and its creation time.
 */
#define _GNU_SOURCE
#include <dirent.h>
#include <fcntl.h>
#include <limits.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <unistd.h>

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;

static int identify(int folder, const char *name, char *id) {
  struct statx facts;
  if (statx(folder, name, AT_EMPTY_PATH | AT_SYMLINK_NOFOLLOW, STATX_TYPE | STATX_INO | STATX_BTIME, &facts) != 0) return 0;
  long long created = facts.stx_btime.tv_sec * 1000000000LL + facts.stx_btime.tv_nsec;
  sprintf(id, "%c%llu-%lld", S_ISDIR(facts.stx_mode) ? 'd' : 'f', (unsigned long long)facts.stx_ino, created);
  return S_ISDIR(facts.stx_mode) || S_ISREG(facts.stx_mode);
}

int fsync(int file) {
  char id[64], own[64], path[PATH_MAX], unfinished[PATH_MAX];
  if (!identify(file, "", id)) return 0;
  pthread_mutex_lock(&lock);
  sprintf(own, "/proc/self/fd/%d", file);
  snprintf(path, PATH_MAX, "%s/%s", getenv("SYNCED_DIR"), id);
  snprintf(unfinished, PATH_MAX, "%s/unfinished-%d", getenv("SYNCED_DIR"), getpid());
  /* Never closed: that would release SQLite's locks, and let another file reuse the inode. */
  int source = open(own, O_RDONLY | O_CLOEXEC);
  int copy = open(unfinished, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
  if (id[0] == 'd') {
    DIR *folder = fdopendir(source);
    for (struct dirent *entry; (entry = readdir(folder));) {
      if (entry->d_name[0] != '.' && identify(source, entry->d_name, id)) dprintf(copy, "%s/%s\n", entry->d_name, id);
    }
  } else {
    while (sendfile(copy, source, NULL, INT_MAX) > 0) {}
  }
  close(copy);
  int result = rename(unfinished, path);
  pthread_mutex_unlock(&lock);
  return result;
}

int fdatasync(int file) {
  return fsync(file);
}
