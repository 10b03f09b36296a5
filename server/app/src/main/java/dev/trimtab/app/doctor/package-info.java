/** {@code trimtab doctor}: checks a server against the checklist for production, and packs what a bug report needs. */
@NullMarked
package dev.trimtab.app.doctor;

import org.jspecify.annotations.NullMarked;
