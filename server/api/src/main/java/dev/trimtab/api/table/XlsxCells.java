package dev.trimtab.api.table;

import java.math.BigDecimal;
import java.math.MathContext;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.Objects;
import java.util.regex.Pattern;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.CellType;

/** The text that a cell shows. A date is written as in ISO 8601, and a format that would round or group a number is not applied. */
final class XlsxCells {
    /** A spreadsheet keeps 15 digits of a number. */
    private static final MathContext SHOWN = new MathContext(15);

    private static final BigDecimal EXACT_MAX = BigDecimal.TEN.pow(SHOWN.getPrecision());

    /** The day after 31 December 9999. */
    private static final BigDecimal DAYS_MAX = BigDecimal.valueOf(2_958_466);

    private static final int FORMAT_CHARS_MAX = 255;

    /** Places for digits with texts between them, such as 000-00-0000 or "00101"0000000000. */
    private static final Pattern DIGITS = Pattern.compile("([0# +-]|\\\\[^0#]|\"[^\"]*\")+");

    private static final Pattern DECIMALS = Pattern.compile("0\\.0+");
    private static final Pattern LITERAL = Pattern.compile("\"[^\"]*\"|\\\\.|\\[[^]]*]");
    private static final Pattern DATE = Pattern.compile("[dDyY]");

    private XlsxCells() {}

    /** Libraries write formulas without computing them. A formula that gives an empty text has a result. */
    static boolean lacksResult(Cell cell) {
        return cell.getType() == CellType.ERROR || (cell.getFormula() != null && cell.getRawValue() == null);
    }

    /** A number that is too long to be exact gets an exponent, so that nobody takes it for what was typed. */
    static String text(Cell cell) {
        if (!(cell.getValue() instanceof BigDecimal written)) {
            return cell.getText();
        }
        if (written.abs().compareTo(EXACT_MAX) >= 0 || written.scale() >= 20) {
            return "1E+15";
        }
        BigDecimal number = written.round(SHOWN).stripTrailingZeros();
        String format = Objects.requireNonNullElse(cell.getDataFormatString(), "");
        if (number.signum() < 0 || format.length() > FORMAT_CHARS_MAX) {
            return number.toPlainString();
        }
        if (number.scale() <= 0 && DIGITS.matcher(format).matches()) {
            return filled(format, number.toPlainString());
        }
        if (DECIMALS.matcher(format).matches()) {
            return number.setScale(Math.max(number.scale(), format.length() - 2))
                    .toPlainString();
        }
        if (number.compareTo(DAYS_MAX) < 0
                && DATE.matcher(LITERAL.matcher(format).replaceAll("")).find()) {
            LocalDateTime time = cell.asDate();
            return time.toLocalTime().equals(LocalTime.MIDNIGHT)
                    ? time.toLocalDate().toString()
                    : time.toString();
        }
        return number.toPlainString();
    }

    /** Fills the places from the right. The first place takes all digits that are left. */
    private static String filled(String format, String digits) {
        var text = new StringBuilder();
        int left = digits.length();
        int first = -1;
        boolean isQuoted = false;
        for (int i = format.length() - 1; i >= 0; i--) {
            char sign = format.charAt(i);
            if (sign == '"') {
                isQuoted = !isQuoted;
            } else if (!isQuoted && (sign == '0' || sign == '#')) {
                text.append(left > 0 ? digits.substring(--left, left + 1) : sign == '0' ? "0" : "");
                first = text.length();
            } else if (isQuoted || sign != '\\') {
                text.append(sign);
            }
        }
        return first < 0
                ? digits
                : text.reverse().insert(text.length() - first, digits, 0, left).toString();
    }
}
