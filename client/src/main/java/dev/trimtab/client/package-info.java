/** The client for control apps; start with {@link dev.trimtab.client.Trimtab}. The command line is built on it too. */
@NullMarked
package dev.trimtab.client;

import org.jspecify.annotations.NullMarked;
