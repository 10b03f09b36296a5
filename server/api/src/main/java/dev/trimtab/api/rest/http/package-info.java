/** What all resources need of HTTP: bodies, queries, media types, entity tags and problems. */
@NullMarked
package dev.trimtab.api.rest.http;

import org.jspecify.annotations.NullMarked;
