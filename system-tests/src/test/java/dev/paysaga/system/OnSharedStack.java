package dev.paysaga.system;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs a test class on {@link SharedStack#PAYSAGA}, one class at a time. Tests use their own merchants and repair what they damage. A class
 * that asserts on the data of all merchants needs an earlier {@link Order}.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@Order(SharedStack.FIRST + 100)
@ExtendWith(SharedStack.class)
@interface OnSharedStack {}
