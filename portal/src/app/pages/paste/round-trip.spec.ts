import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { layout, writable } from '../../model/fields';
import { keysOf, Schema } from '../../model/schema';
import { csvOf, fieldFor, sheetFields, tableIn, tableOf } from '../../model/sheet';
import { identity, isWrong, rowsOf } from './rows';

/** Numbers from 0 to below a bound, the same in each run. */
function dice(seed: number): (bound: number) => number {
  let state = seed;
  return bound => {
    state = (state * 48271) % 2147483647;
    return state % bound;
  };
}

const PIECES = [
  'a',
  'B',
  '007',
  '1',
  '-',
  ' ',
  '\t',
  '\n',
  '\r',
  '\r\n',
  ',',
  ';',
  '"',
  "'",
  '=',
  '+',
  '@',
  'ü',
  '\u00a0',
  '\ufeff',
  'yes',
  'Name',
  '1E+5',
  'allow all',
  '(secret)',
  '',
];
const NAMES = ['name', 'Name', 'id', 'a-b', 'a_b', 'ab', 'mbr-uplink', 'uplink', 'x:name', 'note'];
const BEHAVIORS = ['ALLOW-ALL', 'allow-all', 'DENY-ALL'];

type Roll = ReturnType<typeof dice>;
const pick = <T>(roll: Roll, all: T[]) => all[roll(all.length)];
const text = (roll: Roll) => Array.from({ length: 1 + roll(3) }, () => pick(roll, PIECES)).join('');

/** Types, each with a way to make a value of it. */
const TYPES: [Schema, (roll: Roll) => unknown][] = [
  [{ type: 'string' }, text],
  [{ type: 'string', 'x-yang-secret': true }, text],
  [{ type: 'integer' }, roll => roll(2000) - 1000],
  [{ type: 'boolean' }, roll => roll(2) === 0],
  [{ type: 'string', enum: BEHAVIORS }, roll => pick(roll, BEHAVIORS)],
  [{ type: 'array', items: { type: 'null' } }, () => [null]],
  [{ anyOf: [{ type: 'integer' }, { type: 'string' }] }, roll => (roll(2) ? roll(10) : text(roll))],
  // What was stored before the rule came.
  [{ type: 'string', pattern: '^(?:[a-z]+)$' }, text],
  [{ 'x-yang-kind': 'leaf-list', type: 'array', items: { type: 'string' } }, roll => [...new Set([text(roll), text(roll)])]],
];

function anyList(roll: Roll): { schema: Schema; entries: Record<string, unknown>[] } {
  const names = [...new Set(Array.from({ length: 1 + roll(5) }, () => pick(roll, NAMES)))];
  const keys = names.slice(0, 1 + roll(2));
  const types = new Map(names.map(name => [name, keys.includes(name) ? pick(roll, [TYPES[0], TYPES[2], TYPES[4]]) : pick(roll, TYPES)]));
  const inner = pick(roll, TYPES);
  const leaf = ([type]: (typeof TYPES)[number]): Schema => ({ 'x-yang-kind': 'leaf', ...type });
  const mbr: Schema = {
    'x-yang-kind': 'container',
    'x-yang-presence': roll(2) ? 'limits' : undefined,
    properties: { uplink: leaf(inner) },
  } as Schema;
  const properties = { ...Object.fromEntries([...types].map(([name, type]) => [name, leaf(type)])), mbr };
  const entries = Array.from({ length: 1 + roll(4) }, () => ({
    ...Object.fromEntries([...types].filter(([name]) => keys.includes(name) || roll(3)).map(([name, [, make]]) => [name, make(roll)])),
    ...(roll(2) ? { mbr: roll(3) ? { uplink: inner[1](roll) } : {} } : {}),
  }));
  return {
    schema: { type: 'array', 'x-yang-kind': 'list', 'x-yang-key': keys.join(' '), items: { properties } },
    entries: [...new Map(entries.map(entry => [identity(keys, entry), entry])).values()],
  };
}

describe('any list that is exported', () => {
  it('changes nothing when it is pasted back', () => {
    const roll = dice(27);
    for (let turn = 0; turn < 5000; turn++) {
      const { schema, entries } = anyList(roll);
      const [keys, fields] = [keysOf(schema), sheetFields(schema)];
      const csv = csvOf(tableOf(fields, entries));
      const [headers, ...cells] = tableIn(csv, fields);
      const columns = headers.map(header => fieldFor(header, fields));
      const about = JSON.stringify({ csv, entries });
      assert.deepEqual(columns, fields, about);

      const present = new Map(entries.map(entry => [identity(keys, entry), entry]));
      const rows = rowsOf(cells, columns, {
        target: 't',
        path: [{ name: 'list', keys: {} }],
        keys,
        layout: writable(layout(schema, keys)),
        entries: present,
      });

      assert.deepEqual(
        rows.flatMap(row => row.operations),
        [],
        about,
      );
      assert.deepEqual(rows.filter(isWrong), [], about);
      assert.ok(rows.length === entries.length || entries.some(entry => keys.every(key => entry[key] === '')), about);
    }
  });
});
