package io.clusterjar.testing;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonFieldsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            id :: number;name ::   | are gone  | name ::
            id :: string           | are gone  | id :: string
            id :: number string    | are gone  | id :: string
            id ::                  | new lines | id :: number
            '# nothing'            | new lines | id :: number
            """)
    void shouldNameTheFieldWhenTheFileDiffers(String lines, String problem, String field, @TempDir Path directory)
            throws IOException {
        Path file = Files.writeString(directory.resolve("fields.txt"), lines.replace(';', '\n'));
        JsonFields fields = new JsonFields();
        fields.add("id", "number");

        assertThatThrownBy(() -> fields.assertMatches(file)).hasMessageContainingAll(problem, field);
    }
}
