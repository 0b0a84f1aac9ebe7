package io.clusterjar.engine.acl;

/** Thrown for an invalid ACL rule, with Redis' message and no stack trace. No permissions have changed. */
public final class BadRule extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** ACL file errors quote the rule only in this case, because other rules may contain a password. */
    private final boolean aboutName;

    private BadRule(String message, boolean aboutName) {
        super(message, null, false, false);
        this.aboutName = aboutName;
    }

    static BadRule of(String message) {
        return new BadRule(message, false);
    }

    static BadRule syntax() {
        return of("Syntax error");
    }

    static BadRule unknownName() {
        return new BadRule("Unknown command or category name in ACL", true);
    }

    /** Returns true if the rule names an unknown command or category. */
    public boolean isAboutName() {
        return aboutName;
    }

    public String text() {
        return String.valueOf(getMessage());
    }
}
