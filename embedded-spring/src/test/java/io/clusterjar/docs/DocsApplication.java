package io.clusterjar.docs;

import org.springframework.boot.autoconfigure.SpringBootApplication;

/** The application that the snippets of the manual test. */
@SpringBootApplication
class DocsApplication {}
