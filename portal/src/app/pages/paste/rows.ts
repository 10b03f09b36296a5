import { Operation } from '../../api/change-sets';
import { Violation } from '../../api/problem';
import { Draft, draftOf, fault, isHidden, isMany, objectOf, settled } from '../../form/draft';
import { operations } from '../../form/operations';
import { damageOf, withoutZeros } from '../../model/damage';
import { Field, Layout, putAt } from '../../model/fields';
import { sameAs } from '../../model/mending';
import { label, titleOf } from '../../model/names';
import { contains, formatPath, keyBelow, parsePath, Path } from '../../model/path';
import { exportedCell, textsOf } from '../../model/sheet';

export interface Cell {
  text: string;
  /** What stands there now, where the row changes it. */
  before?: string;
  fault?: string;
}

/** A pasted row, and what has to be done so that the list has it. */
export interface Row {
  number: number;
  path: Path;
  isNew: boolean;
  cells: Cell[];
  /** What is wrong with it, but not in one of its cells. */
  faults: string[];
  operations: Operation[];
}

/** The list that gets the rows. */
export interface List {
  target: string;
  path: Path;
  keys: string[];
  layout: Layout;
  /** By {@link identity}: what it has already, with the pasted columns at least. */
  entries: Map<string, unknown>;
}

export function identity(keys: string[], entry: Record<string, unknown>): string {
  return JSON.stringify(keys.map(key => String(entry[key] ?? '')));
}

/** @param columns what each column is; those without a field are left out */
export function rowsOf(table: string[][], columns: (Field | undefined)[], list: List): Row[] {
  const seen = new Set<string>();
  const shortened = new Map([...list.entries.keys()].map(id => [JSON.stringify((JSON.parse(id) as string[]).map(withoutZeros)), id]));
  const ofKeys = (cell: (field: Field, index: number) => string) => JSON.stringify(columns.map((field, index) => field?.isKey && cell(field, index)));
  const exported = new Map([...list.entries.values()].map(entry => [ofKeys(field => exportedCell(entry, field)), entry]));
  return table.map((cells, index) => {
    const row = rowOf(cells, columns, list, index + 1, exported.get(ofKeys((_, column) => cells[column] ?? '')));
    const id = formatPath(row.path);
    const meant = row.isNew && shortened.get(identity(list.keys, row.path.at(-1)!.keys));
    if (meant) row.faults.push(`A spreadsheet has dropped the zeros at the start of ${(JSON.parse(meant) as string[]).join(', ')}. Use the XLSX export.`);
    if (seen.has(id)) row.faults.push('An earlier row is about the same entry.');
    seen.add(id);
    return row;
  });
}

/** @param exported the entry whose keys an export spells as the row does */
function rowOf(texts: string[], columns: (Field | undefined)[], list: List, number: number, exported: unknown): Row {
  const { target, keys, layout } = list;
  const pasted = draftOf(layout, {});
  fill(pasted, texts, columns);
  const present = exported ?? list.entries.get(identity(keys, pasted.text));
  const before = draftOf(layout, present);
  const after = structuredClone(before);
  const edited = columns.map((field, index) => (field && present !== undefined && isAsExported(texts[index] ?? '', present, field) ? undefined : field));
  fill(after, texts, edited);
  settled(layout, after);
  const path = [...list.path.slice(0, -1), { name: list.path.at(-1)!.name, keys: Object.fromEntries(keys.map(key => [key, after.text[key]])) }];
  const isNew = present === undefined;
  return {
    number,
    path,
    isNew,
    cells: columns.map((_, index) => cellOf(texts[index] ?? '', edited[index], layout, before, after, isNew)),
    faults: isNew ? missing(columns, layout, after) : [],
    operations: isNew
      ? [{ operation: 'create', target, path: formatPath(path), value: objectOf('', layout, after) }]
      : together(operations(layout, before, after, target, path), target, path),
  };
}

/** A cell that nobody has edited keeps its value, also one that no cell can spell. Spreadsheets change blanks and line ends by themselves. */
function isAsExported(cell: string, entry: unknown, field: Field): boolean {
  const plain = (text: string) => text.replace(/\r\n?/g, '\n').trim();
  return plain(cell) === plain(exportedCell(entry, field));
}

/** One operation for all new values of an entry: a change set has room for so many only. */
function together(all: Operation[], target: string, path: Path): Operation[] {
  const updates = all.filter(({ operation }) => operation === 'update');
  if (updates.length < 2) return all;
  const value: Record<string, unknown> = {};
  for (const update of updates) {
    putAt(value, parsePath(update.path).slice(path.length).map(step => step.name).join('/'), update.value);
  }
  return [...all.filter(({ operation }) => operation !== 'update'), { operation: 'update', target, path: formatPath(path), value }];
}

function fill(draft: Draft, texts: string[], columns: (Field | undefined)[]): void {
  columns.forEach((field, index) => {
    if (!field) return;
    const values = textsOf(texts[index] ?? '', field.schema);
    if (isMany(field)) draft.lists[field.key] = values;
    else draft.text[field.key] = values[0];
  });
}

function cellOf(text: string, field: Field | undefined, layout: Layout, before: Draft, after: Draft, isNew: boolean): Cell {
  if (!field) return { text };
  const isClash = !!text.trim() && isHidden(field.key, layout, after);
  const [old, now] = [before, after].map(draft => (isMany(field) ? draft.lists[field.key].join(', ') : draft.text[field.key]));
  return {
    text: now,
    before: !isNew && old !== now ? old : undefined,
    fault: isClash ? 'This cannot be set together with the others.' : (damageOf(now, old) ?? fault(field, layout, after)),
  };
}

/** Values that a new entry needs, and for which there is no column. */
function missing(columns: (Field | undefined)[], layout: Layout, draft: Draft): string[] {
  const others = layout.parts.flatMap(part => part.fields).filter(field => !columns.some(column => column?.key === field.key));
  return others.filter(field => fault(field, layout, draft)).map(field => `There is no column for ${titleOf(field.name, field.schema)}, which it needs.`);
}

export function isWrong(row: Row): boolean {
  return row.faults.length > 0 || row.cells.some(cell => cell.fault);
}

/**
 * The rows with what the server found wrong in them, each mistake in its cell.
 *
 * @return the violations that are about none of the rows, too
 */
export function judged(rows: Row[], columns: (Field | undefined)[], violations: Violation[], inWords: (violation: Violation) => string) {
  const marked = rows.map(row => ({ ...row, cells: row.cells.map(cell => ({ ...cell })), faults: [...row.faults] }));
  const byOperation = marked.flatMap(row => row.operations.map(() => row));
  const others = violations.filter(violation => {
    const path = parsePath(violation.path);
    const row = byOperation[(violation.operation ?? 0) - 1] ?? marked.find(candidate => contains(candidate.path, path));
    if (!row) return true;
    const key = sameAs(violation)?.keys[0] ?? keyBelow(row.path, path);
    const cell = row.cells[columns.findIndex(field => field && field.key === key)];
    if (cell) cell.fault = inWords(violation);
    else row.faults.push(key ? `${label(key.replaceAll('/', ' '))}: ${inWords(violation)}` : inWords(violation));
    return false;
  });
  return { rows: marked, others };
}
