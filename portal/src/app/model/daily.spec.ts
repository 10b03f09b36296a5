import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { Field } from './fields';
import { entriesOf, hostOf, leavesOf } from './guide';
import { Guide } from './schema';
import { placesIn, sameAs } from './mending';
import { formatPath, near, parsePath, sourceList } from './path';

describe('a guide', () => {
  const guide: Guide = {
    title: 'Hang a lamp',
    question: [
      { name: 'lamp', path: 'lamp[name={lamp}]/name' },
      { name: 'watts', path: 'lamp[name={lamp}]/bulb/watts' },
      { name: 'switch', 'entry-of': 'switch' },
    ],
    set: [
      { path: 'switch[name={switch}]/lamp[name={lamp}]/name', value: '{lamp}' },
      { path: '/fuse[name=main]/watts', value: '16' },
    ],
  };
  const fields = new Map(
    leavesOf(guide).map(({ path }) => [path, { schema: { type: path.endsWith('watts') ? 'integer' : 'string' } } as Field]),
  );
  const made = (answers: Record<string, string>) =>
    entriesOf(guide, parsePath('/room[name=a]'), answers, fields).entries.map(({ path, value, namedBy }) => [
      formatPath(path),
      value,
      namedBy,
    ]);

  it('makes each entry once, the outer ones first, with typed values', () => {
    assert.deepEqual(made({ lamp: 'desk', watts: '40', switch: 'door' }), [
      ['/fuse[name=main]', { watts: 16 }, undefined],
      ['/room[name=a]/lamp[name=desk]', { name: 'desk', bulb: { watts: 40 } }, 'lamp'],
      ['/room[name=a]/switch[name=door]/lamp[name=desk]', { name: 'desk' }, 'lamp'],
    ]);
  });

  it('leaves out what has no answer, and keeps an answer inside its key', () => {
    assert.deepEqual(made({ lamp: 'x]/y{watts}', watts: '', switch: '' }).slice(1), [
      ['/room[name=a]/lamp[name=x\\]/y{watts}]', { name: 'x]/y{watts}' }, 'lamp'],
    ]);
  });

  it('allows one port of a host', () => {
    assert.deepEqual(['http://webui:5000/config', 'https://[::1]/', 'webui:5000'].map(hostOf), ['webui:5000', '[::1]:443', undefined]);
  });
});

describe('a broken rule', () => {
  const places = (expression: string, context: string) => placesIn(expression, parsePath(context)).map(formatPath);

  it('is about the places that its expression reads', () => {
    assert.deepEqual(places("not(p:end) or start <= 1.5 and ../kind = 'a/b'", '/app[id=a]/port[id=b]'), [
      '/app[id=a]/port[id=b]/end',
      '/app[id=a]/port[id=b]/start',
      '/app[id=a]/kind',
    ]);
    assert.deepEqual(places('not(../../group[id = current()/name][not(pool)])', '/slice[id=a]/member[name=b]'), [
      '/group[id=b]/pool',
      '/group[id=b]',
    ]);
    assert.deepEqual(places('/a/b[c', '/x'), ['/a/b/c', '/a/b']);
  });

  it('names what is not unique', () => {
    assert.deepEqual(sameAs({ rule: 'unique', message: 'has the same imsi as /card[id=a]' }), { keys: ['imsi'], other: '/card[id=a]' });
    assert.equal(sameAs({ rule: 'must', message: 'has the same imsi as /card[id=a]' }), undefined);
  });
});

describe('a list', () => {
  it('gets the keys of a place near it', () => {
    assert.equal(formatPath(near('/firm/template', parsePath('/firm[id=a]/site[id=b]/slice'))), '/firm[id=a]/template');
  });

  it('is the source of a reference only if it is the one that is not known', () => {
    assert.deepEqual(sourceList(parsePath('/zone[name=a]/host[name=*]/config/name')), {
      list: parsePath('/zone[name=a]/host'),
      key: 'config/name',
    });
    assert.equal(sourceList(parsePath('/zone[name=*]/host[name=*]/name')), undefined);
    assert.equal(sourceList(parsePath('/zone[name=a]/config/name')), undefined);
  });
});
