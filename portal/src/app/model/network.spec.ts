import assert from 'node:assert/strict';
import { it } from 'node:test';
import { healthOf, tally } from './health';
import { parsePath } from './path';
import { linesOf, Thing } from './picture';
import { HealthRule, PicturePart } from './schema';
import { readable, shown } from './values';

const RULES: HealthRule[] = [
  { title: 'disabled', leaf: 'enable', value: 'false', tone: 'unused' },
  { title: 'up', leaf: 'measured/up', value: 'true', tone: 'good' },
];
const thing = (part: PicturePart, path: string, value = {}): Thing => ({ part, path: parsePath(path), value });

it('takes the health from the first rule that fits, and guesses none', () => {
  assert.equal(healthOf({ enable: false, measured: { up: true } }, RULES)?.text, 'disabled');
  assert.equal(healthOf({ enable: true }, RULES), undefined);
});

it('tells nothing known from none that is good', () => {
  const counts = (up: number) => RULES.map(rule => ({ ...rule, count: rule.tone === 'good' ? up : 1 }));
  assert.equal(tally({ counts: counts(0), unknown: 2 }).good, undefined);
  assert.equal(tally({ counts: counts(0), uncounted: 1 }).good, undefined);
  assert.equal(tally({ counts: counts(0) }).good, 0);
  assert.equal(tally({ counts: counts(1), unknown: 2 }).total, 3);
});

it('draws one line for all cables between two boxes, and none to a box that is not there', () => {
  const cable: PicturePart = { path: 'cable', shape: 'line', from: ['box[name={a}]'], to: ['box[name={b}]'] };
  const boxes = ['box[name=x]', 'box[name=y\\]]'].map(path => thing({ path: 'box' }, path));
  const cables = [
    { a: 'x', b: 'y]' },
    { a: 'y]', b: 'x' },
    { a: 'x', b: 'hidden' },
  ].map(value => thing(cable, 'cable', value));
  assert.deepEqual(linesOf([...boxes, ...cables]), [{ from: '/box[name=x]', to: '/box[name=y\\]]', count: 2 }]);
});

it('shows rates and times as people read them', () => {
  const rate = { 'x-yang-units': 'bits per second' };
  assert.equal(shown('12345678', rate), '12.345678 Mbit/s');
  assert.equal(shown('12345678', { ...rate, readOnly: true }), '12.3 Mbit/s');
  assert.equal(shown('18446744073709551615', rate), 'about 18.4 Ebit/s');
  assert.equal(readable('20000000 bit/s up, port 8805'), '20 Mbit/s up, port 8805');
  assert.equal(readable('it may not be above 50000000'), 'it may not be above 50M');
  assert.doesNotMatch(shown('2027-01-31T22:00:00Z', { 'x-yang-typedef': 'date-and-time' }), /\dT\d/);
});
