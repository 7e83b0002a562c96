package dev.paysaga.system;

import java.util.function.BooleanSupplier;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.WebDriverException;

/** Elements can vanish while a test reads them, as pages replace parts of themselves. */
final class StaleElements {

    private StaleElements() {}

    /** During a navigation, ChromeDriver can report a stale element as an unknown error. */
    static boolean caused(Throwable failure) {
        return failure instanceof StaleElementReferenceException
                || (failure instanceof WebDriverException
                        && String.valueOf(failure.getMessage())
                                .contains("Node with given id does not belong to the document"));
    }

    /** A condition that meets a stale element does not hold yet. */
    static boolean holds(BooleanSupplier condition) {
        try {
            return condition.getAsBoolean();
        } catch (WebDriverException e) {
            if (caused(e)) {
                return false;
            }
            throw e;
        }
    }
}
