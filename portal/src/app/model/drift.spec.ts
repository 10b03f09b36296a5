import assert from 'node:assert/strict';
import { it } from 'node:test';
import { deviceValue } from './drift';
import { parsePath } from './path';

it("finds the device's value of a leaf, also in an entry that differs as a whole", () => {
  const differences = [
    { place: parsePath('/port[name=a]/mtu'), before: 1400, after: 9000 },
    { place: parsePath('/port[name=b]'), after: { mtu: 9000 } },
    { place: parsePath('/port[name=c]'), before: { 'm:mtu': 1300, text: 'x' }, after: { 'm:mtu': 9000, text: 'x' } },
  ];
  const leaves = ['a]/mtu', 'a]/text', 'b]/mtu', 'c]/mtu', 'c]/text'].map(end => parsePath(`/port[name=${end}`));

  assert.deepEqual(
    leaves.map(leaf => deviceValue(differences, leaf)),
    [{ value: 1400 }, undefined, { value: undefined }, { value: 1300 }, undefined],
  );
});
