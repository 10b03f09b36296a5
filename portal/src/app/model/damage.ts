/** What a spreadsheet does to an identifier that it takes for a number. */

const ADVICE = 'Use the XLSX export, or format the column as text before you fill it.';
const EXPONENT = /^\d(?:[.,]\d+)?E\+\d+$/i;
const EXACT_DIGITS = 15;

/**
 * Why a cell cannot be what somebody meant; nothing if it can.
 *
 * @param before what the entry has now; empty for nothing
 */
export function damageOf(text: string, before: string): string | undefined {
  if (text === before) return undefined;
  if (EXPONENT.test(text)) return `A spreadsheet has turned this into a rounded number. ${ADVICE}`;
  if (!/^\d+$/.test(text) || !/^\d+$/.test(before)) return undefined;
  if (withoutZeros(before) === text) return `A spreadsheet has dropped the zeros at the start of ${before}. ${ADVICE}`;
  const digits = withoutZeros(before);
  const isRounded =
    digits.length > EXACT_DIGITS &&
    [digits.slice(0, EXACT_DIGITS), String(Number(digits.slice(0, EXACT_DIGITS)) + 1)].some(
      start => start.padEnd(digits.length, '0') === text,
    );
  return isRounded ? `A spreadsheet has rounded the last digits of ${before}. ${ADVICE}` : undefined;
}

export function withoutZeros(text: string): string {
  return text.replace(/^0+(?=\d+$)/, '');
}
