package dev.paysaga.statements;

import java.util.Currency;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Amounts in CSV cells. {@code NumberFormat} does not check digit groups, so it would read {@code 12,50} as 1250. */
final class CsvAmounts {

    private static final String SYMBOL = "(?:[A-Z]{1,2}\\$|\\p{Sc}|(?i:kr|s?fr|rs)\\.?|zł|Kč|Ft|lei|円|元|원)";
    private static final Pattern UNIT = Pattern.compile("^([-+( ]*)" + SYMBOL + "|" + SYMBOL + "(?=[-+) ]*$)");
    private static final Pattern SIGNED = Pattern.compile("([-+(]?) *(.*?) *([-+)]?)");
    private static final Pattern AMBIGUOUS = Pattern.compile("\\D*[1-9]\\d{0,2}[.,]\\d{3}\\D*");
    private static final Pattern EXPONENT = Pattern.compile("-?[0-9.,]+[Ee][-+]?[0-9]+");
    private static final Pattern WITH_POINT = number('.', ',');
    private static final Pattern WITH_COMMA = number(',', '.');

    private static final Pattern DASH = Pattern.compile("\\p{Sc}? *[-−–—]{1,3} *\\p{Sc}?");

    private CsvAmounts() {}

    /** Banks write a dash for no value, and spreadsheets add the currency to it. */
    static boolean isEmpty(String cell) {
        return cell.isEmpty()
                || (cell.length() <= Value.MAX_NUMBER_LENGTH
                        && DASH.matcher(cell).matches());
    }

    /** Groups before the last may have two digits, as in India. */
    private static Pattern number(char decimal, char group) {
        return Pattern.compile("(?<whole>\\d*|[1-9]\\d{0,2}(?<g>[" + group
                + "'’\\h])(?:(?:\\d{3}\\k<g>)*|(?:\\d{2}\\k<g>)+)\\d{3})(?:[" + decimal + "](?<fraction>\\d+))?");
    }

    static long parse(Value cell, Currency currency, char decimal, boolean minorUnits) {
        if (cell.text().length() > Value.MAX_NUMBER_LENGTH) {
            throw cell.malformed("is not an amount");
        }
        if (EXPONENT.matcher(cell.text()).matches()) {
            throw cell.malformed("has an exponent, so a spreadsheet may have rounded it; use the original export");
        }
        String text = cell.text().replace('−', '-').replace('–', '-').replace(currency.getCurrencyCode(), "¤");
        Matcher signed = SIGNED.matcher(UNIT.matcher(text).replaceAll("$1").strip());
        Matcher number = (decimal == '.' ? WITH_POINT : WITH_COMMA).matcher(signed.matches() ? signed.group(2) : text);
        if (!number.matches()) {
            throw cell.malformed("is not an amount in " + currency + " with the decimal separator \"" + decimal + "\"");
        }
        int sign = switch (signed.group(1) + signed.group(3)) {
            case "", "+" -> 1;
            case "-", "()" -> -1;
            default -> throw cell.malformed("has no clear sign");
        };
        String fraction = number.group("fraction");
        if (minorUnits && fraction != null) {
            throw cell.malformed("has decimals, but the mapping sets minorUnits");
        }
        String whole = number.group("g") == null
                ? number.group("whole")
                : number.group("whole").replace(number.group("g"), "");
        return sign
                * cell.minorUnits(
                        fraction == null ? whole : whole + "." + fraction,
                        minorUnits ? 0 : currency.getDefaultFractionDigits());
    }

    /** For a file without a stated decimal separator. Only currencies with three decimals have amounts like {@code 1.234}. */
    static long parseEitherDecimal(Value cell, Currency currency) {
        char decimal = cell.text().lastIndexOf(',') > cell.text().lastIndexOf('.') ? ',' : '.';
        if (currency.getDefaultFractionDigits() != 3 || decimal == ',') {
            refuseAmbiguous(cell);
        }
        return parse(cell, currency, decimal, false);
    }

    static void refuseAmbiguous(Value cell) {
        if (cell.text().length() <= Value.MAX_NUMBER_LENGTH
                && AMBIGUOUS.matcher(cell.text()).matches()) {
            throw cell.malformed("is ambiguous; use a mapping with this file's delimiter and decimal separator");
        }
    }
}
