/* The entry point of a DLL, such as a procedural macro. */

#define DLL_PROCESS_ATTACH 1

void run_initializers(void);

int _DllMainCRTStartup(void *module, unsigned long reason, void *reserved) {
    if (reason == DLL_PROCESS_ATTACH) {
        run_initializers();
    }
    return 1;
}
