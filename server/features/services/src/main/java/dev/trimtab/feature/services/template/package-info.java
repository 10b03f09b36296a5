/** Reads a template, and checks it against the models. Every fault is a {@code DocumentException} with its line. */
@NullMarked
package dev.trimtab.feature.services.template;

import org.jspecify.annotations.NullMarked;
