package dev.paysaga.saga.web;

/** The order of the servlet filters; lower values come first. Spring Security's filters have -100. */
public final class FilterOrder {

    /** Before Spring Security: checking the tokens of too many requests would also cost processor time. */
    public static final int CONCURRENCY_LIMIT = -110;

    /** After Spring Security, so that requests without a valid token are refused before anything is read. */
    public static final int PROBLEMS = -60;

    public static final int RECOVERY = -55;

    public static final int RATE_LIMIT = -50;
    public static final int OWNER_SHARE = -49;

    /** Filters that read bodies come after this one. */
    public static final int BODY_LIMIT = -40;

    /** After this filter, JSON is neither compressed nor in a charset other than UTF-8. */
    public static final int BODY_ENCODING = -35;

    private FilterOrder() {}
}
