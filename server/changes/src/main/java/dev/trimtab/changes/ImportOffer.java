package dev.trimtab.changes;

import dev.trimtab.engine.failure.Failure;
import java.util.List;

/** Tells the author of some operations that their devices have what these refer to, and the configuration does not. */
public record ImportOffer(String sentence, List<Failure.FailedPrecondition.Place> places) {}
