/** The HTTP control API and the live console. See {@link io.clusterjar.control.ControlServer}. */
@SuppressWarnings("requires-automatic") // HttpCore declares its module name in its manifest.
module io.clusterjar.control {
    requires transitive io.clusterjar.core;
    requires com.fasterxml.jackson.databind;
    requires io.clusterjar.engine; // only for durations, text decoding and IP literals
    requires org.apache.httpcomponents.core5.httpcore5;
    requires org.jspecify; // read at run time: @Nullable marks the optional fields of a request

    exports io.clusterjar.control;

    opens io.clusterjar.control.action to
            com.fasterxml.jackson.databind;
    opens io.clusterjar.control.client to
            com.fasterxml.jackson.databind;
    opens io.clusterjar.control.demo to
            com.fasterxml.jackson.databind;
    opens io.clusterjar.control.export to
            com.fasterxml.jackson.databind;
    opens io.clusterjar.control.fault to
            com.fasterxml.jackson.databind;
    opens io.clusterjar.control.http to
            com.fasterxml.jackson.databind;
    opens io.clusterjar.control.operation to
            com.fasterxml.jackson.databind;
    opens io.clusterjar.control.session to
            com.fasterxml.jackson.databind;
    opens io.clusterjar.control.state to
            com.fasterxml.jackson.databind;
}
