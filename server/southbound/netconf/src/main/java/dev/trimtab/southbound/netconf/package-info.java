/** Devices that speak NETCONF, behind the port to backends. Source: ADR 109. */
@NullMarked
package dev.trimtab.southbound.netconf;

import org.jspecify.annotations.NullMarked;
