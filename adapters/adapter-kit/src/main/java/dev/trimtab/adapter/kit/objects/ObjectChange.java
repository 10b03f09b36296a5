package dev.trimtab.adapter.kit.objects;

/** What a change of the configuration does to one object. */
public sealed interface ObjectChange {
    /** It is created, or adopted if its system has it. */
    record Added(WantedObject after) implements ObjectChange {}

    /** It gets another body. The keys differ only for a kind that {@linkplain SystemClient#movesInPlace moves in place}. */
    record Updated(WantedObject before, WantedObject after) implements ObjectChange {}

    /** It is deleted. One that has not been sent yet counts as created. */
    record Deleted(WantedObject before, Ownership ownership) implements ObjectChange {}

    /** It was adopted and stays at its system, because the change is an undo. */
    record Released(WantedObject before) implements ObjectChange {}
}
