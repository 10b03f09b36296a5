import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { damageOf } from './damage';
import { Schema } from './schema';
import { cellsOf, fieldFor, headersOf, sheetFields, csvOf, tableIn, tableOf, textsOf } from './sheet';

const sheetOf = (...args: Parameters<typeof tableOf>) => csvOf(tableOf(...args));

const leaf = (schema: Schema): Schema => ({ 'x-yang-kind': 'leaf', ...schema });
const uplink = { 'x-yang-kind': 'container', properties: { uplink: leaf({ type: 'integer' }) } } as const;
const LIST: Schema = {
  type: 'array',
  'x-yang-kind': 'list',
  'x-yang-key': 'id',
  items: {
    properties: {
      'display-name': leaf({ type: 'string' }),
      id: leaf({ type: 'string' }),
      behavior: leaf({ type: 'string', enum: ['ALLOW-ALL', 'DENY-ALL'] }),
      tags: { 'x-yang-kind': 'leaf-list', type: 'array', items: { type: 'string' } },
      mbr: uplink,
      gbr: uplink,
    },
  },
};
const FIELDS = sheetFields(LIST);

describe('a sheet', () => {
  it('has the keys first, and names that tell columns apart', () => {
    assert.deepEqual(headersOf(FIELDS), ['ID', 'Display name', 'Behavior', 'Tags', 'MBR uplink', 'GBR uplink']);
  });

  it('comes back as it was exported', () => {
    const entries = [
      { id: 'a', 'display-name': 'Say "hi", Ann\nand Bob', tags: ['x', 'y'], mbr: { uplink: -5 } },
      { id: 'b', 'display-name': '=1+1', behavior: 'DENY-ALL', tags: ['one, two'] },
    ];
    const text = sheetOf(FIELDS, entries);
    assert.match(text, /'=1\+1/);

    const [headers, ...rows] = cellsOf(text);
    assert.deepEqual(headers.map(header => fieldFor(header, FIELDS)), FIELDS);
    assert.deepEqual(rows.map(row => row.map((cell, index) => textsOf(cell, FIELDS[index].schema))), [
      [['a'], ['Say "hi", Ann\nand Bob'], [''], ['x', 'y'], ['-5'], ['']],
      [['b'], ['=1+1'], ['DENY-ALL'], ['one, two'], [''], ['']],
    ]);
  });

  it('is read as spreadsheets copy it', () => {
    assert.deepEqual(cellsOf('id\tname\r\na\t"two\nlines"\r\n\r\nb\t\r\n'), [['id', 'name'], ['a', 'two\nlines'], ['b', '']]);
    assert.deepEqual(cellsOf('id;name\nb;x, y'), [['id', 'name'], ['b', 'x, y']]);
    assert.deepEqual(cellsOf('id'), [['id']]);
  });

  it('takes the names of columns and values that people see', () => {
    assert.equal(fieldFor('mbr/uplink', FIELDS)?.key, 'mbr/uplink');
    assert.equal(fieldFor('Uplink', FIELDS), undefined);
    assert.deepEqual(textsOf('allow all', FIELDS[2].schema), ['ALLOW-ALL']);
  });
});

describe('rows from a spreadsheet', () => {
  const fields = sheetFields({ 'x-yang-key': 'sim-id', items: { properties: { 'sim-id': { type: 'string' }, imsi: { type: 'string' } } } });

  it('begin at the line that names the columns', () => {
    assert.deepEqual(tableIn('SIM cards, bought in May\n\nSIM ID;IMSI\na;001', fields), [['SIM ID', 'IMSI'], ['a', '001']]);
    assert.deepEqual(tableIn('\nsim-id\na,b', fields), [['sim-id'], ['a,b']]);
  });

  it('are refused where they were taken for numbers', () => {
    assert.match(damageOf('8.9493E+018', '') ?? '', /rounded number/);
    assert.match(damageOf('10203', '010203') ?? '', /zeros at the start of 010203/);
    assert.match(damageOf('8949300000000010000', '8949300000000009999') ?? '', /last digits/);
    assert.deepEqual([damageOf('10204', '010203'), damageOf('1E+5', '1E+5'), damageOf('0', '0')], [undefined, undefined, undefined]);
  });
});
