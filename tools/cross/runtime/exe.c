/* The entry point of an executable. */

void run_initializers(void);
int main(int argc, char **argv);
void exit(int code);

void mainCRTStartup(void) {
    run_initializers();
    /* On Windows, Rust gets the arguments from the operating system instead. */
    exit(main(0, 0));
}
