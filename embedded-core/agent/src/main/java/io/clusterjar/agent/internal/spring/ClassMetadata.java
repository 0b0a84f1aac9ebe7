package io.clusterjar.agent.internal.spring;

import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.type.classreading.CachingMetadataReaderFactory;
import org.springframework.core.type.classreading.MetadataReaderFactory;

/** The parsed class files of configuration classes, which all contexts of one loader share. */
final class ClassMetadata extends CachingMetadataReaderFactory {
    /** Spring Boot defines this bean, with a cache for one context, unless it exists. */
    private static final String BEAN = "org.springframework.boot.autoconfigure.internalCachingMetadataReaderFactory";

    private static final int MAX_CLASSES = 10_000;
    private static final ClassMetadata OF_THIS_LOADER = new ClassMetadata();

    private ClassMetadata() {
        super(ClassMetadata.class.getClassLoader());
        setCacheLimit(MAX_CLASSES);
    }

    static void register(GenericApplicationContext context) {
        context.registerBean(BEAN, MetadataReaderFactory.class, () -> OF_THIS_LOADER);
    }

    /** Keeps the entries for the next context. */
    @Override
    public void clearCache() {}
}
