/** Unit tests of ACL users and rules. */
@NullMarked
package io.clusterjar.engine.acl;

import org.jspecify.annotations.NullMarked;
