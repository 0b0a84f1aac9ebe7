package io.clusterjar.agent.internal.statics;

import static org.objectweb.asm.Opcodes.ACC_ENUM;
import static org.objectweb.asm.Opcodes.ACC_PUBLIC;

import io.clusterjar.agent.internal.rewrite.ClassInfo;
import io.clusterjar.agent.internal.rewrite.Hierarchy;
import io.clusterjar.agent.internal.rewrite.Origin;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides which static fields have one value per process. It reads class files and never loads a class. All names are
 * internal names, such as {@code java/lang/String}.
 */
final class StaticsSelection {

    private final Hierarchy hierarchy;

    StaticsSelection(Hierarchy hierarchy) {
        this.hierarchy = hierarchy;
    }

    /** Returns the outline of a class that each process initializes, or null if the class is initialized once. */
    @Nullable
    ClassOutline perProcess(String name) {
        return hierarchy.fact(
                ClassOutline.class,
                name,
                view -> new StaticsSelection(view).select(name).orElse(null));
    }

    /** Returns the class that declares a field, as the JVM resolves it, if the field has a value per process. */
    @Nullable
    ClassOutline declarerOfPerProcessField(String owner, String field) {
        ClassInfo declarer = hierarchy.declarerOfField(owner, field);
        ClassOutline outline = declarer == null ? null : perProcess(declarer.name());
        return outline != null && outline.perProcessFields().containsKey(field) ? outline : null;
    }

    /** Returns the type itself or, if the accessor may not name it, its nearest superclass that it may name. */
    String accessibleType(String accessor, String type) {
        ClassInfo info = packageOf(type).equals(packageOf(accessor)) ? null : hierarchy.find(type);
        String parent = info == null || (info.access() & ACC_PUBLIC) != 0 ? null : info.superName();
        return parent == null ? type : accessibleType(accessor, parent);
    }

    /** Returns the nearest superclass that each process initializes. */
    @Nullable
    String perProcessSuperclass(String name) {
        ClassInfo info = hierarchy.find(name);
        String parent = info == null ? null : info.superName();
        return parent == null || perProcess(parent) != null ? parent : perProcessSuperclass(parent);
    }

    private Optional<ClassOutline> select(String name) {
        ClassInfo info = hierarchy.find(name);
        boolean isLibrary = info != null && info.origin() == Origin.LIBRARY && !SharedLibraries.contains(name);
        if (info == null || !(isLibrary || info.origin() == Origin.APPLICATION)) {
            return Optional.empty();
        }
        return Optional.ofNullable(hierarchy.read(name))
                .map(file -> ClassOutline.read(file.bytes()))
                .filter(outline -> outline.hasPerProcessState() && !isNestedInEnum(name))
                .filter(outline -> !isLibrary || !isInitializedOnce(info, outline));
    }

    /** Returns true for a library class that needs no values per process, or that would not work with them. */
    private boolean isInitializedOnce(ClassInfo info, ClassOutline outline) {
        // The rest of an enum's initializer may complete the constants, which exist once.
        boolean completesConstants =
                (info.access() & ACC_ENUM) != 0 && ConstantInitializer.hasVariableInstanceField(info);
        return completesConstants
                || outline.bypassesFieldInstructions()
                || ConstantInitializer.isConstant(hierarchy, info);
    }

    /** The constructor of an enum, which runs once, often registers each constant in a nested class. */
    private boolean isNestedInEnum(String name) {
        int end = name.lastIndexOf('$');
        ClassInfo outer = end > 0 ? hierarchy.find(name.substring(0, end)) : null;
        return outer != null && (outer.access() & ACC_ENUM) != 0;
    }

    private static String packageOf(String name) {
        return name.substring(0, name.lastIndexOf('/') + 1);
    }
}
