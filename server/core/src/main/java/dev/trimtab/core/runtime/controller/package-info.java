/** Background work: controllers, their supervisor, and durable readers of the log. */
@NullMarked
package dev.trimtab.core.runtime.controller;

import org.jspecify.annotations.NullMarked;
