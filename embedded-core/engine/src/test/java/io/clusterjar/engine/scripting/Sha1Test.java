package io.clusterjar.engine.scripting;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.util.Bytes;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class Sha1Test {
    @Test
    void shouldMatchJdkDigest() throws NoSuchAlgorithmException {
        MessageDigest platform = MessageDigest.getInstance("SHA-1");
        byte[] bytes = new byte[400];
        new Random(1).nextBytes(bytes);
        for (int length = 0; length < 300; length++) {
            byte[] expected = platform.digest(Arrays.copyOfRange(bytes, 7, 7 + length));
            assertThat(Sha1.hex(bytes, 7, length)).as("length=%s", length).isEqualTo(Bytes.hex(expected));
        }
    }
}
