package dev.trimtab.core.port.render;

/** What a renderer knows about its values in one revision of a target. It is not stored, and can be derived again. Immutable. */
public interface RenderState {
    /** Of a target without rendered values. */
    RenderState NONE = new RenderState() {};
}
