import assert from 'node:assert/strict';
import { it } from 'node:test';
import { isTicked, selectorWithout, tickCount, toggled } from './ticks';

it('keeps the rows of other pages ticked when one is taken out', () => {
  const ticks = toggled({ isAll: true, exceptions: [] }, 'a');

  assert.deepEqual([isTicked(ticks, 'a'), isTicked(ticks, 'z'), tickCount(ticks, 500)], [false, true, 499]);
  assert.equal(selectorWithout('site=ulm', ticks.exceptions), 'site=ulm,trimtab/name notin (a)');
  assert.equal(selectorWithout('*', toggled(ticks, 'a').exceptions), '*');
});
