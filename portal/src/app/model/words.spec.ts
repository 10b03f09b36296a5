import assert from 'node:assert/strict';
import { it } from 'node:test';
import { label, plural } from './names';
import { urlPieces } from './urls';
import { readable } from './values';

it('shows no ISO time in a message', () => assert.doesNotMatch(readable('until 2027-01-31T22:00:00.5Z'), /T22/));

it('spells the terms of routers in capitals', () => assert.deepEqual([plural('l3vpn'), label('pe-port')], ['L3VPNs', 'PE port']));

it('breaks a URL only between its words', () =>
  assert.deepEqual(
    urlPieces('At http://webui.example:5000/config.').map(({ text }) => text),
    ['At ', 'http://', 'webui', '.example:5000', '/config.'],
  ));
