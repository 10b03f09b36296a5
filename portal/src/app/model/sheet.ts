import { Field, layout, valueAt } from './fields';
import { label, titleOf } from './names';
import { isState, keysOf, Schema } from './schema';
import { enumText, MASK, toText } from './values';

/** Entries of a list as rows of a spreadsheet: what is exported can be pasted back. */

/** A column for each value of an entry, the keys first; lists inside it do not fit into a cell. */
export function sheetFields(list: Schema): Field[] {
  const all = layout(list, keysOf(list)).parts.filter(part => !isState(part.schema)).flatMap(part => part.fields);
  const fields = all.filter(field => !field.repeats && !isState(field.schema) && field.schema['x-yang-kind'] !== 'anydata');
  return [...fields.filter(field => field.isKey), ...fields.filter(field => !field.isKey)];
}

/** The names of the columns, longer where two would be the same. */
export function headersOf(fields: Field[]): string[] {
  const short = fields.map(field => titleOf(field.name, field.schema));
  const headers = fields.map((field, index) => (short.filter(name => name === short[index]).length > 1 ? whole(field) : short[index]));
  return new Set(headers).size === headers.length ? headers : fields.map(field => field.key);
}

function whole(field: Field): string {
  return label(field.key.split('/').join(' '));
}

/** The header, and a row for each entry. */
export function tableOf(fields: Field[], entries: unknown[]): string[][] {
  return [headersOf(fields), ...entries.map(entry => fields.map(field => cellOf(valueAt(entry, field.key), field.schema)))];
}

/** Rows of texts in the form that spreadsheets open with a double click. */
export function csvOf(rows: string[][]): string {
  return '\ufeff' + rows.map(row => row.map(cell => escaped(harmless(cell))).join(',') + '\r\n').join('');
}

/** The cell of a field as it stands in an exported file. */
export function exportedCell(entry: unknown, field: Field): string {
  return harmless(cellOf(valueAt(entry, field.key), field.schema));
}

function cellOf(value: unknown, schema: Schema): string {
  if (value !== undefined && schema['x-yang-secret']) return MASK;
  if (schema['x-yang-kind'] !== 'leaf-list') return toText(value);
  const texts = ((value as unknown[] | undefined) ?? []).map(toText);
  return texts.some(text => text.includes(',')) ? texts.join('\n') + '\n' : texts.join(', ');
}

/** A spreadsheet would run a text that looks like a formula, whoever wrote it. An apostrophe before it stops that. */
function harmless(text: string): string {
  return /^'*[=+\-@\t\r]/.test(text) && !/^-?[\d.]+$/.test(text) ? `'${text}` : text;
}

function escaped(cell: string): string {
  return /[",;\t\r\n]|^\s|\s$/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell;
}

/** The cells of what was copied from a spreadsheet, or of a CSV file; empty lines are left out. */
export function cellsOf(text: string): string[][] {
  const firstLine = text.match(/[^\r\n\ufeff]+/)?.[0] ?? '';
  return cellsBetween(SEPARATORS.find(sign => firstLine.includes(sign)) ?? '\t', text);
}

const SEPARATORS = ['\t', ';', ','];
/** How far down the header is looked for. */
const TITLE_LINES_MAX = 20;

/** The cells from the header on. That is the line that names the most fields; a title above it is left out. */
export function tableIn(text: string, fields: Field[]): string[][] {
  let best = { known: 0, table: cellsOf(text) };
  for (const rows of [best.table, ...SEPARATORS.map(sign => cellsBetween(sign, text))]) {
    rows.slice(0, TITLE_LINES_MAX).forEach((row, index) => {
      const known = new Set(row.flatMap(cell => fieldFor(cell, fields) ?? [])).size;
      if (known > best.known) best = { known, table: rows.slice(index) };
    });
  }
  return best.table;
}

function cellsBetween(separator: string, text: string): string[][] {
  const rows: string[][] = [[]];
  const cell = new RegExp(`(?:"((?:[^"]|"")*)"|([^${separator}\\r\\n]*))(${separator}|\\r\\n|\\n|\\r|$)`, 'gy');
  for (const [all, inQuotes, plain, end] of text.replace(/^\ufeff/, '').matchAll(cell)) {
    if (!all && !end && rows.at(-1)!.length === 0) break;
    rows.at(-1)!.push(inQuotes === undefined ? plain.trim() : inQuotes.replaceAll('""', '"'));
    if (end !== separator) rows.push([]);
    if (!end) break;
  }
  return rows.filter(row => row.some(Boolean));
}

/** Which value a column is, by its name or that in the model; undefined for a name that is not known. */
export function fieldFor(header: string, fields: Field[]): Field | undefined {
  const [wanted, headers] = [simple(header), headersOf(fields)];
  const isCalled = (names: (field: Field) => string[]) => {
    const found = fields.filter(field => names(field).some(name => simple(name) === wanted));
    return found.length === 1 ? found[0] : undefined;
  };
  const exported = fields.find((_, index) => headers[index] === header);
  return exported ?? isCalled(field => [field.key, whole(field)]) ?? isCalled(field => [field.name, titleOf(field.name, field.schema)]);
}

function simple(name: string): string {
  return name.toLowerCase().replace(/[^\p{L}\p{N}]/gu, '');
}

/** What a cell says, as a form would hold it: one text, or those of a leaf-list. */
export function textsOf(cell: string, schema: Schema): string[] {
  const text = cell.replace(/^'(?='*[=+\-@\t\r])/, '');
  if (schema['x-yang-kind'] !== 'leaf-list') return [written(text.trim(), schema)];
  return text.split(text.includes('\n') ? '\n' : ',').map(item => written(item.trim(), schema.items ?? {})).filter(Boolean);
}

/** People may write "Allow all" for ALLOW-ALL, and "Yes" for true. */
function written(text: string, schema: Schema): string {
  const isSame = (value: string) => value.toLowerCase() === text.toLowerCase() || enumText(value).toLowerCase() === text.toLowerCase();
  if (schema.type === 'boolean') return /^(yes|true)$/i.test(text) ? 'true' : /^(no|false)$/i.test(text) ? 'false' : text;
  return (schema.enum?.includes(text) ? text : schema.enum?.find(isSame)) ?? text;
}
