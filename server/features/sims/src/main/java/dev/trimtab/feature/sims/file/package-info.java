/** Reads the files in which vendors and other cores list SIM cards. No message repeats a value of a file. */
@NullMarked
package dev.trimtab.feature.sims.file;

import org.jspecify.annotations.NullMarked;
