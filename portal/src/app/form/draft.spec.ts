import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { layout, writable } from '../model/fields';
import { parsePath } from '../model/path';
import { Schema } from '../model/schema';
import { draftOf, fault, isHidden, objectOf } from './draft';
import { operations } from './operations';

const leaf = (schema: Schema = {}): Schema => ({ 'x-yang-kind': 'leaf', type: 'string', ...schema });
const node: Schema = {
  'x-yang-kind': 'container',
  required: ['size'],
  properties: {
    size: leaf({ type: 'integer' }),
    tag: { 'x-yang-kind': 'leaf-list', type: 'array', items: { type: 'string' } },
    wire: leaf({ 'x-yang-choice': { choice: 'access', case: 'wire' } }),
    radio: { 'x-yang-kind': 'container', 'x-yang-choice': { choice: 'access', case: 'radio' }, properties: { band: leaf() } },
    backend: { 'x-yang-kind': 'container', 'x-yang-presence': true, required: ['address'], properties: { address: leaf(), tls: leaf({ type: 'boolean' }) } },
  },
};
const all = layout(node);
const field = (key: string) => all.parts.flatMap(part => part.fields).find(candidate => candidate.key === key)!;
const changes = (json: unknown, change: (draft: ReturnType<typeof draftOf>) => void) => {
  const after = draftOf(all, json);
  change(after);
  return operations(all, draftOf(all, json), after, 't', parsePath('/x')).map(({ operation, path, value }) => [operation, path, value]);
};

describe('a form', () => {
  it('changes nothing when nothing was typed', () => {
    assert.deepEqual(changes({ size: 4, tag: ['a'], radio: { band: '7' }, backend: {} }, () => undefined), []);
  });

  it('sends each value that is different, and deletes what was emptied first', () => {
    const edits = changes({ size: 4, tag: ['a'], wire: 'copper' }, draft => {
      draft.text['size'] = '5';
      draft.lists['tag'] = ['a', 'b'];
      draft.text['wire'] = '';
    });
    assert.deepEqual(edits, [
      ['delete', '/x/wire', undefined],
      ['update', '/x/size', 5],
      ['replace', '/x/tag', ['a', 'b']],
    ]);
  });

  it('has the fields of the chosen case only, and deletes those of the others', () => {
    const draft = draftOf(all, { wire: 'copper' });
    assert.equal(draft.text['?access'], 'wire');
    assert.ok(isHidden('radio/band', all, draft));
    const edits = changes({ wire: 'copper' }, after => {
      after.text['?access'] = 'radio';
      after.text['radio/band'] = '7';
    });
    assert.deepEqual(edits, [
      ['delete', '/x/wire', undefined],
      ['update', '/x/radio/band', '7'],
    ]);
  });

  it('edits a presence container on its own page like any other', () => {
    const own = writable(layout(node.properties!['backend']));
    const [before, after] = [draftOf(own, { address: 'a', tls: true }), draftOf(own, { address: 'b' })];
    assert.deepEqual(operations(own, before, after, 't', parsePath('/x')).map(one => `${one.operation} ${one.path}`), ['delete /x/tls', 'update /x/address']);
  });

  it('makes and deletes a presence container as a whole', () => {
    const made = changes({}, draft => {
      draft.text['backend'] = 'true';
      draft.text['backend/address'] = 'core';
      draft.text['backend/tls'] = 'false';
    });
    assert.deepEqual(made, [['update', '/x/backend', { address: 'core', tls: false }]]);
    assert.deepEqual(changes({ backend: { address: 'core' } }, draft => (draft.text['backend'] = '')), [['delete', '/x/backend', undefined]]);
  });

  it('asks for what is needed, but not where it is hidden', () => {
    const draft = draftOf(all, {});
    assert.equal(fault(field('size'), all, draft), 'This is needed.');
    assert.equal(fault(field('backend/address'), all, draft), undefined);
    draft.text['backend'] = 'true';
    assert.equal(fault(field('backend/address'), all, draft), 'This is needed.');
  });

  it('has each value of a list once', () => {
    assert.equal(fault(field('tag'), all, draftOf(all, { tag: ['a', 'b'] })), undefined);
    assert.equal(fault(field('tag'), all, draftOf(all, { tag: ['a', 'b', 'a'] })), 'a is in the list twice.');
  });

  it('makes the JSON of a new entry', () => {
    const draft = draftOf(all, { size: 1, tag: ['a'], radio: { band: '7' }, backend: {} });
    assert.deepEqual(objectOf('', all, draft), { size: 1, tag: ['a'], radio: { band: '7' }, backend: {} });
  });
});
