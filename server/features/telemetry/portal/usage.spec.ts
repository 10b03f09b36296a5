import assert from 'node:assert/strict';
import { it } from 'node:test';
import { rowsOf, Usage } from './usage';

const USAGE: Usage = {
  measured: 'partly',
  month: '2027-01',
  'time-zone': 'Europe/Berlin',
  days: [
    { date: '2027-01-01', measured: 'not-measured' },
    { date: '2027-01-02', measured: 'fully', uplink: 0, downlink: 0 },
  ],
  devices: [{ device: 'phone', card: 'blue', uplink: 2, downlink: 5 }],
};

it('an export tells a day without traffic from one that is not measured', () => {
  assert.deepEqual(rowsOf(USAGE, 'day').slice(1), [
    ['2027-01-01', '', '', '', 'not measured', 'Europe/Berlin'],
    ['2027-01-02', '0', '0', '0', 'fully measured', 'Europe/Berlin'],
  ]);
});

it('each device of a partly measured month says so', () => {
  assert.deepEqual(rowsOf(USAGE, 'device').slice(1), [['phone', '2027-01', '2', '5', '7', 'partly measured', 'Europe/Berlin', 'blue']]);
});
