import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';

/**
 * The first sheet of an XLSX file as texts, and texts as such a file. Source: ECMA-376, part 1, section 18.
 *
 * The libraries for this unpack in workers made from blobs, which the portal's content security policy forbids.
 */

export const XLSX_TYPE = 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet';

const MAIN = 'http://schemas.openxmlformats.org/spreadsheetml/2006/main';
const OFFICE = 'http://schemas.openxmlformats.org/officeDocument/2006/relationships';
const PACKAGE = 'http://schemas.openxmlformats.org/package/2006';
const PART = 'application/vnd.openxmlformats-officedocument.spreadsheetml';
/** Of one part of the file, unpacked. */
const BYTES_MAX = 50_000_000;
const COLUMNS_MAX = 1000;
/** A spreadsheet keeps 15 digits of a number. */
const EXACT_MAX = 1e15;

/** Every cell is a text, and so are the columns' empty cells: what somebody types there keeps its zeros, too. */
export function xlsxOf(rows: string[][]): Uint8Array<ArrayBuffer> {
  const cell = (text: string) => (text ? `<c s="1" t="inlineStr"><is><t xml:space="preserve">${escaped(text)}</t></is></c>` : '<c s="1"/>');
  const columns = `<cols><col min="1" max="${Math.max(1, rows[0]?.length ?? 1)}" width="24" style="1" customWidth="1"/></cols>`;
  const data = rows.map((row, index) => `<row r="${index + 1}">${row.map(cell).join('')}</row>`).join('');
  const parts = {
    '[Content_Types].xml':
      `<Types xmlns="${PACKAGE}/content-types"><Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>` +
      `<Override PartName="/xl/workbook.xml" ContentType="${PART}.sheet.main+xml"/>` +
      `<Override PartName="/xl/worksheets/sheet1.xml" ContentType="${PART}.worksheet+xml"/>` +
      `<Override PartName="/xl/styles.xml" ContentType="${PART}.styles+xml"/></Types>`,
    '_rels/.rels': relationships({ officeDocument: 'xl/workbook.xml' }),
    'xl/_rels/workbook.xml.rels': relationships({ worksheet: 'worksheets/sheet1.xml', styles: 'styles.xml' }),
    'xl/workbook.xml': `<workbook xmlns="${MAIN}" xmlns:r="${OFFICE}"><sheets><sheet name="Entries" sheetId="1" r:id="worksheet"/></sheets></workbook>`,
    'xl/styles.xml':
      `<styleSheet xmlns="${MAIN}"><fonts count="1"><font><sz val="11"/><name val="Calibri"/></font></fonts>` +
      '<fills count="2"><fill><patternFill patternType="none"/></fill><fill><patternFill patternType="gray125"/></fill></fills>' +
      '<borders count="1"><border/></borders><cellStyleXfs count="1"><xf/></cellStyleXfs>' +
      '<cellXfs count="2"><xf xfId="0"/><xf xfId="0" numFmtId="49" applyNumberFormat="1"/></cellXfs>' + // 49 is "text"
      '<cellStyles count="1"><cellStyle name="Normal" xfId="0" builtinId="0"/></cellStyles></styleSheet>',
    'xl/worksheets/sheet1.xml': `<worksheet xmlns="${MAIN}">${columns}<sheetData>${data}</sheetData></worksheet>`,
  };
  const head = '<?xml version="1.0" encoding="UTF-8" standalone="yes"?>\n';
  return new Uint8Array(zipSync(Object.fromEntries(Object.entries(parts).map(([name, xml]) => [name, strToU8(head + xml)]))));
}

function relationships(targets: Record<string, string>): string {
  const all = Object.entries(targets).map(([type, target]) => `<Relationship Id="${type}" Type="${OFFICE}/${type}" Target="${target}"/>`);
  return `<Relationships xmlns="${PACKAGE}/relationships">${all.join('')}</Relationships>`;
}

/** XLSX writes a character that XML cannot hold as `_x000D_`, and so the first sign of a text that looks like that. */
function escaped(text: string): string {
  return text
    .replace(/_(?=x[\da-f]{4}_)|[^\t\n -\ufffd]/gi, sign => `_x${sign.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}_`)
    .replace(/[&<>]/g, sign => `&#${sign.charCodeAt(0)};`);
}

/** A number that is too long to be exact comes with an exponent, so that nobody takes it for what was typed. */
export function rowsOfXlsx(file: Uint8Array): string[][] {
  const link = elements(part(file, 'xl/workbook.xml'), 'sheet').at(0)?.getAttributeNS(OFFICE, 'id');
  const target = elements(part(file, 'xl/_rels/workbook.xml.rels'), 'Relationship')
    .find(one => one.getAttribute('Id') === link)
    ?.getAttribute('Target');
  const sheet = target ? part(file, target.startsWith('/') ? target.slice(1) : `xl/${target}`) : undefined;
  if (!sheet) throw new Error('This is no XLSX file with a sheet.');
  const shared = elements(part(file, 'xl/sharedStrings.xml'), 'si').map(textOf);
  return elements(sheet, 'row').map(row => {
    const cells: string[] = [];
    for (const cell of elements(row, 'c')) {
      const value = valueOf(cell, shared);
      const column = columnOf(cell) ?? cells.length;
      if (column >= COLUMNS_MAX && value) throw new Error(`The sheet has more than ${COLUMNS_MAX} columns.`);
      if (column < COLUMNS_MAX) cells[column] = value;
    }
    return Array.from(cells, (text: string | undefined) => text ?? '');
  });
}

function part(file: Uint8Array, name: string): Document | undefined {
  const found: Partial<Record<string, Uint8Array>> = unzipSync(file, {
    filter: entry => {
      if (entry.name === name && entry.originalSize > BYTES_MAX) throw new Error('The sheet is larger than 50 MB.');
      return entry.name === name;
    },
  });
  const bytes = found[name];
  return bytes && new DOMParser().parseFromString(strFromU8(bytes), 'application/xml');
}

function elements(within: Document | Element | undefined, name: string): Element[] {
  return within ? Array.from(within.getElementsByTagNameNS('*', name)) : [];
}

/** Without the hints at its pronunciation. */
function textOf(element: Element): string {
  return elements(element, 't')
    .filter(text => text.parentElement?.localName !== 'rPh')
    .map(text => text.textContent)
    .join('')
    .replace(/_x([\da-f]{4})_/gi, (_, code: string) => String.fromCharCode(parseInt(code, 16)));
}

function valueOf(cell: Element, shared: string[]): string {
  const value = elements(cell, 'v').at(0)?.textContent ?? '';
  switch (cell.getAttribute('t') ?? 'n') {
    case 'inlineStr':
      return textOf(cell);
    case 's':
      return shared.at(Number(value)) ?? '';
    case 'b':
      return String(value === '1');
    case 'n':
      return value && (Math.abs(Number(value)) < EXACT_MAX ? String(Number(Number(value).toPrecision(15))) : Number(value).toExponential());
    default:
      return value;
  }
}

/** 0 for A1, 26 for AA1. */
function columnOf(cell: Element): number | undefined {
  const letters = cell.getAttribute('r')?.replace(/\d+/, '');
  return letters ? Array.from(letters).reduce((number, letter) => number * 26 + letter.charCodeAt(0) - 64, 0) - 1 : undefined;
}
