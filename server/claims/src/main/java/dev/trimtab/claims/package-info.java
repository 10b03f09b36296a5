/** The claims of service instances on the nodes of targets. The feature {@code services} makes them; ownership, delivery and Git read them. See ADR 110. */
@NullMarked
package dev.trimtab.claims;

import org.jspecify.annotations.NullMarked;
