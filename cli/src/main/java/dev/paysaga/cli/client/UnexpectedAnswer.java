package dev.paysaga.cli.client;

/** A service has refused a valid request. */
public final class UnexpectedAnswer extends IllegalStateException {

    private final transient Answer answer;

    UnexpectedAnswer(Answer answer) {
        super("refused: " + answer);
        this.answer = answer;
    }

    /** The answer. */
    public Answer answer() {
        return answer;
    }
}
