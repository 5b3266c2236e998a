package io.kha.internal.objects;

/** The API answered a read with something that is neither the object nor its absence. */
public final class UnexpectedAnswer extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String what;
    private final int status;

    UnexpectedAnswer(String path, int status, String message) {
        super(null, null, false, false);
        this.status = status;
        this.what = "GET " + path + " answered " + status + (message.isEmpty() ? "" : ": " + message);
    }

    public String what() {
        return what;
    }

    public int status() {
        return status;
    }

    public String remedy() {
        return "read the apiservers' logs, and check that the kubeconfig is an administrator's";
    }
}
