/** Types that several packages of the library share. They are not for applications, and may change in any release. */
@NullMarked
package dev.paysaga.saga.internal;

import org.jspecify.annotations.NullMarked;
