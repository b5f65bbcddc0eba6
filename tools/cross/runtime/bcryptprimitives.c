/* The function that Rust's standard library calls for random bytes. Wine 8 doesn't have it. */

/* Also known as RtlGenRandom. */
unsigned char SystemFunction036(void *buffer, unsigned long length);

__declspec(dllexport) int ProcessPrng(void *buffer, unsigned long long length) {
    return SystemFunction036(buffer, length);
}
