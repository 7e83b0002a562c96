package dev.paysaga.saga.openapi;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Names the values of a string in the OpenAPI document, as {@code x-extensible-enum} and in its description. With {@code enum}, generated
 * clients would refuse a value that a later release adds.
 */
@Documented
@Target(ElementType.RECORD_COMPONENT)
@Retention(RetentionPolicy.RUNTIME)
public @interface OneOf {

    /** The enum whose names are the values. */
    Class<? extends Enum<?>> value();

    /** Names that never appear. */
    String[] except() default {};
}
