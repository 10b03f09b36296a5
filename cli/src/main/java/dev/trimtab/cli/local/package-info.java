/**
 * The commands that run a program on this machine: the server, the demo, an adapter, a tool.
 *
 * <p>They name the program's main class and link to none of its classes, so a client command never loads them. The start script puts the
 * program on the class path; see {@code distribution/launch.sh} and ADR 45.
 */
@NullMarked
package dev.trimtab.cli.local;

import org.jspecify.annotations.NullMarked;
