import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { dependsOnAdapter, fitted, hostOf, mismatch, urlsIn } from './guide';
import { Guide, Question } from './schema';
import { hasLines } from './values';

describe('a guide that depends on the adapter', () => {
  const guide: Guide = {
    title: 'Hang a lamp',
    question: [
      { name: 'code', title: 'Code', description: 'Any.', 'for-adapter': [{ adapter: 'radio', description: 'Printed.', required: true }] },
      { name: 'channel', 'only-for': 'radio' },
    ],
  };
  const names = (...adapters: string[]) => fitted(guide, adapters).question.map(({ name }) => name);

  it('is told from one that does not', () => {
    assert.deepEqual([guide, { ...guide, question: [{ name: 'code' }] }].map(dependsOnAdapter), [true, false]);
  });

  it("leaves out another adapter's questions and words", () => {
    assert.deepEqual(names('wire'), ['code']);
    assert.deepEqual(fitted(guide, ['wire']).question[0], guide.question[0]);
  });

  it('takes the words for one of the adapters, and keeps the rest', () => {
    const { title, description, required } = fitted(guide, ['wire', 'radio']).question[0];
    assert.deepEqual([title, description, required], ['Code', 'Printed.', true]);
    assert.deepEqual(names('wire', 'radio'), ['code', 'channel']);
  });

  it('asks everything in general words where no adapter is known', () => assert.deepEqual(fitted(guide, []), guide));
});

describe('an answer', () => {
  const fits = (question: Omit<Question, 'name'>, ...answers: string[]) => answers.map(one => !mismatch({ name: 'a', ...question }, one));

  it('matches as a whole, unless it is empty', () => {
    assert.deepEqual(fits({ match: { pattern: 'a|b', message: 'No.' } }, 'a', 'ab', ''), [true, false, true]);
    assert.deepEqual(fits({}, 'anything'), [true]);
  });

  it('that is called has a host, and is for the web unless the question says otherwise', () => {
    assert.deepEqual(fits({ host: true }, 'https://a', 'mongodb://a/b', 'a:80', 'http://a:99999'), [true, false, false, false]);
    const match = { pattern: 'mongodb://.+', message: 'No.' };
    assert.deepEqual(fits({ host: true, match }, 'mongodb://a/b', 'https://a', 'mongodb://a:99999/b'), [true, false, false]);
  });
});

it('knows host and port of a database', () => {
  const urls = ['mongodb://db/x', 'mongodb://[::1]:27018/x', 'mongodb://db:443/x', 'mongodb://db:80/x', 'ftp://db', 'constructor://db'];
  assert.deepEqual(urls.map(hostOf), ['db:27017', '[::1]:27018', 'db:443', 'db:80', undefined, undefined]);
  assert.deepEqual(urlsIn('mongodb://a:1,b/x?replicaSet=main').map(hostOf), ['a:1', 'b:27017']);
  assert.equal(hostOf('mongodb://a,b/x'), undefined);
});

it('tells texts of several lines', () => assert.deepEqual(['a:\n  b: 1\n', 'a\n', 1].map(hasLines), [true, false, false]));
