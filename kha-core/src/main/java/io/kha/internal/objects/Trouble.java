package io.kha.internal.objects;

/**
 * Why a pod, or the object that makes it, is not ready.
 *
 * @param where the object
 * @param what the problem in words
 * @param said what the cluster or the pod said about it, in lines; may be empty
 * @param remedy what to do
 */
public record Trouble(String where, String what, String said, String remedy) {

    @Override
    public String toString() {
        var text = new StringBuilder(where + ": " + what);
        said.strip().lines().forEach(line -> text.append("\n    ").append(line.replaceAll("\\p{Cntrl}", " ")));
        return text.append("\n  what to do: ").append(remedy).toString();
    }
}
