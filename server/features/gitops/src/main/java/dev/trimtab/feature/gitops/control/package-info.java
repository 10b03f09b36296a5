/** Runs the controllers of the repositories, and decides who may steer them. */
@NullMarked
package dev.trimtab.feature.gitops.control;

import org.jspecify.annotations.NullMarked;
