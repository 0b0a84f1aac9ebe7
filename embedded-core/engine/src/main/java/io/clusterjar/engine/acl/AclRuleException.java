package io.clusterjar.engine.acl;

/** Thrown for an invalid ACL rule, with Redis' message and no stack trace. No permissions have changed. */
public final class AclRuleException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** ACL file errors quote the rule only in this case, because other rules may contain a password. */
    private final boolean nameUnknown;

    private AclRuleException(String message, boolean nameUnknown) {
        super(message, null, false, false);
        this.nameUnknown = nameUnknown;
    }

    static AclRuleException of(String message) {
        return new AclRuleException(message, false);
    }

    static AclRuleException syntax() {
        return of("Syntax error");
    }

    static AclRuleException unknownName() {
        return new AclRuleException("Unknown command or category name in ACL", true);
    }

    /** Returns true if the rule names an unknown command or category. */
    public boolean isUnknownName() {
        return nameUnknown;
    }

    public String text() {
        return String.valueOf(getMessage());
    }
}
