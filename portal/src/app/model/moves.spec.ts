import assert from 'node:assert/strict';
import { it } from 'node:test';
import { movesOf } from './moves';

const FIRST = '# renamed\n- from-version: 1.0\n  from: /a\n  to: /b\n';

it('reads the moves of a migration as texts', () => {
  assert.deepEqual(movesOf(FIRST), [{ 'from-version': '1.0', from: '/a', to: '/b' }]);
});

it('names the line of a wrong move', () => {
  assert.throws(() => movesOf(`${FIRST}- {from-version: 1, from: /c, too: /d}`), /line 5: an item has/);
  assert.throws(() => movesOf(`${FIRST}- {from-version: 1, from: c, to: /d}`), /line 5: .*must be paths/);
  assert.throws(() => movesOf(`${FIRST}  to: /c`), /line 5: duplicated/);
  assert.throws(() => movesOf('from: /a'), /must be a list/);
});
