/** The YANG modules that a device has, and their texts. */
@NullMarked
package dev.trimtab.southbound.netconf.library;

import org.jspecify.annotations.NullMarked;
