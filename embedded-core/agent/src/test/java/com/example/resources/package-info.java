/** An application that reads its resources, including the annotation of this package. */
@NullUnmarked
package com.example.resources;

import org.jspecify.annotations.NullUnmarked;
