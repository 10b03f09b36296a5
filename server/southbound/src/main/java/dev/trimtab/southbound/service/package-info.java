/** The users' operations on backends, with their rights: results, drift, corrections and imports. */
@NullMarked
package dev.trimtab.southbound.service;

import org.jspecify.annotations.NullMarked;
