import assert from 'node:assert/strict';
import { it } from 'node:test';
import type { Preview } from './api-types';
import { withDefaults } from './defaults';
import { linesOf } from './lines';
import { plural } from './names';
import { referrer } from './objects';
import { parsePath } from './path';
import { refusalsOf } from './review';
import { shown } from './values';

it('shows a refusal unless the same changes allow its host', () => {
  const text = "core:80 is not allowed: an administrator can add it to the target's adapter-access/host";
  const refusal: Preview = { target: 'a', backend: '', system: '', outcome: 'refused', text };
  const allowing = (name: string, host: string) => [
    { target: 'system', path: `/system/targets/target[name=${name}]/adapter-access/host`, after: [host] },
  ];
  assert.deepEqual(refusalsOf([refusal, { ...refusal, outcome: 'change' }], []), [refusal]);
  assert.deepEqual(refusalsOf([refusal], allowing('a', 'core:80')), []);
  assert.deepEqual(refusalsOf([refusal], allowing('a', 'core:8080')), [refusal]);
  assert.deepEqual(refusalsOf([refusal], allowing('b', 'core:80')), [refusal]);
});

it('calls an entry by its key, wherever that stands', () => {
  assert.deepEqual(linesOf([{ query: 'up', id: 'a' }], { 'x-yang-key': 'id' }, 'Dial'), [{ name: 'Dial a, Query', text: 'up' }]);
});

it('shows a bound as it is typed', () => {
  const texts = ['50000000.0', '5000.0', '0.5'].map(bound => shown(bound, { 'x-hint': { 'units-of': '../path' } }));
  assert.deepEqual(texts, ['50M', '5000', '0.5']);
});

it('names the group of a member', () => {
  assert.equal(referrer('t', parsePath('/group[id=g]/lamp[id=a]/id')).name, 'Group g');
  assert.equal(referrer('t', parsePath('/group[id=g]/lamp[id=a]/switch')).name, 'Lamp a');
});

it('knows the plural of shelf', () => assert.equal(plural('shelf'), 'Shelves'));

it('shows the defaults that surely apply to an order', () => {
  const action = { default: 'permit' };
  const rule = { items: { properties: { name: {}, action, log: { default: true, 'x-yang-when': [{ expression: 'a' }] } } } };
  const list = { properties: { rule, service: { 'x-yang-kind': 'container' as const, properties: { adopt: { default: false } } } } };
  assert.deepEqual(withDefaults({ rule: [{ name: 'a' }, { name: 'b', action: 'deny' }] }, list), {
    rule: [
      { name: 'a', action: 'permit' },
      { name: 'b', action: 'deny' },
    ],
  });
});
