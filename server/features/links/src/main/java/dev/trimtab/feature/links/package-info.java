/** The network as it is cabled: a map from LLDP, and its comparison with a plan. Nothing here writes to a device or to NetBox. */
@NullMarked
package dev.trimtab.feature.links;

import org.jspecify.annotations.NullMarked;
