package dev.paysaga.chaos.verdict;

/** What a chaos run has shown. */
public enum Verdict {
    /** Orders were paid under the scheduled faults, and nothing is wrong. */
    CLEAN("clean", 0),
    /** Something is wrong, or work was still in flight after the time limit. */
    NOT_CLEAN("NOT CLEAN", 1),
    /** No check found a difference, but the run lacks {@link Evidence}. Exit code 2 stands for wrong arguments. */
    INCONCLUSIVE("INCONCLUSIVE", 3);

    private final String text;
    private final int exitCode;

    Verdict(String text, int exitCode) {
        this.text = text;
        this.exitCode = exitCode;
    }

    /** As reports print it. */
    public String text() {
        return text;
    }

    /** Of {@code ./paysaga chaos}. */
    public int exitCode() {
        return exitCode;
    }
}
