/** A control app that shares the bandwidth of a slice. */
@NullMarked
package dev.trimtab.examples.balancer;

import org.jspecify.annotations.NullMarked;
