package dev.trimtab.core.feed;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Names the YANG node of a record component or parameter that is not named after it. See {@link SystemSection}. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.PARAMETER)
public @interface Setting {
    /** The container or list entry itself, for a type that has some of its leaves. */
    String SELF = ".";

    String value();
}
