/* The parts of Microsoft's static C runtime that every Rust executable and DLL needs. */

#define SECTION(name) __attribute__((section(name), used))

typedef void (*initializer)(void);
typedef void (*tls_callback)(void *module, unsigned long reason, void *reserved);

/* The linker sorts sections by the text after `$`, so each pair of markers encloses a list. */
SECTION(".CRT$XCA") const initializer initializers_start = 0;
SECTION(".CRT$XCZ") const initializer initializers_end = 0;
SECTION(".CRT$XLA") const tls_callback tls_callbacks_start = 0;
SECTION(".CRT$XLZ") const tls_callback tls_callbacks_end = 0;
SECTION(".tls") char _tls_start = 0;
SECTION(".tls$ZZZ") char _tls_end = 0;

unsigned long _tls_index;

/* The IMAGE_TLS_DIRECTORY that the loader uses to set up thread-local storage. */
const struct {
    void *start, *end, *index;
    const tls_callback *callbacks;
    unsigned zero_fill, characteristics;
} _tls_used = {&_tls_start, &_tls_end, &_tls_index, &tls_callbacks_start + 1, 0, 0};

/* Code that uses floating point or panics refers to these symbols, but never reads them. */
int _fltused = 1;
void *type_info_vtable[1] __asm__("\"??_7type_info@@6B@\"");

void run_initializers(void) {
    /* The markers are unrelated objects in C, so without `volatile` the compiler would assume that
       the loop never reaches the end marker. */
    const initializer *volatile start = &initializers_start;
    const initializer *volatile end = &initializers_end;
    for (const initializer *next = start; next != end; next++) {
        if (*next) {
            (*next)();
        }
    }
}

/* Touches each page of a new stack frame of %rax bytes, so that the guard page isn't skipped. */
__asm__(".text\n"
        ".globl __chkstk\n"
        "__chkstk:\n"
        "    push %rcx\n"
        "    push %rax\n"
        "    lea 24(%rsp), %rcx\n"
        "1:  cmp $4096, %rax\n"
        "    jb 2f\n"
        "    sub $4096, %rcx\n"
        "    test %rcx, (%rcx)\n"
        "    sub $4096, %rax\n"
        "    jmp 1b\n"
        "2:  sub %rax, %rcx\n"
        "    test %rcx, (%rcx)\n"
        "    pop %rax\n"
        "    pop %rcx\n"
        "    ret\n");
