// Lets User-mode Linux 6.1 run on a processor with AMX. It keeps a fixed part of a process's vector registers, and the
// host accepts only the whole set. So this ptrace fills in the rest with the values that the process has now.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <elf.h>
#include <linux/ptrace.h>
#include <string.h>
#include <sys/types.h>
#include <sys/uio.h>

static long (*original)(int, pid_t, void *, void *);

__attribute__((constructor)) static void find_original(void) { original = dlsym(RTLD_NEXT, "ptrace"); }

long ptrace(int request, pid_t process, void *address, void *data) {
  static char registers[1 << 16]; // the kernel's stacks are small, and only one of its threads calls this
  struct iovec whole = {registers, sizeof registers}, *part = data;
  if (request != PTRACE_SETREGSET || address != (void *)NT_X86_XSTATE ||
      original(PTRACE_GETREGSET, process, address, &whole) != 0 || whole.iov_len <= part->iov_len)
    return original(request, process, address, data);
  memcpy(registers, part->iov_base, part->iov_len);
  return original(request, process, address, &whole);
}
