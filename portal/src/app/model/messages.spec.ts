import assert from 'node:assert/strict';
import { it } from 'node:test';
import { plainMessage } from './messages';
import { label, plural } from './names';

it("shows a message without gRPC's terms, and keeps the device's own words", () => {
  assert.equal(plainMessage('r1: UNAVAILABLE: io exception'), 'r1: the connection was lost');
  assert.equal(plainMessage('rpc error: code = InvalidArgument desc = MTU: too large'), 'MTU: too large');
  assert.equal(plainMessage('PERMISSION_DENIED'), 'permission denied');
  assert.equal(plainMessage('no VRF INTERNAL: add it'), 'no VRF INTERNAL: add it');
});

it('shows no ISO time in a message', () => assert.doesNotMatch(plainMessage('until 2027-01-31T22:00:00.5Z'), /T22/));

it('spells the terms of routers in capitals', () => assert.deepEqual([plural('l3vpn'), label('pe-port')], ['L3VPNs', 'PE port']));
