/** The habits of kinds of devices, one file for each. A new one is added to {@code Profiles}, and to the system model's leaf {@code profile}. */
@NullMarked
package dev.trimtab.southbound.netconf.profile;

import org.jspecify.annotations.NullMarked;
