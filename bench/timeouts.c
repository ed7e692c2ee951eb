/* A fixed timeout as a program for --program. Each setting is a timeout in seconds. */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { kMostSettings = 1024 };

int main(void) {
  static char line[32 * kMostSettings];
  static long long timeouts_ns[kMostSettings];
  int settings = 0;
  while (fgets(line, sizeof line, stdin) != NULL) {
    char* at = strchr(line, ' ');
    if (strncmp(line, "start", 5) == 0) {
      for (settings = 0; *at == ' ' && settings < kMostSettings; ++settings)
        timeouts_ns[settings] = (long long)(strtod(at, &at) * 1e9 + 0.5);
      continue;
    }
    long long now_ns = strtoll(at, &at, 10) * 1000000000;
    now_ns += strtoll(at + 1, NULL, 10);
    for (int i = 0; i < settings; ++i) {
      const long long due_ns = now_ns + timeouts_ns[i];
      printf("%lld.%09lld%c", due_ns / 1000000000, due_ns % 1000000000, i + 1 < settings ? ' ' : '\n');
    }
  }
  return 0;
}
