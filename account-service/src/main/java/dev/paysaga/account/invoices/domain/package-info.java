/** The shares of lines, and the check of their sums. */
@NullMarked
package dev.paysaga.account.invoices.domain;

import org.jspecify.annotations.NullMarked;
