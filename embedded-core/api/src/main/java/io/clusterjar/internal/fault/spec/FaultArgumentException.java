package io.clusterjar.internal.fault.spec;

/** An invalid, missing or unknown argument of a fault. */
public final class FaultArgumentException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    private final String parameter;

    public FaultArgumentException(String parameter, String message) {
        super(message);
        this.parameter = parameter;
    }

    /** Returns the name of the parameter. */
    public String parameter() {
        return parameter;
    }
}
