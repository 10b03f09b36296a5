import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { columns } from './columns';
import { layout } from './fields';
import { linesOf } from './lines';
import { mainLists } from './main-lists';
import { brief, entryTitle, label, plural } from './names';
import { contains, formatPath, parsePath, schemaPath } from './path';
import { referenced } from './references';
import { Schema } from './schema';
import { check, fromText, shown, ungrouped, unscaled } from './values';

const leaf = (schema: Schema): Schema => ({ 'x-yang-kind': 'leaf', type: 'string', ...schema });

describe('a path', () => {
  it('is the same after it was written and read, whatever its keys hold', () => {
    const text = '/a/b[x=1/2][y=\\]\\\\ \\n]/c';
    assert.equal(formatPath(parsePath(text)), text);
    assert.deepEqual(parsePath(text)[1].keys, { x: '1/2', y: ']\\ \n' });
    assert.equal(schemaPath(parsePath(text)), '/a/b/c');
    assert.equal(formatPath(parsePath('/')), '/');
  });

  it('contains itself and what is below it, not its neighbours', () => {
    const berlin = parsePath('/site[site-id=berlin]');
    assert.ok(contains(berlin, berlin));
    assert.ok(contains(berlin, parsePath('/site[site-id=berlin]/slice')));
    assert.ok(!contains(berlin, parsePath('/site[site-id=berlin-2]')));
    assert.ok(!contains(berlin, []));
  });
});

describe('names', () => {
  it('become words', () => {
    assert.equal(label('sim-card'), 'SIM card');
    assert.equal(label('oc-if:ipv4'), 'IPV4');
    assert.equal(plural('traffic-class'), 'Traffic classes');
    assert.equal(plural('policy'), 'Policies');
    assert.equal(plural('interfaces'), 'Interfaces');
    assert.equal(brief('A place. More of it.'), 'A place.');
    assert.equal(brief('Version 1.2 of it'), 'Version 1.2 of it');
    assert.equal(entryTitle({ 'display-name': 'Roma' }, { id: 'rome' }), 'Roma');
    assert.equal(entryTitle(undefined, { a: '1', b: '2' }), '1, 2');
  });
});

describe('a text', () => {
  const port = leaf({ type: 'integer', minimum: 1, maximum: 65535 });
  const union: Schema = { 'x-yang-kind': 'leaf', anyOf: [port, { type: 'string', enum: ['any'] }] };

  it('is checked by its type, at its bounds', () => {
    assert.equal(check('65535', port), undefined);
    assert.equal(check('65536', port), 'Must be 1 to 65535.');
    assert.equal(check('1.5', port), 'Must be a whole number.');
    assert.equal(check('18446744073709551616', leaf({ 'x-yang-type': 'uint64', 'x-yang-range': '0..4 | 8' })), 'Must be 0 to 4, or 8.');
    assert.equal(check('ab', leaf({ maxLength: 2 })), undefined);
    assert.equal(check('abc', leaf({ maxLength: 2 })), 'Must have at most 2 characters.');
    assert.equal(check('a/b', leaf({ pattern: '^[a-z/]+$' })), undefined);
    assert.equal(check('A', leaf({ not: { pattern: '^A$' } })), 'This does not have the right form.');
    assert.equal(check('anything', leaf({ pattern: '(' })), undefined, 'a pattern that the browser cannot read is left to the server');
  });

  it('is the JSON of the first member of a union that takes it', () => {
    assert.equal(fromText('80', union), 80);
    assert.equal(fromText('any', union), 'any');
    assert.ok(check('some', union));
  });

  it('may have a number with a short unit', () => {
    const rate = { 'x-yang-units': 'bits per second' };
    assert.deepEqual(['200M', '1.5 Gbit/s', '7', '3 MB', 'many'].map(text => unscaled(text, rate)), ['200000000', '1500000000', '7', '3 MB', 'many']);
    assert.equal(unscaled('5M', {}), '5M');
    const key = { type: 'string', pattern: '^[0-9a-f]{12}$' };
    assert.deepEqual(['465b 5ce8 b199', '46:5b'].map(text => ungrouped(text, key)), ['465b5ce8b199', '46:5b']);
    assert.equal(ungrouped('465b 5ce8 b199', { type: 'string' }), '465b 5ce8 b199');
  });

  it('says values as people do', () => {
    assert.equal(shown(true, leaf({ type: 'boolean' })), 'Yes');
    assert.equal(shown('ALLOW-ALL', leaf({ enum: ['ALLOW-ALL'] })), 'Allow all');
    assert.equal(shown('200000000', leaf({ 'x-yang-units': 'bits per second' })), '200 Mbit/s');
    assert.equal(shown('1234567', leaf({ 'x-yang-units': 'bits per second' })), '1.234567 Mbit/s');
    assert.equal(shown(5, leaf({ 'x-yang-units': 'seconds' })), '5 seconds');
    assert.equal(shown(311243, leaf({ 'x-yang-units': 'seconds', readOnly: true })), '86 hours');
    assert.equal(shown([null], { type: 'array', items: { type: 'null' } }), 'Yes');
  });
});

describe('a reference', () => {
  const rule = parsePath('/site[site-id=a]/slice[slice-id=b]');

  it('leads to the entry that has the key', () => {
    assert.equal(formatPath(referenced('../../upf/upf-id', rule, 'upf', 'u1')!), '/site[site-id=a]/upf[upf-id=u1]');
    assert.equal(formatPath(referenced('/tc:traffic-class/tc:id', rule, 'class', 'gold')!), '/traffic-class[id=gold]');
    assert.equal(formatPath(referenced('/if:interfaces/if:interface/if:name', [], 'if', 'e1')!), '/interfaces/interface[name=e1]');
  });

  it('leads nowhere where the path does not tell which entry', () => {
    assert.equal(referenced('/site/slice/slice-id', [], 'slice', 'b'), undefined);
    assert.equal(referenced("../../x[id=current()/../id]/y", rule, 'y', '1'), undefined);
  });
});

describe('the model', () => {
  const slice: Schema = {
    type: 'array',
    'x-yang-kind': 'list',
    'x-yang-key': 'id',
    items: {
      type: 'object',
      required: ['id', 'sst'],
      properties: {
        id: leaf({}),
        'display-name': leaf({}),
        description: leaf({}),
        note: leaf({ maxLength: 5000 }),
        sst: leaf({}),
        mbr: { type: 'object', 'x-yang-kind': 'container', properties: { uplink: leaf({}), burst: { 'x-yang-kind': 'list', type: 'array' } } },
      },
    },
  };

  it('says what the columns of a list are', () => {
    const { keys, title, fields } = columns(slice);
    assert.deepEqual(keys, ['id']);
    assert.equal(title, 'display-name');
    assert.deepEqual(fields.map(field => field.key), ['sst', 'mbr/uplink']);
  });

  it('says which parts and lists a node has', () => {
    const { parts, lists } = layout(slice, ['id']);
    assert.deepEqual(parts.map(part => part.key), ['', 'mbr']);
    assert.deepEqual(lists.map(list => list.key), ['mbr/burst']);
  });

  it('leads from the menu through a mere container to its list', () => {
    const root: Schema = { 'x-yang-kind': 'container', properties: { slices: { 'x-yang-kind': 'container', properties: { slice } }, slice } };
    assert.deepEqual(mainLists(root).top.map(list => [list.name, formatPath(list.path)]), [['Slices (slices)', '/slices/slice'], ['Slices (slice)', '/slice']]);
  });

  it('is made by hints where there are some: lists in the entries of another one have a place of their own', () => {
    const menu = [
      { path: '/site', isList: true },
      { path: '/site/slice', isList: true, plural: 'Network slices' },
      { path: '/template', isList: true, title: 'Pattern' },
    ];
    const { top, inner } = mainLists({ 'x-menu': menu });
    assert.deepEqual(top.map(list => list.name), ['Sites', 'Patterns']);
    assert.equal(inner?.list, top[0]);
    assert.deepEqual(inner?.lists.map(list => [list.name, formatPath(list.path)]), [['Network slices', '/site/slice']]);
  });
});

describe('a difference', () => {
  it('has a line for each value, with names in words', () => {
    const schema: Schema = { properties: { up: leaf({ 'x-yang-units': 'bits per second' }) } };
    assert.deepEqual(linesOf({ 'm:up': '5000', 'm:cell': [{ 'm:id': 'north', 'm:tac': '1' }, { 'm:id': 'south' }], 'm:on': {} }, schema), [
      { name: 'Up', text: '5 kbit/s' },
      { name: 'Cell north, TAC', text: '1' },
      { name: 'Cell', text: 'south' },
      { name: 'On', text: 'set' },
    ]);
  });
});
