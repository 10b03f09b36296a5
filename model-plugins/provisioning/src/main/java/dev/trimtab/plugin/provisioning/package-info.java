/**
 * The plugin of model {@code provisioning}: sites with their hardware, networks and clusters.
 *
 * <p>The YANG is in {@code yang/provisioning/1.0.0} of the source tree, and under the same name in the jar.
 */
@NullMarked
package dev.trimtab.plugin.provisioning;

import org.jspecify.annotations.NullMarked;
