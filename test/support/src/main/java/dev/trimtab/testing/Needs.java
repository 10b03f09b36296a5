package dev.trimtab.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Marks a test that runs other people's programs, which makes it an integration test. It is skipped where one is missing. With the
 * variable {@code CI} it fails instead.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@Tag("integration")
@ExtendWith(NeedsCondition.class)
public @interface Needs {
    /** Programs as {@code test/tools/install.sh} names them. */
    String[] value() default {};

    /** Programs of the system, such as {@code git}. */
    String[] onPath() default {};
}
