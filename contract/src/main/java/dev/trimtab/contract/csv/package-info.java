/** Answers as CSV, for the server and the command line. */
@NullMarked
package dev.trimtab.contract.csv;

import org.jspecify.annotations.NullMarked;
