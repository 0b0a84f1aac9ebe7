/** The HTTP control API and the live console. See {@link io.clusterjar.control.ControlServer}. */
@SuppressWarnings("requires-automatic") // HttpCore declares its module name in its manifest.
module io.clusterjar.control {
    requires transitive io.clusterjar.core;
    requires io.clusterjar.engine; // only for durations, text decoding and IP literals
    requires org.apache.httpcomponents.core5.httpcore5;
    requires org.jspecify; // read at run time: @Nullable marks the optional fields of a request
    requires tools.jackson.databind;

    exports io.clusterjar.control;
}
