/**
 * ACL users, rules and permission checks. {@link Users} holds each {@link User}, whose {@link AclSelector}s allow a
 * command or produce a {@link Denial}.
 *
 * <p>Must not depend on connections or the engine. Commands are visible only as {@link AclTarget}.
 */
@NullMarked
package io.clusterjar.engine.acl;

import org.jspecify.annotations.NullMarked;
