/* What holds a pod's namespaces: does nothing, reaps, ends when told. */
#include <signal.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

static void end(int signal) { (void)signal; _exit(0); }
static void reap(int signal) { (void)signal; while (waitpid(-1, 0, WNOHANG) > 0); }

int main(int count, char **words) {
    /* kubeadm's check before an upgrade runs a Job with this flag, and waits for its end. */
    if (count > 1 && strcmp(words[1], "-v") == 0) return 0;
    signal(SIGINT, end);
    signal(SIGTERM, end);
    signal(SIGCHLD, reap);
    for (;;) pause();
}
