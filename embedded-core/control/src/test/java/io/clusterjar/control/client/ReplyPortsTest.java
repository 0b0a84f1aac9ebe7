package io.clusterjar.control.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplyPortsTest {
    /** PORT marks a port, and ~ a line break. Every 5000 is another number with the same value. */
    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            get; (error) MOVED 5000 127.0.0.1:PORT
            get; "127.0.0.1:5000"
            info; master_port:PORT~master_repl_offset:5000~slave0:ip=::1,port=PORT,offset=5000
            info; master0:name=m,address=127.0.0.1:PORT,slaves=5000
            role; 1) "master"~2) (integer) 5000~3) 1) 1) "127.0.0.1"~      2) "PORT"~      3) "5000"
            role; 1) "slave"~2) "127.0.0.1"~3) (integer) PORT~4) "connected"~5) (integer) 5000
            cluster|nodes; 0123456789012345678901234567890123456789 127.0.0.1:PORT@1 master - 0 0 5000 connected 5000
            cluster|slots; 1) 1) (integer) 5000~   2) (integer) 5000~   3) 1) "host"~      2) (integer) PORT
            cluster|shards; 3) "port"~ 4) (integer) PORT~ 5) "replication-offset"~ 6) (integer) 5000
            sentinel|replicas; 1) "name"~ 2) "::1:PORT"~ 3) "master-port"~ 4) "PORT"~ 5) "info-refresh"~ 6) "5000"
            sentinel|get-master-addr-by-name; 1) "127.0.0.1"~2) "PORT"
            """)
    void shouldReplaceOnlyPortsWhenOtherNumbersAreEqual(String command, String reply) {
        String text = reply.replace('~', '\n');

        assertThat(ReplyPorts.replace(command, text.replace("PORT", "5000"), Map.of("5000", "7000")))
                .isEqualTo(text.replace("PORT", "7000"));
    }
}
