/**
 * The plugin of model {@code lifecycle}. {@link dev.trimtab.plugin.lifecycle.Catalog} is the one place that decides what a cluster
 * should run; the plugin's rules and the adapter both ask it.
 */
@NullMarked
package dev.trimtab.plugin.lifecycle;

import org.jspecify.annotations.NullMarked;
