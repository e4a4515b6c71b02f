// Answers the calls that TensorFlow makes to CUDA, so that its CUDA build runs without a GPU. Memory is that of the
// host, and large copies to and from it are real. Kernels compute nothing, so no result means anything.
//
//   STAND_IN_GPUS  the number of GPUs (1)
//   STAND_IN_MIB   the memory of each GPU, in MiB (16384). TensorFlow's own allocator keeps to it
//   STAND_IN_FULL  the index of a GPU that has no memory left (none)
//   STAND_IN_LOG   a file that gets the index of each GPU that is opened
//   STAND_IN_CAPABILITY  the major compute capability that the driver reports (9)
//
// A function declares only the parameters up to the last one that it reads, which the calling convention allows.
#include <stdatomic.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { OK = 0, OUT_OF_MEMORY = 2 };
#define MEMORY ((size_t)setting("STAND_IN_MIB", 16384) << 20)

// The benchmark reads these.
atomic_long launches, uploads, uploaded_bytes, downloaded_bytes, used_bytes, peak_bytes;

static atomic_long last_handle;
static _Thread_local long context; // the index of the current GPU plus 1; 0 for none

static int setting(const char *name, int otherwise) {
  const char *text = getenv(name);
  return text ? atoi(text) : otherwise;
}

#define SUCCEEDS(name) int name(void) { return OK; }
#define GIVES(name, type, value) int name(type *result) { *result = (value); return OK; }
#define LAUNCHES(name) int name(void) { launches++; return OK; }
#define CREATES(name) GIVES(name, long, ++last_handle)

// ---- devices

GIVES(cuDriverGetVersion, int, 12050)
GIVES(cudaRuntimeGetVersion, int, 12050)
GIVES(cuDeviceGetCount, int, setting("STAND_IN_GPUS", 1))
GIVES(cudaGetDeviceCount, int, setting("STAND_IN_GPUS", 1))
GIVES(cuDeviceTotalMem_v2, size_t, MEMORY)
GIVES(cuDeviceCanAccessPeer, int, 0)

int cuDeviceGet(int *handle, int index) {
  *handle = index;
  return OK;
}

int cuDeviceGetName(char *text, int size) { return snprintf(text, size, "stand-in for a GPU") < 0; }
int cuDeviceGetPCIBusId(char *text, int size, int gpu) { return snprintf(text, size, "0000:%02x:00.0", gpu) < 0; }

// Each property has a number in CUdevice_attribute, and an offset in the cudaDeviceProp of CUDA 12.
// The values are an H200's, because XLA fuses kernels by them.
static const struct { int attribute, offset, value; } PROPERTIES[] = {
    {1, 320, 1024},                                        // threads in a block
    {2, 324, 1024}, {3, 328, 1024}, {4, 332, 64},          // dimensions of a block
    {5, 336, INT32_MAX}, {6, 340, 65535}, {7, 344, 65535}, // dimensions of a grid
    {8, 296, 48 << 10},                                    // shared memory of a block
    {10, 308, 32},                                         // threads in a warp
    {12, 304, 64 << 10},                                   // registers of a block
    {13, 348, 1980000},                                    // clock, in kHz
    {16, 388, 132},                                        // multiprocessors
    {36, 608, 3201000}, {37, 612, 6016},                   // clock and width of the memory
    {38, 616, 60 << 20},                                   // level-2 cache
    {39, 624, 2048},                                       // threads in a multiprocessor
    {75, 360, 9},                                          // compute capability 9.0
    {81, 640, 233472},                                     // shared memory of a multiprocessor
    {82, 648, 64 << 10},                                   // registers of a multiprocessor
    {97, 696, 232448},                                     // the most shared memory that a block can ask for
    {0, 0, 0}};

int cuDeviceGetAttribute(int *value, int attribute) {
  int i = 0;
  while (PROPERTIES[i].attribute && PROPERTIES[i].attribute != attribute) i++;
  *value = attribute == 75 ? setting("STAND_IN_CAPABILITY", PROPERTIES[i].value) : PROPERTIES[i].value;
  return OK;
}

int cudaDeviceGetAttribute(int *value, int attribute) { return cuDeviceGetAttribute(value, attribute); }

int cudaGetDeviceProperties_v2(int properties[258]) {
  memset(properties, 0, 258 * sizeof(int));
  for (int i = 0; PROPERTIES[i].attribute; i++) properties[PROPERTIES[i].offset / 4] = PROPERTIES[i].value;
  return OK;
}

// ---- contexts

int cuDevicePrimaryCtxRetain(long *opened, int gpu) {
  if (gpu == setting("STAND_IN_FULL", -1)) return OUT_OF_MEMORY;
  FILE *log = getenv("STAND_IN_LOG") ? fopen(getenv("STAND_IN_LOG"), "a") : NULL;
  if (log) {
    fprintf(log, "%d\n", gpu);
    fclose(log);
  }
  *opened = gpu + 1;
  return OK;
}

// Since CUDA 12, choosing a GPU opens it.
int cudaSetDevice(int gpu) { return cuDevicePrimaryCtxRetain(&context, gpu); }

int cuCtxSetCurrent(long chosen) {
  context = chosen;
  return OK;
}

int cuDevicePrimaryCtxGetState(int gpu, int *flags, int *active) { return *flags = *active = 0; }
int cuCtxGetStreamPriorityRange(int *least, int *greatest) { return *least = *greatest = 0; }
int cudaDeviceGetStreamPriorityRange(int *least, int *greatest) { return *least = *greatest = 0; }
int cuStreamIsCapturing(void *stream, int *status) { return *status = 0; }

GIVES(cuCtxGetCurrent, long, context)
GIVES(cuCtxGetDevice, int, context ? context - 1 : 0)
GIVES(cudaGetDevice, int, context ? context - 1 : 0)
CREATES(cuStreamCreate)
CREATES(cuStreamCreateWithPriority)
CREATES(cuEventCreate)

int cuStreamGetCtx(void *stream, long *result) { return cuCtxGetCurrent(result); }

int cuLaunchHostFunc(void *stream, void (*function)(void *), void *argument) {
  function(argument);
  return OK;
}

// ---- memory

int cuMemGetInfo_v2(size_t *available, size_t *all) {
  *available = *all = MEMORY;
  return OK;
}

// Stands just before the memory that a caller gets.
struct Header {
  void *block;
  size_t size;
};

// Zeros keep the results finite.
int cuMemHostAlloc(uintptr_t *memory, size_t size) {
  void *block = calloc(sizeof(struct Header) + size + 255, 1);
  if (!block) return OUT_OF_MEMORY;
  *memory = ((uintptr_t)block + sizeof(struct Header) + 255) / 256 * 256;
  ((struct Header *)*memory)[-1] = (struct Header){block, size};
  return OK;
}

// With TF_GPU_ALLOCATOR=cuda_malloc, each tensor comes from here. Otherwise TensorFlow takes large regions.
int cuMemAlloc_v2(uintptr_t *memory, size_t size) {
  if (cuMemHostAlloc(memory, size) != OK) return OUT_OF_MEMORY;
  long used = used_bytes += size, peak = peak_bytes;
  while (used > peak && !atomic_compare_exchange_weak(&peak_bytes, &peak, used)) continue;
  return OK;
}

int cuMemFree_v2(struct Header *memory) {
  if (memory) {
    used_bytes -= memory[-1].size;
    free(memory[-1].block);
  }
  return OK;
}

int cuMemFreeHost(struct Header *memory) {
  if (memory) free(memory[-1].block);
  return OK;
}

int cudaMalloc(uintptr_t *memory, size_t size) { return cuMemAlloc_v2(memory, size); }

// XLA keeps its constants in the globals of a module. Nothing reads them here.
int cuModuleGetGlobal_v2(uintptr_t *memory, size_t *size) {
  static _Alignas(256) char global[1 << 26];
  *memory = (uintptr_t)global;
  *size = sizeof global;
  return OK;
}

int cuPointerGetAttribute(void *value, int attribute) {
  enum { CONTEXT = 1, MEMORY_TYPE = 2, ON_DEVICE = 2, DEVICE_ORDINAL = 9 };
  if (attribute == DEVICE_ORDINAL) return cuCtxGetDevice(value);
  if (attribute == MEMORY_TYPE) *(int *)value = ON_DEVICE;
  return attribute == CONTEXT ? cuCtxGetCurrent(value) : OK;
}

int cuMemcpyHtoDAsync_v2(void *device, const void *host, size_t size) {
  uploads++;
  uploaded_bytes += size;
  memcpy(device, host, size);
  return OK;
}

// TensorFlow keeps constant shapes on the device.
static _Bool is_shape(const uint64_t *values, size_t size) {
  _Bool fits = size % 8 == 0 && size <= 64;
  for (size_t i = 0; fits && i < size / 8; i++) fits = values[i] <= INT32_MAX;
  return fits;
}

// A search goes on only if conditions hold, losses are finite and indices exist. So each condition is true, and
// all other small results are 0.
int cuMemcpyDtoHAsync_v2(void *host, const void *device, size_t size) {
  downloaded_bytes += size;
  if (size < 1 << 16 && !is_shape(device, size)) {
    memset(host, size == sizeof(_Bool), size);
  } else {
    memcpy(host, device, size);
  }
  return OK;
}

// ---- kernels and libraries

CREATES(cuModuleLoadData)
CREATES(cuModuleLoadDataEx)
CREATES(cuModuleLoadFatBinary)
CREATES(cuModuleGetFunction)
CREATES(cublasCreate_v2)
CREATES(cublasLtCreate)
CREATES(cudnnCreate)
GIVES(cuFuncGetAttribute, int, 0)
GIVES(cuOccupancyMaxActiveBlocksPerMultiprocessor, int, 1)
GIVES(cudaOccupancyMaxActiveBlocksPerMultiprocessorWithFlags, int, 1)

struct KernelAttributes {
  size_t memory[3];
  int threads, registers, ptx_version, binary_version, others[4];
};

GIVES(cudaFuncGetAttributes, struct KernelAttributes, ((struct KernelAttributes){.threads = 1024, .ptx_version = 80}))

long __cudaRegisterFatBinary(void) { return ++last_handle; }
int cublasGetPointerMode_v2(void *handle, int *mode) { return *mode = 0; }
int cublasGetMathMode(void *handle, int *mode) { return *mode = 0; }
const char *cudaGetErrorString(void) { return "error of the stand-in"; }

int cudnnGetProperty(int part, int *value) {
  *value = (int[]){9, 3, 0}[part];
  return OK;
}

LAUNCHES(cuLaunchKernel)
LAUNCHES(cuLaunchKernelEx)
LAUNCHES(cudaLaunchKernel)
LAUNCHES(cublasGemmEx)
LAUNCHES(cublasLtMatmul)
LAUNCHES(cublasSgemm_v2)
LAUNCHES(cublasSgemv_v2)
LAUNCHES(cublasSgemmStridedBatched)
LAUNCHES(cublasSgemmEx)
LAUNCHES(cublasGemmStridedBatchedEx)

// The other calls that have no result. TensorFlow reports a function that is missing here as not found.
SUCCEEDS(__cudaPopCallConfiguration)
SUCCEEDS(__cudaPushCallConfiguration)
SUCCEEDS(__cudaRegisterFatBinaryEnd)
SUCCEEDS(__cudaRegisterFunction)
SUCCEEDS(__cudaRegisterVar)
SUCCEEDS(__cudaUnregisterFatBinary)
SUCCEEDS(cuDevicePrimaryCtxRelease_v2)
SUCCEEDS(cuEventQuery)
SUCCEEDS(cuEventRecord)
SUCCEEDS(cuInit)
SUCCEEDS(cuMemsetD32_v2)
SUCCEEDS(cuModuleUnload)
SUCCEEDS(cuStreamSynchronize)
SUCCEEDS(cuStreamWaitEvent)
SUCCEEDS(cublasSetPointerMode_v2)
SUCCEEDS(cublasSetStream_v2)
SUCCEEDS(cudaGetLastError)
SUCCEEDS(cudaMemcpyAsync)
SUCCEEDS(cudaPeekAtLastError)
SUCCEEDS(cublasSetMathMode)
SUCCEEDS(cudaFree)
SUCCEEDS(cuEventDestroy_v2)
SUCCEEDS(cuCtxSynchronize)
SUCCEEDS(cuMemcpyDtoDAsync_v2)
SUCCEEDS(cuMemsetD8Async)
SUCCEEDS(cuMemsetD32Async)
SUCCEEDS(cudaMemsetAsync)
SUCCEEDS(cublasSetWorkspace_v2)
SUCCEEDS(cuFuncSetAttribute)
SUCCEEDS(cuFuncSetCacheConfig)
SUCCEEDS(cuEventSynchronize)
SUCCEEDS(cuStreamQuery)
SUCCEEDS(cuMemcpyHtoD_v2)
