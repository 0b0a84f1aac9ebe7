package io.clusterjar.spring;

import org.springframework.boot.autoconfigure.SpringBootApplication;

/** A minimal application with only auto-configuration. */
@SpringBootApplication
class SampleApplication {}
