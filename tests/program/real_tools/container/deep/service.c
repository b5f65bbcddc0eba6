// A service for a container. It handles each request in a child process. The argument `deaf` makes it
// ignore SIGTERM, `abrupt` makes it drop the requests in flight, and `wrong` changes its responses.
#include <arpa/inet.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

static volatile sig_atomic_t stopping;

static void stop(int signal) { stopping = signal; }

static void respond(int client, const char *id) {
    FILE *request = fdopen(client, "r");
    char line[256], path[64] = "";
    int length = 0;
    fscanf(request, "%*s %63s", path);
    while (fgets(line, sizeof line, request) && line[0] != '\r') sscanf(line, "Content-Length: %d", &length);
    while (length-- > 0) fgetc(request);
    dprintf(client, "HTTP/1.0 200 OK\r\n\r\n{\"id\": \"%s\", \"path\": \"%s\"}", id, path);
}

int main(int argc, char **argv) {
    const char *mode = argv[argc - 1];
    int listener = socket(AF_INET, SOCK_STREAM, 0);
    struct sockaddr_in address = {AF_INET, htons(atoi(getenv("PORT"))), {htonl(INADDR_ANY)}};
    if (access(getenv("DATA_DIR"), W_OK) || bind(listener, (void *)&address, sizeof address) || listen(listener, 8)) {
        perror("cannot start");
        return 1;
    }
    setpgid(0, 0);
    if (strcmp(mode, "deaf")) signal(SIGTERM, stop);
    while (!stopping) {
        if (poll(&(struct pollfd){listener, POLLIN}, 1, 100) <= 0) continue;
        int client = accept(listener, NULL, NULL);
        if (!fork()) {
            close(listener);
            respond(client, strcmp(mode, "wrong") ? "seven" : "eight");
            return 0;
        }
        close(client);
    }
    if (!strcmp(mode, "abrupt")) kill(0, SIGUSR1);
    close(listener);
    while (wait(NULL) > 0) {}
}
