package io.clusterjar.cli;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.stream.Stream;

/**
 * A build step that adds stack maps to the classes of picocli in {@code clusterjar.jar}. They are compiled for Java 5.
 * JDK 25 leaves such classes out of a class data archive or an AOT cache, which then saves a command little time.
 */
final class ClassFileUpgrade {
    private ClassFileUpgrade() {}

    /** Takes the jar to change. picocli must be on the class path. */
    public static void main(String[] args) throws IOException {
        ClassFile format = ClassFile.of(ClassFile.StackMapsOption.GENERATE_STACK_MAPS);
        ClassTransform version = (builder, element) -> builder.with(
                element instanceof ClassFileVersion ? ClassFileVersion.of(ClassFile.JAVA_8_VERSION, 0) : element);
        ClassTransform upgrade = version.andThen(ClassTransform.transformingMethodBodies(CodeTransform.ACCEPT_ALL));
        try (FileSystem jar = FileSystems.newFileSystem(Path.of(args[0]));
                Stream<Path> files = Files.list(jar.getPath("picocli"))) {
            for (Path file :
                    files.filter(it -> it.toString().endsWith(".class")).toList()) {
                FileTime time = Files.getLastModifiedTime(file); // keeps the build reproducible
                Files.write(file, format.transformClass(format.parse(file), upgrade));
                Files.setLastModifiedTime(file, time);
            }
        }
    }
}
