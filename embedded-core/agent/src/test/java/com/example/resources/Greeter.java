package com.example.resources;

/** A service that is accessible only in its package. */
interface Greeter {
    final class English implements Greeter {}
}
