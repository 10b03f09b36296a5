/** Joins the three steps of delivery, once for devices and once for adapters. */
@NullMarked
package dev.trimtab.southbound.driver;

import org.jspecify.annotations.NullMarked;
