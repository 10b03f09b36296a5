/** Runs the tests in the folder of a service through the real engine, without a server. */
@NullMarked
package dev.trimtab.feature.services.testing;

import org.jspecify.annotations.NullMarked;
